package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Random schemas, and objects for them that are created, applied, updated and patched. Both servers
 * must give the same verdict with the same reasons, and store the same object.
 */
@Tag("kubernetes")
@Tag("integration")
@Timeout(1800)
@ExtendWith(ServerPair.Shared.class)
class CustomResourceComparisonTest {

    private static final String GENERATOR = "custom-resources";

    @Test
    void verdictsAndStoredObjectsAreUpstreams(ServerPair servers) throws Exception {
        Differences differences = new Differences(GENERATOR);
        // All definitions first, because upstream delays creates for two seconds after each.
        List<CustomResourceRound> defined = new ArrayList<>();
        List<Long> seeds = Seeds.range(8, 100).boxed().toList();
        for (long seed : seeds) {
            CustomResourceRound round = new CustomResourceRound(servers, differences, seed);
            if (round.define()) {
                defined.add(round);
            }
        }
        int objects = 0;
        for (CustomResourceRound round : defined) {
            objects += round.writeObjects();
        }
        differences.assertNone();
        assertThat(objects)
                .as("objects that were compared to the end")
                .isGreaterThanOrEqualTo(seeds.size() - 1);
    }
}
