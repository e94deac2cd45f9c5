package io.jarnetes.etcd.server.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which requests share a connection. The test itself plays the peer. */
@Timeout(60)
class PeerHttpClientTest {
    private static final int PATIENT_MILLIS = 60_000;

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final PeerHttpClient client =
            new PeerHttpClient(
                    new PeerDialer(new PeerLoops(group, Runnable::run), () -> null),
                    PATIENT_MILLIS);
    private final ServerSocket peer = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));

    PeerHttpClientTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        peer.close();
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private CompletableFuture<String> send(String method, int timeoutMillis) {
        URI url = URI.create("http://127.0.0.1:" + peer.getLocalPort() + "/version");
        return client.request(method, url, Map.of(), new byte[0], timeoutMillis)
                .thenApply(PeerHttpClient.Response::text);
    }

    /** Reads a request without a body, and returns its first line. */
    private static String read(Socket connection) throws IOException {
        var lines =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
        return lines.lines().takeWhile(line -> !line.isEmpty()).toList().getFirst();
    }

    private static void answer(Socket connection, String method, String body) throws IOException {
        assertThat(read(connection)).isEqualTo(method + " /version HTTP/1.1");
        String response = "HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        connection.getOutputStream().write(response.getBytes(US_ASCII));
    }

    /** Answers a first GET, and returns the connection that the client has kept. */
    private Socket keptConnection() throws Exception {
        CompletableFuture<String> first = send("GET", PATIENT_MILLIS);
        Socket connection = peer.accept();
        answer(connection, "GET", "first");
        assertThat(first.get()).isEqualTo("first");
        return connection;
    }

    @Test
    void aRequestFailsIfTheLoopEndsBeforeItIsDialed() {
        CompletableFuture<Void> busy = new CompletableFuture<>();
        group.execute(busy::join);
        CompletableFuture<String> request = send("GET", PATIENT_MILLIS);
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        busy.complete(null);
        assertThatThrownBy(request::get).hasRootCauseMessage("the client has stopped");
    }

    @Test
    void theNextGetUsesTheSameConnection() throws Exception {
        try (Socket connection = keptConnection()) {
            CompletableFuture<String> second = send("GET", PATIENT_MILLIS);
            answer(connection, "GET", "second");
            assertThat(second.get()).isEqualTo("second");
        }
    }

    @Test
    void aGetIsRepeatedIfThePeerClosesTheKeptConnection() throws Exception {
        CompletableFuture<String> second;
        try (Socket connection = keptConnection()) {
            second = send("GET", PATIENT_MILLIS);
            assertThat(read(connection)).startsWith("GET");
        }
        try (Socket fresh = peer.accept()) {
            answer(fresh, "GET", "second");
            assertThat(second.get()).isEqualTo("second");
        }
    }

    @Test
    void aGetThatTimesOutIsNotRepeated() throws Exception {
        try (Socket connection = keptConnection()) {
            assertThatThrownBy(send("GET", 1)::get).hasRootCauseMessage("request timed out");
            assertThat(read(connection)).startsWith("GET");
            assertThat(connection.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aPostHasAConnectionOfItsOwn() throws Exception {
        try (Socket kept = keptConnection()) {
            CompletableFuture<String> post = send("POST", PATIENT_MILLIS);
            try (Socket fresh = peer.accept()) {
                answer(fresh, "POST", "done");
                assertThat(post.get()).isEqualTo("done");
                assertThat(fresh.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(kept.getInputStream().available()).isZero();
        }
    }
}
