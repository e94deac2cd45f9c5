package io.jarnetes.etcd.server.net;

import io.netty.channel.EventLoopGroup;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The threads that connections between members use. The caller owns them and closes them.
 *
 * @param group event loops, which may be shared
 * @param blocking threads that may block, for resolving names and for databases
 * @param local null if all messages go over the connections
 */
public record PeerLoops(EventLoopGroup group, Executor blocking, @Nullable LocalStreams local) {

    /** For a member that sends all messages over its connections. */
    public PeerLoops(EventLoopGroup group, Executor blocking) {
        this(group, blocking, null);
    }
}
