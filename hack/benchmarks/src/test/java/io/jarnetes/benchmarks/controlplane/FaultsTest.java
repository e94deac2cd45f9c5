package io.jarnetes.benchmarks.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FaultsTest {
    @Test
    void overloadAndServerErrorsOfWritesCountOnce() {
        String metrics =
                """
                apiserver_request_total{code="201",verb="POST",version="v1"} 1e+06
                apiserver_request_total{code="409",verb="PUT",version="v1"} 50000
                apiserver_request_total{code="500",verb="LIST",version="v1"} 4000
                apiserver_request_total{code="429",verb="PATCH",version="v1"} 300
                apiserver_request_total{code="403",verb="POST",version="v1"} 20
                apiserver_request_terminations_total{code="429",verb="PATCH",version="v1"} 300
                apiserver_request_terminations_total{code="504",verb="DELETE",version="v1"} 1
                """;
        assertThat(Faults.refusedWrites(metrics)).isEqualTo(321);
    }
}
