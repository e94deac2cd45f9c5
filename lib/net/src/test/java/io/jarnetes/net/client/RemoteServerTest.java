package io.jarnetes.net.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.net.TestServers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the client against a server that sends prepared responses on each connection. */
@Timeout(30)
class RemoteServerTest {

    private static final Duration LONG = Duration.ofSeconds(20);
    private static final RemoteRequest GET =
            new RemoteRequest("GET", "/", List.of(), new byte[0], false);

    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private ServerSocket listener;
    private RemoteServer server;

    @BeforeEach
    void listen() throws IOException {
        listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        int port = listener.getLocalPort();
        server = new RemoteServer("there:1", "there", RemoteServer.to("127.0.0.1", port), null);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        listener.close();
    }

    /** Sets the responses for each connection, which is closed after the last one. */
    private void say(List<List<String>> connections) {
        Thread.ofVirtual()
                .start(() -> {
                    for (List<String> answers : connections) {
                        try (Socket socket = listener.accept()) {
                            for (String answer : answers) {
                                asked.add(request(socket.getInputStream()));
                                socket.getOutputStream()
                                        .write(answer.getBytes(StandardCharsets.ISO_8859_1));
                            }
                        } catch (IOException e) {
                            return;
                        }
                    }
                });
    }

    private static String request(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            head.append((char) in.read());
        }
        int length =
                head.toString()
                        .lines()
                        .filter(line -> line.startsWith("Content-Length: "))
                        .mapToInt(line -> Integer.parseInt(line.substring(16)))
                        .findFirst()
                        .orElse(0);
        return head + new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
    }

    private String post(boolean repeatable) throws IOException {
        RemoteRequest request =
                new RemoteRequest("POST", "/x?y=z", List.of(), "body".getBytes(), repeatable);
        try (RemoteResponse answer = server.send(request, LONG)) {
            return answer.status() + " " + new String(answer.read(1000), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP/1.1 200 OK~Content-Length: 2~~hi|200 hi",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~2~hi~4;a=b~ you~0~Trailer: x~~|200 hi you",
                "HTTP/1.0 200 OK~~hi until the end|200 hi until the end",
                "HTTP/1.1 100 Continue~~HTTP/1.1 500 Oh~Content-Length: 1~~x|500 x",
                "HTTP/1.1 204 No Content~~|204",
                "HTTP/1.1 200 OK~Content-Length: 2~Content-Length: 2~~hi there|200 hi",
                "HTTP/1.1 200 OK~Content-Length : 1~a b: c~~hi|200 hi",
                "HTTP/1.1 200 OK~A: b~ c~Content-Length:~\t2~~hi|200 hi",
            })
    void readsAllFormsOfResponses(String answer, String expected) throws IOException {
        say(List.of(List.of(answer.replace("~", "\r\n"))));
        assertThat(post(false).strip()).isEqualTo(expected);
        assertThat(asked)
                .containsExactly(
                        "POST /x?y=z HTTP/1.1\r\nHost: there:1\r\nContent-Length: 4\r\n\r\nbody");
    }

    @Test
    void reusesConnectionsAndRetriesOnAClosedOne() throws IOException {
        String ok = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi";
        say(List.of(List.of(ok, ok), List.of(ok)));
        assertThat(post(true)).isEqualTo("200 hi");
        assertThat(post(true)).isEqualTo("200 hi");
        assertThat(post(true)).isEqualTo("200 hi");
        assertThat(asked).hasSize(3);
    }

    /** The first connection would answer a second request with "stale", or with the given text. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP/1.1 204 No~~HTTP/1.1 400 Unasked~~|",
                "HTTP/1.1 200 OK~Content-Length: 2~~hi~|",
                "HTTP/1.0 204 No~~|",
                "HTTP/1.1 204 No~Connection: x~Connection: close~~|",
                "HTTP/1.1 204 No~~|HTTP/1.1 408 Timeout~Connection: close~~",
            })
    void aSpoiledConnectionIsReplaced(String first, @Nullable String second) throws IOException {
        String stale = second == null ? "HTTP/1.1 200 OK~~stale" : second;
        Thread.ofVirtual()
                .start(() -> {
                    try (Socket socket = listener.accept()) {
                        say(List.of(List.of("HTTP/1.1 200 OK\r\n\r\nfresh")));
                        for (String answer : List.of(first, stale)) {
                            TestServers.readUntil(socket, "body");
                            socket.getOutputStream()
                                    .write(answer.replace("~", "\r\n").getBytes(UTF_8));
                        }
                    } catch (IOException | AssertionError e) {
                        // The client has closed the connection.
                        return;
                    }
                });
        post(true);
        assertThat(post(true)).isEqualTo("200 fresh");
    }

    @Test
    void bytesThatComeWithA101AreHandedOver() throws IOException {
        InputStream in = stream("HTTP/1.1 101 Go on\r\nContent-Length: 0\r\n\r\nfirst");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (RemoteResponse response = RemoteServer.over("x", in, out, in).send(GET, LONG)) {
            assertThat(response.in()).hasContent("first");
            response.out().write("second".getBytes(UTF_8));
            response.out().flush();
            assertThat(out.toString(UTF_8)).isEqualTo("GET / HTTP/1.1\r\nHost: x\r\n\r\nsecond");
        }
    }

    /** The second text is repeated up to 2 MiB. */
    @ParameterizedTest
    @CsvSource({
        "'HTTP/1.1 200 OK~A: ', x",
        "'', HTTP/1.1 100 Continue~~",
        "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~1;, x",
        "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~0~A: b~, ' c~'",
    })
    void limitsAllThatIsNotContent(String start, String repeated) {
        InputStream in =
                stream(
                        (start + repeated.repeat((2 << 20) / repeated.length()))
                                .replace("~", "\r\n"));
        RemoteServer remote = RemoteServer.over("x", in, OutputStream.nullOutputStream(), in);
        assertThatThrownBy(() -> remote.send(GET, LONG).read(1000))
                .hasMessage("net/http: server response headers exceeded 1048576 bytes; aborted");
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
    }

    @Test
    void keeps25IdleConnectionsAndLetsRunningCallsEnd() throws IOException {
        AtomicInteger open = new AtomicInteger();
        RemoteServer remote =
                new RemoteServer(
                        "x",
                        (_, tls) -> {
                            open.incrementAndGet();
                            return new KeptConnection(
                                    stream("HTTP/1.1 204 No Content\r\n\r\n"),
                                    List.of(),
                                    OutputStream.nullOutputStream(),
                                    open::decrementAndGet,
                                    tls);
                        });
        for (int i = 0; i < 30; i++) {
            remote.send(GET, LONG).close();
        }
        assertThat(open).hasValue(25);
        try (RemoteResponse _ = remote.send(GET, LONG)) {
            remote.close();
            assertThat(open).hasValue(1);
        }
        assertThat(open).hasValue(0);
    }

    @Test
    void bytesBelowTlsCountAsUnasked() {
        InputStream none = InputStream.nullInputStream();
        InputStream record = new ByteArrayInputStream(new byte[1]);
        OutputStream out = OutputStream.nullOutputStream();
        assertThat(new KeptConnection(none, List.of(none), out, none, null).isQuiet()).isTrue();
        assertThat(new KeptConnection(none, List.of(record), out, none, null).isQuiet()).isFalse();
    }

    @Test
    void limitsTheSizeOfACompressedResponse() throws IOException {
        List<List<String>> answers = new ArrayList<>();
        for (int size : List.of(1000, 1001)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (OutputStream gzip = new GZIPOutputStream(bytes)) {
                gzip.write("x".repeat(size).getBytes(UTF_8));
            }
            answers.add(
                    List.of(
                            "HTTP/1.0 200 OK\r\nContent-Encoding: gzip\r\n\r\n"
                                    + bytes.toString(ISO_8859_1)));
        }
        say(answers);
        assertThat(post(false)).isEqualTo("200 " + "x".repeat(1000));
        assertThatThrownBy(() -> post(false)).hasMessage("the response is longer than 1000 bytes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|EOF",
                "HTTP/-1.1 200~~|net/http: HTTP/1.x transport connection broken: malformed HTTP response"
                        + " \"HTTP/-1.1 200\"",
                "HTTP/1.1 200 OK~A: b~|EOF",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~5~hi|EOF",
                "HTTP/1.1 000 OK~~|net/http: HTTP/1.x transport connection broken: malformed HTTP response"
                        + " \"HTTP/1.1 000 OK\"",
                "nonsense~~|net/http: HTTP/1.x transport connection broken: malformed HTTP response"
                        + " \"nonsense\"",
                "HTTP/1.1 200 OK~Content-Length: 9~~hi|EOF",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~zz~|malformed chunked encoding",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~-1~|malformed chunked encoding",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~1~ab~|malformed chunked encoding",
                "HTTP/1.1 200 OK~Transfer-Encoding: gzip~~|unsupported transfer encoding: \"gzip\"",
                "HTTP/1.1 200 OK~Content-Length: -1~~|bad Content-Length \"-1\"",
                "HTTP/1.1 200 OK~Content-Length: 1~Content-Length: 2~~|http: message cannot contain"
                        + " multiple Content-Length headers",
                "HTTP/1.1 200 OK~a(b: c~~|malformed MIME header line: a(b: c",
            })
    void reportsInvalidResponses(String answer, String message) {
        say(List.of(List.of(answer.replace("~", "\r\n"))));
        assertThatThrownBy(() -> post(false)).isInstanceOf(IOException.class).hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET|/|User|a~b|net/http: invalid header field value for \"User\"",
                "GET|/|a:b|c|net/http: invalid header field name \"a:b\"",
                "GET|/~|a|b|net/http: can't write control character in Request.URL",
                "G T|/|a|b|net/http: invalid method \"G T\"",
            })
    void refusesWhatGoWouldNotSend(
            String method, String target, String name, String value, String message) {
        RemoteRequest request =
                new RemoteRequest(
                        method,
                        target.replace("~", "\r\n"),
                        List.of(Map.entry(name, value.replace("~", "\r\n"))),
                        new byte[0],
                        false);
        assertThatThrownBy(() -> server.send(request, LONG)).hasMessage(message);
    }

    @Test
    void sendsOtherScriptsInUtf8() throws IOException {
        say(List.of(List.of("HTTP/1.1 204 No Content\r\n\r\n")));
        List<Map.Entry<String, String>> headers = List.of(Map.entry("User", "Юля"));
        server.send(new RemoteRequest("GET", "/", headers, new byte[0], false), LONG).close();
        assertThat(new String(asked.getFirst().getBytes(ISO_8859_1), UTF_8)).contains("User: Юля");
    }

    @Test
    void limitsTheSizeOfAResponse() {
        String large = "HTTP/1.1 200 OK\r\nContent-Length: 2000\r\n\r\n" + "x".repeat(2000);
        say(List.of(List.of(large)));
        assertThatThrownBy(() -> post(false)).hasMessage("the response is longer than 1000 bytes");
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void respectsTheTimeout(int bytes) throws IOException {
        // Either nobody accepts the connection, or the response stops in the middle.
        if (bytes > 0) {
            Thread.ofVirtual()
                    .start(() -> {
                        try (Socket socket = listener.accept()) {
                            socket.getOutputStream().write("HTTP/1.1 200".getBytes());
                            // The garbage collector would close a socket that nobody holds.
                            socket.getInputStream().readAllBytes();
                        } catch (IOException e) {
                            return;
                        }
                    });
        }
        RemoteRequest request = new RemoteRequest("GET", "/", List.of(), new byte[0], true);
        assertThatThrownBy(() -> server.send(request, Duration.ofMillis(100)))
                .isInstanceOf(IOException.class)
                .hasMessage("context deadline exceeded");
    }

    @Test
    void reportsARefusedConnectionWithItsAddress() throws IOException {
        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress("127.0.0.1", 0));
            int port = silent.getLocalPort();
            server = new RemoteServer("x", "x", RemoteServer.to("127.0.0.1", port), null);
            assertThatThrownBy(() -> post(true))
                    .hasMessage("dial tcp 127.0.0.1:" + port + ": connect: connection refused");
        }
    }
}
