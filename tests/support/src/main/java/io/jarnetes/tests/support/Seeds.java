package io.jarnetes.tests.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * The random inputs of a test; they never decide whether it runs.
 *
 * <p>A test names two amounts: {@code few} for {@code hack/test} and CI, which always get the same
 * inputs, and {@code many} for a long suite. {@code hack/test --long SUITE --seed N} sets {@code
 * -Dlong.seed=N}, and each N has inputs of its own. Those of 0, the default, include CI's.
 *
 * <p>{@code -Dseed=N} replays one seed that a failure has printed, and {@code -Drounds=N} runs that
 * many from there.
 */
public final class Seeds {

    private static final String LONG_SEED = "long.seed";

    /** How many times more seeds a long suite runs, if the test doesn't say. */
    private static final int LONG_FACTOR = 5;

    private Seeds() {}

    /** A test for each seed, with the seed in its name. */
    public static Stream<DynamicTest> of(int few, LongConsumer test) {
        return of(few, LONG_FACTOR * few, test);
    }

    /** A test for each seed of {@link #range}. */
    public static Stream<DynamicTest> of(int few, int many, LongConsumer test) {
        return range(few, many)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> test.accept(seed)));
    }

    /** Consecutive seeds. They begin at 1, unless a long suite was given another seed. */
    public static LongStream range(int few, int many) {
        Long replayed = Long.getLong("seed");
        long first = replayed == null ? 1 + Long.getLong(LONG_SEED, 0) * many : replayed;
        int count = Integer.getInteger("rounds", replayed == null ? rounds(few, many) : 1);
        return LongStream.range(first, first + count);
    }

    /**
     * A few of a test's inputs, such as versions of etcd, in their order. They are always the same
     * ones, and a long suite gets all.
     */
    public static <T> Stream<T> some(int few, Stream<T> inputs) {
        List<T> all = inputs.toList();
        // Inputs are often combinations, of which the first ones would all be alike.
        List<Integer> places = new ArrayList<>(IntStream.range(0, all.size()).boxed().toList());
        Collections.shuffle(places, new Random(0));
        return places.stream().limit(rounds(few, all.size())).sorted().map(all::get);
    }

    public static int rounds(int few, int many) {
        return System.getProperty(LONG_SEED) == null ? few : many;
    }

    /** Runs once, with the seed of the long suite, or else with 0. A failure names the seed. */
    public static void run(ThrowingConsumer<Long> test) {
        long seed = Long.getLong("seed", Long.getLong(LONG_SEED, 0));
        try {
            test.accept(seed);
        } catch (Throwable e) {
            throw new AssertionError("with -Dseed=" + seed + ": " + e.getMessage(), e);
        }
    }
}
