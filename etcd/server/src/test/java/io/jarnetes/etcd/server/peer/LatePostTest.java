package io.jarnetes.etcd.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.server.net.PeerLoops;
import io.jarnetes.etcd.server.peer.protocol.PeerConfig;
import io.jarnetes.etcd.server.peer.protocol.StreamType;
import io.jarnetes.tests.support.Eventually;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A POST to a peer's old address can fail after the peer has reconnected. */
class LatePostTest {
    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final DeafRaft raft = new DeafRaft();
    private final PeerTransport transport =
            new PeerTransport(
                    new PeerConfig(1, 7, "3.6.14", List.of(), () -> null),
                    raft,
                    new PeerLoops(group, Runnable::run),
                    PeerMetrics.NONE,
                    new Supervisor(Log.none(), failure -> {}),
                    Log.none());

    @AfterEach
    void close() {
        transport.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** With only the append stream open, heartbeats still go by POST, so a failure counts. */
    @ParameterizedTest
    @CsvSource({"MESSAGE, 1", "MSG_APP_V2, 0"})
    void aPeerWithAMessageStreamStaysActive(StreamType opened, int active) throws IOException {
        try (ServerSocket old = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            transport.addPeer(2, List.of(URI.create("http://127.0.0.1:" + old.getLocalPort())));
            transport.send(List.of(Message.of(MessageType.MSG_HEARTBEAT).from(1).to(2).build()));
            transport.attach(2, opened, new EmbeddedChannel());
            old.accept().close();

            Eventually.until("the post to fail", raft::sawUnreachablePeer);
            assertThat(transport.activePeers()).isEqualTo(active);
        }
    }
}
