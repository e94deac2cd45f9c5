package io.jarnetes.tests.support;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * The random inputs of a test; they never decide whether it runs. The first tier always begins at
 * seed 1. With {@code -Dsample=SEED}, the {@link Sample} chooses another block of seeds, and {@code
 * -Dsample=all} runs all blocks. {@code -Dseed=N} replays one seed, and {@code -Drounds=N} runs
 * that many from there.
 */
public final class Seeds {

    private static final int BLOCKS = 5;

    private Seeds() {}

    /** {@code count} tests, each with its seed in its name. */
    public static Stream<DynamicTest> of(int count, LongConsumer test) {
        return of("models", count, BLOCKS * count, test);
    }

    /** A test for each seed of {@link #block}. */
    public static Stream<DynamicTest> of(String name, int count, int all, LongConsumer test) {
        return tests(block(name, count, all), test);
    }

    /** A test for each seed of {@link #slowBlocks}. */
    public static Stream<DynamicTest> slow(int count, LongConsumer test) {
        return tests(slowBlocks("models", count, BLOCKS * count), test);
    }

    /**
     * The first block of seeds, and the sample's. For tests with the tag {@code slow}, whose first
     * block the first tier doesn't run.
     */
    public static LongStream slowBlocks(String name, int count, int all) {
        LongStream chosen = block(name, count, all);
        return Long.getLong("seed") != null
                ? chosen
                : LongStream.concat(LongStream.rangeClosed(1, count), chosen).distinct();
    }

    private static Stream<DynamicTest> tests(LongStream seeds, LongConsumer test) {
        return seeds.mapToObj(
                seed -> DynamicTest.dynamicTest("seed " + seed, () -> test.accept(seed)));
    }

    /**
     * {@code count} consecutive seeds out of 1 to {@code all}.
     *
     * @param name makes this choice independent of others
     */
    public static LongStream block(String name, int count, int all) {
        Long given = Long.getLong("seed");
        int rounds = Integer.getInteger("rounds", given == null ? rounds(name, count, all) : 1);
        long first =
                given == null
                        ? 1 + (long) count * Sample.choice(Sample.seed(), name, all / count)
                        : given;
        return LongStream.range(first, first + rounds);
    }

    /**
     * At most {@code size} of a test's inputs, such as versions of etcd, in their order.
     *
     * @param name makes this choice independent of others
     */
    public static <T> Stream<T> pick(String name, int size, Stream<T> inputs) {
        List<T> all = inputs.toList();
        return Sample.of(Sample.seed(), name, rounds(name, size, all.size()), all).stream();
    }

    /** How many rounds a test runs: {@code usual}, unless the sample is {@code all}. */
    public static int rounds(String name, int usual, int all) {
        int rounds = Sample.seed().equals(Sample.ALL) ? all : Math.min(usual, all);
        RunFile.LEFT_OUT.add((all - rounds) + " " + name);
        return rounds;
    }

    /** Runs once, with any seed that the sample chooses. A failure names the seed. */
    public static void run(ThrowingConsumer<Long> test) {
        long seed = Long.getLong("seed", Sample.choice(Sample.seed(), "run", Integer.MAX_VALUE));
        try {
            test.accept(seed);
        } catch (Throwable e) {
            throw new AssertionError("with -Dseed=" + seed + ": " + e.getMessage(), e);
        }
    }
}
