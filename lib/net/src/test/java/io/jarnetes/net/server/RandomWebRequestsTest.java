package io.jarnetes.net.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.RandomInput;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("random")
class RandomWebRequestsTest {

    private static final List<String> EXAMPLES =
            List.of(
                    "GET /a%20b?c HTTP/1.1\r\nHost: x\r\n\r\nHEAD / HTTP/1.0\r\n\r\n",
                    "PUT / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\nhi",
                    "PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\nA: b\r\n\r\n");

    @Test
    void aConnectionEndsOnlyAfterARefusal() {
        RandomInput.ofText(
                        "web requests", EXAMPLES, List.of("\r\n", "%", ":", " ", "-", "99999999"))
                .feed(1_500, RandomWebRequestsTest::serve);
    }

    private static void serve(byte[] input) {
        EmbeddedChannel channel = new EmbeddedChannel();
        ClientConnection connection = new ClientConnection(channel, new ConnectionBudget(16 << 20));
        RequestDecoder decoder = new RequestDecoder(connection, 4096);
        WebServer.Handler handler =
                (request, response) -> response.sendText(200, "text/plain", request.path());
        channel.pipeline()
                .addLast(
                        decoder,
                        new RequestReceiver(
                                connection, decoder, channel.eventLoop(), handler, Log.none()));
        channel.writeInbound(Unpooled.wrappedBuffer(input));
        int last = 200;
        for (Object message : channel.outboundMessages()) {
            last = message instanceof HttpResponse head ? head.status().code() : last;
        }
        assertThat(last).isIn(channel.isOpen() ? List.of(100, 200) : List.of(400, 413, 501));
        channel.finishAndReleaseAll();
    }
}
