package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.RandomInput;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Damaged requests and WebSocket frames, sent to a whole server. */
@Timeout(600)
@Tag("random")
class RandomRequestsTest {

    private static final List<String> HEADS =
            List.of(
                    "GET /api/v1/namespaces/a%20b/pods?limit=1&labelSelector=a%3Db HTTP/1.1",
                    "GET /api/v1/nodes HTTP/1.1\r\nAccept: application/json;as=Table;v=v1;q=0.5,*/*",
                    "GET /apis HTTP/1.1\r\nAccept: a;b,*/*\r\nAccept-Encoding: gzip\r\nAudit-Id: a",
                    "GET /version HTTP/1.0\r\nAccept: ;,*/*",
                    "GET /apis/apps/v1 HTTP/1.1\r\nAccept: ;,*/*",
                    "GET /openapi/v2 HTTP/1.1\r\nAccept: ;,a",
                    "PATCH http://x/api/v1/nodes/a HTTP/1.1\r\nContent-Type: a;b\r\nContent-Length: 2",
                    "POST /api/v1/nodes HTTP/1.1\r\nTransfer-Encoding: chunked\r\nContent-Type: ;a=b");

    /** A ping, a text in two fragments, a frame with a long length, and a close. */
    private static final List<String> FRAMES =
            List.of(
                    "8982010203046161",
                    "01810000000061" + "80810000000062",
                    "82fe007e00000000" + "00".repeat(126),
                    "88820000000003e8");

    private static ServedApi api;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        api = new ServedApi(dir, "--permit-plain-loopback", "--request-timeout=2s");
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    @Test
    void everyHeadIsAnsweredWithoutAnInternalError() {
        List<String> tokens =
                List.of("\r\n", "/", "%", "%00", "?", "&", ";", ",", "=", " ", ":", "#");
        String rest = "~Host: x~Authorization: Bearer admin~~2~{}~0~~" + " ".repeat(1_000);
        RandomInput.ofText("API requests", HEADS, tokens)
                .feed(
                        600,
                        head -> {
                            try (RawClients clients = new RawClients(api.url().getPort())) {
                                // The empty line keeps the first byte from looking like TLS.
                                Socket socket =
                                        clients.send("~" + new String(head, ISO_8859_1) + rest);
                                assertThat(RawClients.status(socket)).isNotEqualTo(500);
                            }
                        });
    }

    @Test
    void framesAreAnsweredOnlyByPongAndClose() throws IOException {
        RandomInput.ofBytes(
                        "WebSocket frames", FRAMES.stream().map(HexFormat.of()::parseHex).toList())
                .feed(
                        200,
                        frames -> {
                            ByteBuffer answer = ByteBuffer.wrap(answerTo(frames));
                            while (answer.remaining() >= 2) {
                                assertThat(answer.get() & 0xff).isIn(0x8a, 0x88);
                                int length = answer.get();
                                assertThat(length).isBetween(0, 125);
                                answer.position(
                                        Math.min(answer.limit(), answer.position() + length));
                            }
                        });
        assertThat(answerTo(HexFormat.of().parseHex(FRAMES.getFirst())))
                .asHexString()
                .isEqualTo("8A026063");
        assertThat(answerTo(HexFormat.of().parseHex("98820000000003e8")))
                .asHexString()
                .isEqualTo("880203E8");
    }

    private static byte[] answerTo(byte[] frames) throws IOException {
        try (RawClients clients = new RawClients(api.url().getPort())) {
            Socket socket =
                    clients.send(
                            "GET /api/v1/pods?watch=1 HTTP/1.1~Host: x~Authorization: Bearer admin~"
                                    + "Connection: Upgrade~Upgrade: websocket~Sec-WebSocket-Version: 13~"
                                    + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==~~");
            assertThat(RawClients.status(socket)).isEqualTo(101);
            RawClients.offer(socket, frames);
            try {
                socket.shutdownOutput();
                return socket.getInputStream().readAllBytes();
            } catch (SocketException _) {
                // The server closed the connection before it had read everything.
                return new byte[0];
            }
        }
    }
}
