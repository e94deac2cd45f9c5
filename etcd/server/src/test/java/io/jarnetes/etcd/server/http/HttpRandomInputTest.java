package io.jarnetes.etcd.server.http;

import static io.jarnetes.etcd.server.http.EmbeddedSite.frame;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.gateway.Dialect;
import io.jarnetes.tests.support.RandomInput;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged input gets an answer or is waited for; no connection ends without a word. */
@Tag("random")
class HttpRandomInputTest {
    private static final String TXN =
            "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"MOD\",\"mod_revision\":1e1}],\"x\":[null,\"\\u00e4\"]}";

    @Test
    void requests() {
        List<String> examples =
                List.of(
                        "GET /a/%41?b=c&d HTTP/1.0\r\nHost: a\r\n\r\n",
                        EmbeddedSite.UPGRADE,
                        "POST /v3/kv/put HTTP/1.1\r\nGrpc-Metadata-Token: t\r\nGrpc-Timeout: 1S\r\nContent-Length: 2\r\n\r\n{}",
                        "POST /v3/watch HTTP/1.1\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n4\r\n{}{}\r\n0\r\n\r\n");
        RandomInput.ofText(
                        "etcd's HTTP/1",
                        examples,
                        List.of("\r\n", "%", " ", ":", "-1", "ffffffff", "!"))
                // Netty copies a header's value for each of its continuation lines.
                .allocatingUpToMib(1024)
                .feed(
                        1_500,
                        input -> {
                            try (EmbeddedSite site = new EmbeddedSite(Dialect.V2)) {
                                String answer = site.send(new String(input, ISO_8859_1));
                                if (!site.channel.isOpen() || !answer.isEmpty()) {
                                    assertThat(answer)
                                            .matches(
                                                    "(?s)HTTP/1\\.[01] (10[01]|200|40[04]|417|431|50[14]) .*");
                                }
                            }
                        });
    }

    @Test
    void bodies() {
        RandomInput.ofText(
                        "the gateway's JSON",
                        List.of(TXN),
                        List.of("{", "[", "\"", "\\", ",", "]", "}", ":", "e9"))
                .feed(
                        1_000,
                        input -> {
                            try (EmbeddedSite site = new EmbeddedSite(Dialect.V2)) {
                                String head =
                                        "POST /v3/kv/txn HTTP/1.1\r\nContent-Length: "
                                                + input.length
                                                + "\r\n\r\n";
                                assertThat(site.send(head + new String(input, ISO_8859_1)))
                                        .matches("(?s)HTTP/1.1 [24]00 .*");
                            }
                        });
    }

    @Test
    void webSocketFrames() {
        String frames =
                frame(0x01, "{\"create_request\":")
                        + frame(0x89, "p")
                        + frame(0x80, "{}}")
                        + frame(0x82, "{}{}");
        String closed = frames + frame(0x88, "\3\350");
        RandomInput.ofBytes(
                        "etcd's WebSocket",
                        List.of(frames.getBytes(ISO_8859_1), closed.getBytes(ISO_8859_1)))
                .refusedWith(CorruptedWebSocketFrameException.class)
                .feed(
                        1_000,
                        input -> {
                            try (EmbeddedSite site = new EmbeddedSite(Dialect.V2)) {
                                assertThat(site.send(EmbeddedSite.UPGRADE))
                                        .startsWith("HTTP/1.1 101");
                                String sent = new String(input, ISO_8859_1);
                                String answer = site.send(sent);
                                // The client's own closing frame gets no answer if it is invalid.
                                if (!site.channel.isOpen() && !sent.contains("\210")) {
                                    assertThat(answer).as("a closing frame").contains("\210");
                                }
                            }
                        });
    }
}
