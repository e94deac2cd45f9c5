package io.jarnetes.launcher.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Lease;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderLeaseTest {

    private static boolean renewed(LeaderLease watched, String holder, int second) {
        String time = KubeObject.microTime(Instant.ofEpochSecond(second));
        Lease lease =
                new Lease(
                        KubeObject.of(
                                Json.of(
                                        "spec",
                                        Json.of("holderIdentity", holder, "renewTime", time))));
        return watched.renewed(lease, Instant.ofEpochSecond(100), Instant.ofEpochSecond(110));
    }

    @Test
    void aRecentRenewalCountsOnlyIfItIsOurs() {
        assertThat(renewed(new LeaderLease("we"), "we", 105)).isTrue();
        assertThat(renewed(new LeaderLease("we"), "other", 105)).isFalse();
    }

    @Test
    void anotherTimeCountsOnceItChanges() {
        for (int second : List.of(50, 7200)) {
            LeaderLease watched = new LeaderLease("we");
            assertThat(renewed(watched, "we", second)).isFalse();
            assertThat(renewed(watched, "we", second)).isFalse();
            assertThat(renewed(watched, "we", second + 2)).isTrue();
        }
    }
}
