package io.jarnetes.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.RandomInput;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import org.apache.hc.core5.http.MessageConstraintException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("random")
class RandomResponsesTest {

    private static final RemoteRequest GET =
            new RemoteRequest("GET", "/", List.of(), new byte[0], false);
    private static final List<String> EXAMPLES =
            List.of(
                    "HTTP/1.1 200 OK\r\nContent-Length: 5\r\nA: b\r\n\r\nhello",
                    "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;x\r\nhi\r\n0\r\nA: b\r\n\r\n",
                    "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.0 404 Not Found\r\n\r\nto the end");
    private static final List<String> TOKENS =
            List.of(
                    "\r\n",
                    "\n",
                    ":",
                    " ",
                    "-",
                    "0",
                    "ffffffff",
                    "9999999999",
                    "Content-Length: 1\r\n");

    @Test
    void damagedResponsesFailWithAnIoException() {
        RandomInput.ofText("HTTP responses", EXAMPLES, TOKENS)
                .refusedWith(
                        IOException.class, EOFException.class, MessageConstraintException.class)
                .feed(
                        3_000,
                        input -> {
                            InputStream in = new ByteArrayInputStream(input);
                            try (RemoteServer server =
                                            RemoteServer.over(
                                                    "x", in, OutputStream.nullOutputStream(), in);
                                    RemoteResponse response = server.send(GET, Duration.ZERO)) {
                                assertThat(response.body().readAllBytes())
                                        .hasSizeLessThan(input.length);
                            }
                        });
    }
}
