package io.jarnetes.etcd.access.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A first call dials one member alone, and the others only if they are needed. */
@Timeout(120)
class HeadStartTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** With a clock that stands still, a head start never runs out. */
    private final Deadline frozen = Deadline.forServer(LIMIT, () -> 0);

    private final FakeMember healthy = new FakeMember(new LinkedBlockingQueue<>(), 0);

    /** The kernel accepts its connections and nobody answers, as with a paused member. */
    private final ServerSocketChannel silent = listen();

    HeadStartTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        healthy.close();
        silent.close();
    }

    private static ServerSocketChannel listen() throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        channel.configureBlocking(false);
        return channel;
    }

    private static int port(ServerSocketChannel channel) {
        return channel.socket().getLocalPort();
    }

    private static ClientConfig config(@Nullable Security tls, Integer... ports) {
        List<String> endpoints = Stream.of(ports).map(port -> "127.0.0.1:" + port).toList();
        return new ClientConfig(endpoints, LIMIT, LIMIT, LIMIT, 0, 0, tls, null);
    }

    private static Connections connections(Integer... ports) {
        ClientConfig config = config(null, ports);
        List<Endpoint> endpoints = config.endpoints().stream().map(Endpoint::parse).toList();
        return new Connections(
                endpoints,
                new Dialers(config, endpoints.getFirst()),
                new ClientLog(System.err, false, ""));
    }

    /** Waits until one of these is dialed, and returns those that are. */
    private static List<Object> awaitDialed(ServerSocketChannel... members) throws IOException {
        try (Selector selector = Selector.open()) {
            for (ServerSocketChannel member : members) {
                member.register(selector, SelectionKey.OP_ACCEPT, member);
            }
            selector.select();
            return selector.selectedKeys().stream().map(SelectionKey::attachment).toList();
        }
    }

    private void assertReachesHealthy(Connections connections, int favorite, Deadline deadline) {
        assertThat(connections.nextWithHeadStart(favorite, deadline).peer())
                .startsWith("Peer{Addr: '127.0.0.1:" + healthy.port + "'");
    }

    @Test
    void onlyASecondCallDialsTheOthers() throws IOException {
        try (Connections connections = connections(port(silent), healthy.port)) {
            assertReachesHealthy(connections, 1, frozen);
            assertThat(silent.accept()).isNull();
            assertReachesHealthy(connections, 0, frozen);
            assertThat(awaitDialed(silent)).containsExactly(silent);
        }
    }

    @Test
    void nobodyWaitsForAMemberThatIsDown() throws IOException {
        int down = port(silent);
        silent.close();
        try (Connections connections = connections(down, healthy.port)) {
            assertReachesHealthy(connections, 0, frozen);
        }
    }

    /** The deadline passes before dialing times out, so the head start must end the wait. */
    @Test
    void aSilentMemberIsPassed() {
        try (Connections connections = connections(port(silent), healthy.port)) {
            assertReachesHealthy(
                    connections, 0, Deadline.forServer(Dialer.LONGEST.minusSeconds(1)));
        }
    }

    /** If the first member always had it, all commands would fail while that one is cut off. */
    @Test
    void withTlsAnyMemberMayHaveTheHeadStart() throws IOException {
        Security tls = new Security("", "", "", true, "");
        ClientLog log = new ClientLog(OutputStream.nullOutputStream(), false, "");
        RangeRequest request = RangeRequest.getDefaultInstance();
        Set<Integer> favorites = new HashSet<>();
        for (int call = 0; call < 100 && favorites.size() < 2; call++) {
            try (ServerSocketChannel first = listen();
                    ServerSocketChannel second = listen();
                    Client client = new Client(config(tls, port(first), port(second)), log)) {
                Thread.startVirtualThread(
                        new FutureTask<>(() -> client.call(Methods.range(), request, frozen)));
                List<Object> dialed = awaitDialed(first, second);
                assertThat(dialed).hasSize(1);
                favorites.add(dialed.contains(first) ? 0 : 1);
            }
        }
        assertThat(favorites).hasSize(2);
    }
}
