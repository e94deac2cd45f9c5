package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The exam lab in an emulated machine that is like a student's laptop; see {@code
 * testdata/cgroup-v2}.
 */
@Tag("workers")
@EnabledIfSystemProperty(named = "laptop", matches = "true", disabledReason = "it takes an hour")
class CgroupV2Test {

    private static final String BOOT =
            """
            DOCKER_BUILDKIT=1 docker build --quiet --tag jarnetes-laptop --build-arg JARNETES_BASE \\
              --network "${JARNETES_BUILD_NETWORK:-default}" src/test/testdata/cgroup-v2 &&
              docker save jarnetes jarnetes-worker | docker run --rm --interactive --network none \\
                --volume "$LABS:/laptop/compose:ro" jarnetes-laptop
            """;

    @Test
    void theLabRunsAPodRestartsAndStops() {
        String console =
                Tools.of(Map.of("LABS", Checkout.path("compose").toString()))
                        .within(Duration.ofHours(3))
                        .ok(BOOT);
        assertThat(console)
                .containsSubsequence(
                        "seen cgroup v2",
                        "seen limit 67108864",
                        "seen limit after a restart 67108864",
                        "seen a policy at work",
                        "seen statuses 0 0",
                        "seen the same settings");
    }
}
