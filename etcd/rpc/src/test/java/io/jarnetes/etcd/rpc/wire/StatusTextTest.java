package io.jarnetes.etcd.rpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StatusTextTest {
    @Test
    void anyTextSurvives() {
        assertThat(StatusText.encode("5 % ö\n")).isEqualTo("5 %25 %C3%B6%0A");
        assertThat(StatusText.decode("5 %25 %c3%B6%0A")).isEqualTo("5 % ö\n");
    }

    @Test
    void brokenEscapesAreKept() {
        assertThat(StatusText.decode("%zz 100% %4")).isEqualTo("%zz 100% %4");
    }
}
