package io.jarnetes.etcd.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.server.net.PeerLoops;
import io.jarnetes.etcd.server.peer.protocol.PeerConfig;
import io.jarnetes.tests.support.Eventually;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A peer that accepts connections but refuses every TLS handshake. */
class RefusedHandshakesTest {
    /** A fatal TLS alert. */
    private static final byte[] HANDSHAKE_FAILURE = {21, 3, 3, 0, 2, 2, 40};

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Semaphore refused = new Semaphore(0);
    private final ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final URI url = URI.create("https://127.0.0.1:" + peer.getLocalPort());
    private final PeerTransport transport;

    RefusedHandshakesTest() throws IOException {
        SslContext tls = SslContextBuilder.forClient().build();
        transport =
                new PeerTransport(
                        new PeerConfig(1, 7, "3.6.14", List.of(), () -> tls),
                        new DeafRaft(),
                        new PeerLoops(group, Runnable::run),
                        PeerMetrics.NONE,
                        new Supervisor(Log.none(), failure -> {}),
                        Log.none());
        Thread.ofVirtual().start(this::refuse);
    }

    @AfterEach
    void close() throws IOException {
        transport.close();
        peer.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /**
     * Each stream reconnects after 20 ms, 40 ms, 80 ms and so on, so the seventh attempt comes
     * after 1.26 s.
     */
    @Test
    void streamsAreRetriedLessAndLessOften() throws Exception {
        long begun = System.nanoTime();
        transport.addPeer(2, List.of(url));
        transport.start();
        assertThat(refused.tryAcquire(14, 60, TimeUnit.SECONDS)).isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - begun))
                .isGreaterThan(Duration.ofSeconds(1));
    }

    /**
     * Each attempt costs the other member a signature and a line in its log, and a leader may send
     * hundreds of messages per second.
     */
    @Test
    void messagesPauseAfterARefusal() {
        PeerContext context = transport.context();
        PeerStatus status = new PeerStatus(context, 2, () -> false);
        Pipeline pipeline = new Pipeline(context, 2, new UrlPicker(List.of(url)), status);
        Message message = Message.of(MessageType.MSG_HEARTBEAT).from(1).to(2).build();
        assertThat(pipeline.send(message)).isTrue();
        Eventually.until("the pipeline to pause", () -> !pipeline.send(message));
        Eventually.until("the next attempt", () -> pipeline.send(message));
    }

    private void refuse() {
        while (!peer.isClosed()) {
            try (var socket = peer.accept()) {
                socket.getOutputStream().write(HANDSHAKE_FAILURE);
                socket.getInputStream().readAllBytes();
            } catch (IOException _) {
                // The client has reset the connection, or the test has ended.
            }
            refused.release();
        }
    }
}
