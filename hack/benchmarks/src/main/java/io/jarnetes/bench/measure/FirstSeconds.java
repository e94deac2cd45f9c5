package io.jarnetes.bench.measure;

import java.io.IOException;
import java.util.List;

/** Compares how much new processes get done in their first seconds. */
public final class FirstSeconds {
    /** How long a process is under load, from the moment when it is ready. */
    public static final long MILLIS = 10_000;

    private static final int ROUNDS = 5;

    private FirstSeconds() {}

    /** Starts a program, keeps it under load for {@link #MILLIS}, and ends it. */
    public interface Life {
        Sample measure(Make make) throws IOException, InterruptedException;
    }

    /**
     * @param peers none or one
     */
    public static void compare(Figures figures, String name, Make ours, List<Make> peers, Life life)
            throws IOException, InterruptedException {
        // The load generator is a new JVM, too. Its own first seconds must not count.
        life.measure(ours);
        for (int round = 0; round < ROUNDS; round++) {
            note(figures, name, true, life.measure(ours));
            for (Make peer : peers) {
                note(figures, name, false, life.measure(peer));
            }
        }
    }

    private static void note(Figures figures, String name, boolean our, Sample sample) {
        figures.add(name + ".rate", "/s", our, sample.rate());
        figures.add(name + ".p99", "ms", our, sample.p99());
        figures.add(name + ".cpu", "µs per request", our, sample.cpu());
    }
}
