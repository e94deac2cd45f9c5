package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code etcd gateway start} in front of servers that answer with their name. */
class GatewayCommandTest {
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        stop.complete(null);
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    private int run(String... args) throws Exception {
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        return new ProxyProgram()
                .run(new Invocation(Arrays.asList(args), Map.of(), out, out, stop));
    }

    /**
     * Starts a server that answers with its name and everything it has read, once the client has
     * closed its sending side.
     */
    private ServerSocket member(String name, int port) throws IOException {
        ServerSocket listener = new ServerSocket();
        listener.setReuseAddress(true);
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        open.add(listener);
        Thread.ofVirtual()
                .start(() -> {
                    while (!listener.isClosed()) {
                        try (Socket client = listener.accept()) {
                            byte[] read = client.getInputStream().readAllBytes();
                            client.getOutputStream().write(name.getBytes(StandardCharsets.UTF_8));
                            client.getOutputStream().write(read);
                        } catch (IOException e) {
                            // The server was closed, or the client has disconnected.
                        }
                    }
                });
        return listener;
    }

    private static String ask(int port, String what) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(what.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void connectionsGoToReachableMembers() throws Exception {
        List<Integer> ports = TestPorts.take(3);
        ServerSocket first = member("a", ports.get(0));
        member("b", ports.get(1));
        CompletableFuture<Integer> status = new CompletableFuture<>();
        Thread.ofPlatform()
                .start(() -> {
                    try {
                        status.complete(
                                run(
                                        "gateway",
                                        "start",
                                        "--listen-addr=127.0.0.1:" + ports.get(2),
                                        "--retry-delay=50ms",
                                        "--endpoints=http://127.0.0.1:"
                                                + ports.get(0)
                                                + ",127.0.0.1:"
                                                + ports.get(1)));
                    } catch (Exception e) {
                        status.completeExceptionally(e);
                    }
                });
        Eventually.until(
                "the gateway to listen",
                () -> said.toString(StandardCharsets.UTF_8).contains("ready"));
        assertThat(List.of(ask(ports.get(2), "1"), ask(ports.get(2), "1")))
                .containsExactlyInAnyOrder("a1", "b1");
        first.close();
        // After the close, a thread that is waiting in accept may still take one connection.
        Eventually.until("the first member's port to be closed", () -> isRefused(ports.get(0)));
        assertThat(IntStream.range(0, 4).mapToObj(i -> answer(ports.get(2)))).containsOnly("b2");
        member("c", ports.get(0));
        Eventually.until(
                "the gateway to try the first member again",
                () -> ask(ports.get(2), "").equals("c"));
        stop.complete(null);
        assertThat(status.get()).isZero();
    }

    private static boolean isRefused(int port) {
        try {
            ask(port, "");
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private static String answer(int port) {
        try {
            return ask(port, "2");
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void invalidArgumentsAreReported() throws Exception {
        assertThat(run("gateway", "start", "--endpoints=nowhere")).isEqualTo(1);
        assertThat(run("gateway", "start", "--listen-addr=nonsense")).isEqualTo(1);
        int port = TestPorts.take(1).getFirst();
        String own = "127.0.0.1:" + port;
        assertThat(run("gateway", "start", "--listen-addr=" + own, "--endpoints=" + own))
                .isEqualTo(1);
        assertThat(run("gateway", "start", "--nonsense")).isEqualTo(1);
        assertThat(run("gateway", "begin")).isEqualTo(1);
        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains(
                        "error parsing endpoint \"nowhere\"",
                        "failed to validate listen address: nonsense",
                        "should not resolve to the gateway listen addr",
                        "unknown flag: --nonsense",
                        "unknown command \"begin\" for \"etcd gateway\"");
    }

    @Test
    void connectionsBeyondTheLimitAreClosedUntilOneEnds() throws Exception {
        List<Integer> ports = TestPorts.take(2);
        member("a", ports.get(0));
        int port = ports.get(1);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        List<Backend> members = List.of(Backend.of("127.0.0.1:" + ports.get(0)));
        try (var gateway =
                        new TcpGateway(
                                new ServerSocket(port, 0, loopback),
                                members,
                                Duration.ofHours(1),
                                1,
                                Log.none());
                Socket first = new Socket(loopback, port);
                Socket second = new Socket(loopback, port)) {
            gateway.start();
            second.setSoTimeout(60_000);
            assertThat(second.getInputStream().read()).isEqualTo(-1);
            first.shutdownOutput();
            assertThat(first.getInputStream()).hasContent("a");
            Eventually.until("the place to be free", () -> answer(port).equals("a2"));
        }
    }
}
