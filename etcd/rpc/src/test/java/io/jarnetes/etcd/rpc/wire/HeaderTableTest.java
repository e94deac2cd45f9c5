package io.jarnetes.etcd.rpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HeaderTableTest {
    /** Short values make indexes of two bytes, and long ones fill the table at once. */
    @Test
    void nettyReadsMoreHeadersThanFitIntoTheTable() throws Http2Exception {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            HeaderTable table = new HeaderTable();
            DefaultHttp2HeadersDecoder other = new DefaultHttp2HeadersDecoder();
            int longest = 1 << random.nextInt(10);
            for (int i = 0; i < 1000; i++) {
                int which = random.nextInt(200);
                String name = "n" + which % 3;
                String value = which / 3 + "x".repeat(which % longest);
                ByteArrayOutputStream block = table.block();
                table.repeated(block, name, value);
                var read = other.decodeHeaders(1, Unpooled.wrappedBuffer(block.toByteArray()));
                assertThat(read.get(name)).as("seed %d", seed).hasToString(value);
            }
        }
    }
}
