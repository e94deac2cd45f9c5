package io.jarnetes.etcd.rpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged values of gRPC's headers. */
@Tag("random")
class RandomHeadersTest {

    @Test
    void statusTexts() {
        RandomInput.ofText("gRPC's messages", List.of("a%20b%C3%A9"), List.of("%", "%F", "-", "é"))
                .roundTripText(1000, StatusText::decode, StatusText::encode);
    }

    @Test
    void timeouts() {
        RandomInput.ofText(
                        "gRPC's timeouts",
                        List.of("100m", "99999999H"),
                        List.of("9", "-", "n", "S"))
                .refusedWith(Refusal.class)
                .feedText(1000, text -> assertThat(Timeouts.parse(text)).isNotNegative());
    }
}
