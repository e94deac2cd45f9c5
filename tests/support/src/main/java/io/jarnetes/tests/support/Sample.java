package io.jarnetes.tests.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses some of a slow test's cases by the seed in {@code -Dsample=SEED}. The second tier takes
 * the commit as the seed, so that all cases have their turn. Without a seed the choice is always
 * the same, and with {@code all} every case runs.
 */
public final class Sample {

    private static final String ALL = "all";
    private static final String FIXED = "";

    private Sample() {}

    /**
     * @param name makes this choice independent of others with the same seed
     * @return at most {@code size} of the cases, in their order
     */
    public static <T> Stream<T> of(String name, int size, Stream<T> cases) {
        List<T> all = cases.toList();
        List<T> chosen = of(seed(), name, size, all);
        noteLeftOut(name, all.size() - chosen.size());
        return chosen.stream();
    }

    /** How many rounds a test runs that has random rounds instead of cases. */
    public static int rounds(String name, int sampled, int all) {
        int rounds = seed().equals(ALL) ? all : sampled;
        noteLeftOut(name, all - rounds);
        return rounds;
    }

    /** A number below the bound; 0 without a seed, and for {@code all}. */
    static int choice(String name, int bound) {
        return choice(seed(), name, bound);
    }

    static int choice(String seed, String name, int bound) {
        return seed.equals(FIXED) || seed.equals(ALL) ? 0 : random(seed, name).nextInt(bound);
    }

    public static SplittableRandom random(String seed, String name) {
        return new SplittableRandom((seed + "/" + name).hashCode());
    }

    private static void noteLeftOut(String name, int count) {
        RunFile.LEFT_OUT.add(count + " " + name);
    }

    public static String seed() {
        return System.getProperty("sample", FIXED);
    }

    public static <T> List<T> of(String seed, String name, int size, List<T> cases) {
        if (seed.equals(ALL)) {
            return cases;
        }
        List<Integer> places = new ArrayList<>(IntStream.range(0, cases.size()).boxed().toList());
        Collections.shuffle(places, random(seed, name));
        return places.stream().limit(size).sorted().map(cases::get).toList();
    }
}
