package io.jarnetes.etcd.server.peer;

import io.jarnetes.base.Rhythm;
import io.jarnetes.etcd.raft.log.Entries;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.server.net.PeerDialer;
import io.jarnetes.etcd.server.peer.protocol.StreamEncoder;
import io.jarnetes.etcd.server.peer.protocol.StreamType;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultHttpContent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of one stream, which is the body of a response to the peer that connected.
 * Messages are encoded on the connection's event loop. The queue is bounded; further messages are
 * dropped.
 */
final class StreamWriter {
    /** Upstream's limit of messages that wait for one stream. */
    private static final int MAX_QUEUED = 4096;

    private static final long MAX_QUEUED_BYTES = 64L * 1024 * 1024;

    private static final int BUFFER_BYTES = 8 * 1024;
    private static final int HEARTBEAT_MILLIS = PeerDialer.READ_TIMEOUT_MILLIS / 3;

    private final PeerContext context;
    private final long peer;
    private final StreamType type;
    private final PeerStatus status;
    private volatile @Nullable Connection connection;
    private volatile boolean stopped;

    StreamWriter(PeerContext context, long peer, StreamType type, PeerStatus status) {
        this.context = context;
        this.peer = peer;
        this.type = type;
        this.status = status;
    }

    /** Uses a new connection whose response has begun, and closes the previous one. */
    void attach(Channel channel) {
        Connection fresh = new Connection(channel);
        Connection old;
        synchronized (this) {
            if (stopped) {
                channel.close();
                return;
            }
            old = connection;
            connection = fresh;
        }
        if (old != null) {
            old.channel.close();
            log("closed TCP streaming connection with remote peer");
        }
        fresh.begin();
        status.activate();
        log("established TCP streaming connection with remote peer");
    }

    boolean isAttached() {
        return connection != null;
    }

    /** Sends messages in order; returns false if nothing can be sent now. */
    boolean send(List<Message> messages) {
        Connection open = connection;
        return open != null && open.send(messages);
    }

    void stop() {
        Connection open;
        synchronized (this) {
            stopped = true;
            open = connection;
            connection = null;
        }
        if (open != null) {
            // Close only after the queued messages, so that a removed member still learns of its
            // removal.
            open.closeAfterQueued();
        }
    }

    private synchronized boolean detach(Connection closed) {
        if (connection != closed) {
            return false;
        }
        connection = null;
        // Under the lock, so that this can't follow the next connection's activation.
        status.deactivate("write", type.toString(), "the connection was closed");
        return true;
    }

    private void log(String message) {
        context.log()
                .info(
                        message,
                        "stream-writer-type",
                        type.toString(),
                        "local-member-id",
                        context.local(),
                        "remote-peer-id",
                        Ids.hex(peer));
    }

    private final class Connection {
        private final Channel channel;
        private final StreamEncoder encoder = type.encoder();
        private final AtomicInteger queued = new AtomicInteger();
        private final AtomicLong queuedBytes = new AtomicLong();
        private @Nullable ScheduledFuture<?> heartbeats;

        Connection(Channel channel) {
            this.channel = channel;
        }

        void begin() {
            heartbeats =
                    Rhythm.schedule(
                            channel.eventLoop(),
                            Duration.ofMillis(HEARTBEAT_MILLIS),
                            context.supervisor().periodic("heartbeat", this::heartbeat));
            channel.closeFuture().addListener(f -> closed());
        }

        boolean send(List<Message> messages) {
            if (queued.get() >= MAX_QUEUED || queuedBytes.get() >= MAX_QUEUED_BYTES) {
                return false;
            }
            long bytes = 0;
            for (Message m : messages) {
                bytes += Entries.payloadBytes(m.entries());
            }
            long size = bytes;
            queued.addAndGet(messages.size());
            queuedBytes.addAndGet(size);
            try {
                channel.eventLoop().execute(() -> writeOrClose(messages, size));
            } catch (RejectedExecutionException e) {
                return false;
            }
            return true;
        }

        /**
         * Writes the messages, or closes the connection if that fails: they would otherwise count
         * as queued for ever. The peer will reconnect.
         */
        private void writeOrClose(List<Message> messages, long size) {
            try {
                write(messages, size);
            } catch (RuntimeException | Error e) {
                context.log().warn("failed to write to a stream", "error", e);
                channel.close();
                context.supervisor().check(e);
            }
        }

        private void write(List<Message> messages, long size) {
            ByteBuf buffer = channel.alloc().buffer(BUFFER_BYTES);
            for (Message m : messages) {
                long start = System.nanoTime();
                int before = buffer.readableBytes();
                encoder.encode(m, buffer);
                if (m.type() == MessageType.MSG_APP) {
                    int bytes = buffer.readableBytes() - before;
                    context.metrics().appendSent(peer, bytes, System.nanoTime() - start);
                }
            }
            context.metrics().sentBytes(peer, buffer.readableBytes());
            channel.writeAndFlush(new DefaultHttpContent(buffer))
                    .addListener((ChannelFuture done) -> {
                        queued.addAndGet(-messages.size());
                        queuedBytes.addAndGet(-size);
                        if (!done.isSuccess()) {
                            context.metrics().sentFailure(peer);
                            context.raft().reportUnreachable(peer);
                            channel.close();
                        }
                    });
        }

        private void heartbeat() {
            ByteBuf buffer = channel.alloc().buffer(BUFFER_BYTES);
            encoder.encodeHeartbeat(buffer);
            context.metrics().sentBytes(peer, buffer.readableBytes());
            channel.writeAndFlush(new DefaultHttpContent(buffer));
        }

        void closeAfterQueued() {
            try {
                channel.eventLoop().execute(() -> channel.close());
            } catch (RejectedExecutionException e) {
                channel.close();
            }
        }

        private void closed() {
            ScheduledFuture<?> timer = heartbeats;
            if (timer != null) {
                timer.cancel(false);
            }
            if (detach(this)) {
                log("lost TCP streaming connection with remote peer");
                context.raft().reportUnreachable(peer);
            }
        }
    }
}
