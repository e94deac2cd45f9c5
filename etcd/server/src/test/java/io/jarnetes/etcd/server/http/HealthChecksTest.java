package io.jarnetes.etcd.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealthChecksTest {
    @Test
    void aReasonIsEscapedAsGoEscapesIt() {
        assertThat(HealthChecks.healthJson("\"a\"\n\t<b"))
                .isEqualTo("{\"health\":\"false\",\"reason\":\"\\\"a\\\"\\n\\t\\u003cb\"}\n");
    }
}
