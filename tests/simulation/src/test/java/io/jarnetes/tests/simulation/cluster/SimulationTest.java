package io.jarnetes.tests.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.simulation.cluster.checks.Happening;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulated clusters from seeds. {@code hack/simulate} runs more of them, and replays single ones.
 */
final class SimulationTest {
    private static final int FEW_BLOCKS = 2;
    private static final int MANY_BLOCKS = 12;
    private static final long SEEDS_A_TEST = 250;
    private static final long QUICK_SEEDS = 40;
    private static final long MAX_SEEDS_TO_FIND_A_FAULT = 200;
    private static final int WORKERS = 2;

    @TestFactory
    @Tag("etcd")
    @Tag("integration")
    Stream<DynamicTest> seeds() {
        // Each of these is the number of a block of seeds, from 1.
        return io.jarnetes.tests.support.Seeds.range(FEW_BLOCKS, MANY_BLOCKS)
                .mapToObj(block -> (block - 1) * SEEDS_A_TEST)
                .map(first -> DynamicTest.dynamicTest("seeds from " + first, () -> some(first)));
    }

    @Test
    void aFewSeeds() {
        assertThat(run(0, QUICK_SEEDS).writes()).isGreaterThan(QUICK_SEEDS * 100);
    }

    private static Seeds.Total run(long first, long count) {
        Seeds seeds = Seeds.of(PlantedFault.NONE, first, count);
        Seeds.Failure failure = seeds.run(WORKERS);
        if (failure != null) {
            throw new AssertionError(failure.text(), failure.cause());
        }
        return seeds.total();
    }

    private static void some(long first) {
        // Runs in which nothing happens prove nothing.
        Seeds.Total total = run(first, SEEDS_A_TEST);
        assertThat(total.writes()).isGreaterThan(SEEDS_A_TEST * 100);
        assertThat(total.reads()).isGreaterThan(SEEDS_A_TEST * 50);
        assertThat(total.events()).isGreaterThan(SEEDS_A_TEST * 100);
        assertThat(total.oldTermCommits()).isZero();
        assertThat(total.unhealed()).isLessThanOrEqualTo(SEEDS_A_TEST / 100);
        for (Happening happening : Happening.values()) {
            assertThat(total.runsWith(happening))
                    .as("runs with %s\n%s", happening.words(), total.happened())
                    .isGreaterThanOrEqualTo(SEEDS_A_TEST / 100);
        }
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameRun() {
        for (long seed = 0; seed < 10; seed++) {
            assertThat(PlantedFault.NONE.runner().apply(seed))
                    .isEqualTo(PlantedFault.NONE.runner().apply(seed));
        }
    }

    /** Parallel runs give the same results as sequential ones. */
    @Test
    @Tag("slow")
    void noRunDependsOnAnother() {
        Seeds alone = Seeds.of(PlantedFault.NONE, 0, 20);
        Seeds together = Seeds.of(PlantedFault.NONE, 0, 20);
        assertThat(alone.run(1)).isNull();
        assertThat(together.run(WORKERS)).isNull();
        assertThat(together.total()).isEqualTo(alone.total());
    }

    /** Each run uses freshly loaded classes, and so can't depend on the state of earlier runs. */
    @Test
    @Tag("slow")
    void noRunDependsOnWhatRanBefore() {
        PatchedClasses elsewhere = new PatchedClasses(null);
        for (long seed = 0; seed < 5; seed++) {
            assertThat(elsewhere.runner().apply(seed))
                    .isEqualTo(PlantedFault.NONE.runner().apply(seed));
        }
    }

    /**
     * The patched method is used: leaders commit entries by counting that the real code never
     * commits in this way.
     */
    @Test
    @Tag("etcd")
    void patchedLeadersCommitEntriesOfOldTerms() {
        LongFunction<Report> patched = PlantedFault.COMMIT_OLD_TERM.runner();
        assertThat(
                        LongStream.range(0, MAX_SEEDS_TO_FIND_A_FAULT)
                                .anyMatch(seed -> commitsOldTerm(patched, seed)))
                .isTrue();
    }

    private static boolean commitsOldTerm(LongFunction<Report> patched, long seed) {
        try {
            return patched.apply(seed).oldTermCommits() > 0;
        } catch (AssertionError harm) {
            return false; // A run that found the fault reports nothing.
        }
    }

    /** The checks work: every planted fault is found, and its seed reproduces the failure. */
    @ParameterizedTest
    @Tag("etcd")
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void plantedFaultsAreFound(PlantedFault fault) {
        Seeds.Failure found = Seeds.of(fault, 0, MAX_SEEDS_TO_FIND_A_FAULT).run(WORKERS);
        if (found == null) {
            throw new AssertionError("no run of 200 finds " + fault);
        }
        assertThat(found.text()).contains("replay: hack/simulate --seed " + found.seed());
        assertThatThrownBy(() -> fault.runner().apply(found.seed()))
                .hasMessage(found.cause().getMessage());
    }
}
