package io.jarnetes.etcd.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.text.JsonScanner;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Bodies that arrive in small parts, for requests of at most 6 bytes: strings are cut after 12
 * characters, and unneeded text after 10.
 */
class RequestBodyTest {
    private static RequestBody body(String text) {
        RequestBody body = new RequestBody(PutRequest.getDescriptor(), 6, 10);
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            body.add(Unpooled.wrappedBuffer(new byte[] {b}));
        }
        RequestBody whole = new RequestBody(PutRequest.getDescriptor(), 6, 10);
        whole.add(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
        if (!whole.isEndless()) {
            assertThat(whole.text()).isEqualTo(body.text());
        }
        assertThat(whole.cutBytes()).isEqualTo(body.cutBytes());
        return body;
    }

    private static String text(RequestBody body) {
        return new String(body.text(), StandardCharsets.UTF_8);
    }

    @Test
    void smallBodiesAreKept() {
        String text = "{\"key\":\"AAAABBBBCCCC\", \"b\\\"\":[1]}";
        assertThat(text(body(text))).isEqualTo(text);
        assertThat(body(text).cutBytes()).isZero();
    }

    @Test
    void aLongStringIsTruncatedAndCounted() {
        RequestBody body = body("{\"key\":\"AAAABBBBCCCCDDDDEEE=\"}");
        assertThat(text(body)).isEqualTo("{\"key\":\"AAAABBBBCCCC\"}");
        assertThat(body.cutBytes()).isEqualTo(5);
    }

    @Test
    void anEscapeIsNotCutInTwo() {
        assertThat(text(body("\"AAAABBBBCCCC\\/DDD\""))).isEqualTo("\"AAAABBBBCCCC\"");
        assertThat(text(body("\"AAAABBBBCCC\\u0041DDD\""))).isEqualTo("\"AAAABBBBCCC\\u0041\"");
    }

    @Test
    void manyShortStringsAreTruncated() {
        RequestBody body = body("[" + "\"AAAA\",".repeat(100));
        assertThat(body.isEndless()).isTrue();
        assertThat(body.text().length).isLessThan(100);
        assertThat(body.length()).isEqualTo(701);
    }

    @Test
    void invalidPartsOfALongStringAreKept() {
        RequestBody body = body("{\"key\":\"AAAABBBBCCCCDDDD!!EE\"}");
        assertThat(text(body)).isEqualTo("{\"key\":\"AAAABBBBCCCC!\"}");
    }

    @Test
    void longWhiteSpaceAndNumbersAreTruncated() {
        assertThat(text(body("{" + " ".repeat(100) + "\"lease\":" + "1".repeat(100) + "}")))
                .isEqualTo("{" + " ".repeat(10) + "\"lease\":" + "1".repeat(10) + "}");
        assertThat(text(body("{\"lease\":\"" + "1".repeat(100) + "\",\"key\":\"AAAA\"}")))
                .isEqualTo("{\"lease\":\"" + "1".repeat(10) + "\",\"key\":\"AAAA\"}");
    }

    @Test
    void longValuesOfUnknownFieldsAreLeftOut() {
        for (String value :
                List.of(
                        "\"" + "x\\\"".repeat(100) + "\"",
                        "[" + "{\"key\":[1]},".repeat(100) + "2]",
                        "{\"key\":{\"key\":\"" + "A".repeat(100) + "\"}}")) {
            RequestBody body = body("{\"zz\":" + value + ",\"key\":\"AAAA\"}");
            assertThat(text(body)).isEqualTo("{\"zz\":0,\"key\":\"AAAA\"}");
            assertThat(body.cutBytes()).isZero();
        }
        String longName = "{\"" + "k".repeat(100) + "\":1}";
        assertThat(text(body(longName))).isEqualTo("{\"" + "k".repeat(10) + "\":1}");
    }

    @Test
    void tooDeepNestingIsStillRefused() {
        RequestBody body =
                new RequestBody(PutRequest.getDescriptor(), 1 << 20, JsonScanner.MAX_DEPTH / 2);
        body.add(
                Unpooled.copiedBuffer(
                        "{\"zz\":" + "{\"a\":".repeat(JsonScanner.MAX_DEPTH),
                        StandardCharsets.UTF_8));
        assertThatThrownBy(() -> JsonScanner.end(body.text(), 0))
                .hasMessage("invalid character '{' exceeded max depth");
    }
}
