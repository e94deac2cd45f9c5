package io.jarnetes.base;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses some of a slow test's cases by the seed in {@code -Dsample=SEED}. {@code hack/test} takes
 * the commit as the seed, so that all cases have their turn. Without a seed, or with {@code all},
 * every case runs.
 */
public final class Sample {

    private static final String ALL = "all";

    private Sample() {}

    /**
     * @param name makes this choice independent of others with the same seed
     * @return at most {@code size} of the cases, in their order
     */
    public static <T> Stream<T> of(String name, int size, Stream<T> cases) {
        return of(seed(), name, size, cases.toList()).stream();
    }

    /** Whether all cases run. A test that has rounds instead of cases then runs more of them. */
    public static boolean isWhole() {
        return seed().equals(ALL);
    }

    private static String seed() {
        return System.getProperty("sample", ALL);
    }

    static <T> List<T> of(String seed, String name, int size, List<T> cases) {
        if (seed.equals(ALL)) {
            return cases;
        }
        List<Integer> places = new ArrayList<>(IntStream.range(0, cases.size()).boxed().toList());
        Collections.shuffle(places, new SplittableRandom((seed + "/" + name).hashCode()));
        return places.stream().limit(size).sorted().map(cases::get).toList();
    }
}
