package io.jarnetes.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Lease;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderLeaseTest {
    private static final Instant NOW = Instant.ofEpochSecond(110);

    private static boolean renewed(LeaderLease watched, String holder, int second) {
        return watched.isRenewed(lease(holder, second), Instant.ofEpochSecond(103), NOW, true);
    }

    private static Lease lease(String holder, int second) {
        String time = KubeObject.microTime(Instant.ofEpochSecond(second));
        return new Lease(
                KubeObject.of(
                        Json.of(
                                "spec",
                                Json.of(
                                        "holderIdentity",
                                        holder,
                                        "renewTime",
                                        time,
                                        "leaseDurationSeconds",
                                        15))));
    }

    @Test
    void aRecentRenewalCountsOnlyIfItIsOurs() {
        assertThat(renewed(new LeaderLease("we"), "we", 105)).isTrue();
        assertThat(renewed(new LeaderLease("we"), "other", 105)).isFalse();
    }

    @Test
    void afterAKnownStartTheWholeDurationCounts() {
        Instant start = Instant.ofEpochSecond(1);
        assertThat(new LeaderLease("we").isRenewed(lease("we", 95), start, NOW, false)).isTrue();
        assertThat(new LeaderLease("we").isRenewed(lease("we", 94), start, NOW, false)).isFalse();
    }

    @Test
    void anotherTimeCountsOnceItChanges() {
        for (int second : List.of(50, 102, 111, 7200)) {
            LeaderLease watched = new LeaderLease("we");
            assertThat(renewed(watched, "we", second)).isFalse();
            assertThat(renewed(watched, "we", second)).isFalse();
            assertThat(renewed(watched, "we", second + 2)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "99, false, false",
        "100, false, true",
        "120, false, true",
        "121, false, false",
        "7200, true, true"
    })
    void withoutAKnownStartTheClocksMayDiffer(int second, boolean ahead, boolean renewed) {
        assertThat(new LeaderLease("we").isRenewed(lease("we", second), Instant.EPOCH, NOW, ahead))
                .isEqualTo(renewed);
    }
}
