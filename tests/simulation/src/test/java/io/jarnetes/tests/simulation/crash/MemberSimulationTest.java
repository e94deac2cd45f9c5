package io.jarnetes.tests.simulation.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Seeds;
import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Power failures at every single point at which a member writes: appends, new segments, commits,
 * its own and received snapshots, compactions, defragmentations. Everything that was acknowledged
 * must be there afterwards.
 */
class MemberSimulationTest {
    private static final int SEEDS = 3;

    @TestFactory
    @Tag("etcd")
    @Tag("integration")
    Stream<DynamicTest> aCrashAtEveryPoint() {
        return Seeds.of(
                1,
                SEEDS,
                seed -> {
                    Scenario whole = new Scenario(seed, Scenario.Plant.NONE, Scenario.SOUND_DISK);
                    long points = whole.run(Long.MAX_VALUE);
                    assertThat(whole.seen())
                            .as("the scenario of seed %d writes in all ways", seed)
                            .isEqualTo(EnumSet.allOf(Scenario.Kind.class));
                    for (long point = 0; point < points; point++) {
                        new Scenario(seed, Scenario.Plant.NONE, Scenario.SOUND_DISK).run(point);
                    }
                });
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> crashAfterCrash() {
        return Seeds.of(20, seed -> Scenario.crashAfterCrash(seed, 12));
    }
}
