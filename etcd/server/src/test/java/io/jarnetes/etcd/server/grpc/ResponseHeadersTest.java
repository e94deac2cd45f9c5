package io.jarnetes.etcd.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ResponseHeadersTest {
    private static final String GRPC = ":status=200 content-type=application/grpc";

    @Test
    void nettyReadsBlocksInAnyOrderAndWithAnySizeOfTable() throws Http2Exception {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            ResponseHeaders ours = new ResponseHeaders();
            DefaultHttp2HeadersDecoder client = new DefaultHttp2HeadersDecoder();
            for (int call = 0; call < 10; call++) {
                if (random.nextInt(10) == 0) {
                    int size = random.nextInt(5) * 2048;
                    client.maxHeaderTableSize(size);
                    ours.tableSize(size);
                }
                String why = "x".repeat(1 + random.nextInt(300));
                boolean ok = random.nextBoolean();
                Status status = ok ? Status.OK : Status.ABORTED.withDescription(why);
                String trailers = ok ? "grpc-status=0" : "grpc-status=10 grpc-message=" + why;
                if (random.nextBoolean()) {
                    assertThat(read(client, ours.trailersOnly(status)))
                            .isEqualTo(GRPC + " " + trailers);
                } else {
                    assertThat(read(client, ours.headers())).isEqualTo(GRPC);
                    assertThat(read(client, ours.trailers(status))).isEqualTo(trailers);
                }
            }
        }
    }

    private static String read(DefaultHttp2HeadersDecoder client, byte[] block)
            throws Http2Exception {
        return RawClient.text(client.decodeHeaders(1, Unpooled.wrappedBuffer(block)));
    }
}
