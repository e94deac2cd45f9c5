package io.jarnetes.etcd.server.net;

import io.jarnetes.etcd.raft.message.Message;
import io.netty.channel.Channel;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The streams between members whose two ends are both in this process. Their writers hand raft's
 * messages directly to their readers. Sending them over TLS instead takes about a third of an idle
 * control plane's CPU time.
 *
 * <p>The connections are still made and authenticated, so a member that is refused or stopped is
 * noticed as always. They need no heartbeats: one end can't vanish without closing. An end is
 * recognised by the addresses of its socket, so a stream through a proxy is an ordinary one.
 */
public final class LocalStreams {

    /** Takes the messages of one stream, on the thread that sends them. */
    public interface Reader {
        /**
         * @param bytes the size that the message would have on the wire, for metrics
         */
        void read(Message message, int bytes);

        /** The writer has found this reader, so the connection will be silent from now on. */
        void found();
    }

    private record Ends(SocketAddress reader, SocketAddress writer) {}

    private final Map<Ends, Reader> readers = new ConcurrentHashMap<>();

    /** Registers a connection's reader until the connection closes. */
    public void offer(Channel channel, Reader reader) {
        Ends ends = new Ends(channel.localAddress(), channel.remoteAddress());
        readers.put(ends, reader);
        channel.closeFuture().addListener(closed -> readers.remove(ends, reader));
    }

    /** Connects a writer to its reader. Returns null if the reader is in another process. */
    public @Nullable Reader take(Channel channel) {
        Reader reader = readers.get(new Ends(channel.remoteAddress(), channel.localAddress()));
        if (reader != null) {
            reader.found();
        }
        return reader;
    }
}
