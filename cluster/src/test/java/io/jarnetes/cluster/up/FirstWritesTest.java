package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.observe.Patience;
import io.jarnetes.cluster.up.FirstWrites.Timing;
import org.junit.jupiter.api.Test;

class FirstWritesTest {
    private static final Patience LAB = new Patience(2, 0);
    private static final Patience LARGEST = new Patience(5000, 0);

    @Test
    void aNewClusterWithManyNodesGetsLongerAndIsAskedLessOften() {
        assertThat(Timing.of(false, LAB).limit()).hasSeconds(10);
        assertThat(Timing.of(false, LARGEST).limit()).hasSeconds(80);
        assertThat(Timing.of(false, LARGEST).poll()).isGreaterThan(Timing.of(false, LAB).poll());
    }

    @Test
    void aRestartWaitsNoLongerForALargeCluster() {
        assertThat(Timing.of(true, LARGEST).limit()).isEqualTo(Timing.of(true, LAB).limit());
    }
}
