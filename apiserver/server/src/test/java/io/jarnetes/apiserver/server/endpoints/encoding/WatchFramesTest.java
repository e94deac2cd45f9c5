package io.jarnetes.apiserver.server.endpoints.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchFramesTest {
    @Test
    void aProtobufFrameHasItsLengthTypeAndObject() {
        assertThat(WatchFrames.protobufFrame("ADDED", new byte[] {1, 2}))
                .asHexString()
                .isEqualTo("0000000D" + "0A054144444544" + "1204" + "0A020102");
        assertThat(WatchFrames.protobufFrame("ADDED", new byte[300]))
                .asHexString()
                .isEqualTo("00000139" + "0A054144444544" + "12AF02" + "0AAC02" + "00".repeat(300));
    }
}
