package io.jarnetes.tests.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The seed of a test run, {@code -Dsample=SEED}, for which the second tier takes the commit. It
 * draws scenarios, and the random inputs of {@link Seeds}. Without a seed the draws are always the
 * same, and {@code all} takes everything.
 */
public final class Sample {

    public static final String ALL = "all";
    private static final String FIXED = "";

    private Sample() {}

    /** A number below the bound; 0 without a seed, and for {@code all}. */
    static int choice(String seed, String name, int bound) {
        return seed.equals(FIXED) || seed.equals(ALL) ? 0 : random(seed, name).nextInt(bound);
    }

    public static SplittableRandom random(String seed, String name) {
        return new SplittableRandom((seed + "/" + name).hashCode());
    }

    public static String seed() {
        return System.getProperty("sample", FIXED);
    }

    /**
     * @param name makes this draw independent of others with the same seed
     * @return at most {@code size} of the cases, in their order
     */
    public static <T> List<T> of(String seed, String name, int size, List<T> cases) {
        if (seed.equals(ALL)) {
            return cases;
        }
        List<Integer> places = new ArrayList<>(IntStream.range(0, cases.size()).boxed().toList());
        Collections.shuffle(places, random(seed, name));
        return places.stream().limit(size).sorted().map(cases::get).toList();
    }
}
