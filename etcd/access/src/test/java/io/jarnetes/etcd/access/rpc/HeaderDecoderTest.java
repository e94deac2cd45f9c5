package io.jarnetes.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.RandomInput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HeaderDecoderTest {
    private final HeaderDecoder decoder = new HeaderDecoder();

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }

    /** The examples of RFC 7541, C.4: three blocks of one connection. */
    @Test
    void decodesTheExamplesOfTheStandard() throws IOException {
        assertThat(decoder.decode(hex("828684418cf1e3c2e5f23a6ba0ab90f4ff")))
                .containsEntry(":method", "GET")
                .containsEntry(":scheme", "http")
                .containsEntry(":path", "/")
                .containsEntry(":authority", "www.example.com");
        assertThat(decoder.decode(hex("828684be5886a8eb10649cbf")))
                .containsEntry(":authority", "www.example.com")
                .containsEntry("cache-control", "no-cache");
        assertThat(decoder.decode(hex("828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf")))
                .containsEntry(":path", "/index.html")
                .containsEntry("custom-key", "custom-value");
    }

    @Test
    @Tag("random")
    void randomBytesGiveHeadersOrAnIoException() {
        byte[] sound =
                hex("828785418cf1e3c2e5f23a6ba0ab90f4ff408825a849e95ba97d7f8925a849e95bb8e8b4bf");
        RandomInput.ofBytes("etcdctl's HPACK", List.of(sound))
                .refusedWith(IOException.class)
                .feed(5000, bytes -> new HeaderDecoder().decode(bytes));
    }

    @Test
    void anUnknownTableIndexIsRefused() {
        assertThatThrownBy(() -> decoder.decode(hex("be")))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("http2: invalid headers: ");
    }

    @Test
    void decodesEveryByteAsNettyCompressesIt() throws Exception {
        try (DefaultHttp2HeadersEncoder encoder =
                new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, false, 64, 0)) {
            for (char symbol = 0; symbol < 256; symbol++) {
                // Netty compresses only a text that becomes shorter.
                String value = "0".repeat(20) + symbol + "0";
                ByteBuf block = Unpooled.buffer();
                encoder.encodeHeaders(1, new DefaultHttp2Headers(false).add("a", value), block);
                assertThat(block.readableBytes()).isLessThan(value.length() + 4);
                assertThat(decoder.decode(ByteBufUtil.getBytes(block))).containsEntry("a", value);
            }
        }
    }
}
