package io.jarnetes.tests.etcd.mixed;

import java.util.concurrent.ThreadLocalRandom;

/** Seeds of random runs. */
public final class Seeds {
    private Seeds() {}

    /** A run with a seed. */
    public interface Run {
        void with(long seed) throws Exception;
    }

    /** Runs with a new seed, or with that of {@code -Dseed=N}. A failure names the seed. */
    public static void run(Run run) {
        Long given = Long.getLong("seed");
        long seed = given == null ? ThreadLocalRandom.current().nextLong() : given;
        try {
            run.with(seed);
        } catch (Exception | AssertionError e) {
            throw new AssertionError("with -Dseed=" + seed + ": " + e.getMessage(), e);
        }
    }
}
