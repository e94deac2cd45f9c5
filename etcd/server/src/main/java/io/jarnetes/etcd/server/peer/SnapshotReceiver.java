package io.jarnetes.etcd.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.log.Failures;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.server.peer.protocol.MessageDecoder;
import io.jarnetes.etcd.server.peer.protocol.PeerProtocolException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The body of one {@code POST /raft/snapshot}: the length of a MsgSnap, the MsgSnap itself, then
 * the database. Reading pauses while a piece is being written, so that a slow disk doesn't fill the
 * memory.
 */
final class SnapshotReceiver {
    /** Upstream's limit of the message, which holds the membership only (64 MiB). */
    private static final int MAX_MESSAGE_BYTES = 64 * 1024 * 1024;

    private static final String TEXT = "text/plain; charset=utf-8";

    private final PeerTransport transport;
    private final PeerContext context;
    private final SnapshotSink.Factory sinks;
    private final ChannelHandlerContext ctx;
    private final Consumer<PeerEndpoint.Response> answer;
    private final MessageDecoder decoder = new MessageDecoder(MAX_MESSAGE_BYTES);
    private final ArrivingBody arriving;
    private final ByteBuf head;
    private final long begin = System.nanoTime();
    private @Nullable Message message;
    private boolean finished;
    private int writing;
    private CompletableFuture<Void> tail = CompletableFuture.completedFuture(null);

    // Used on the blocking executor only, one task at a time.
    private @Nullable SnapshotSink sink;
    private boolean aborted;

    SnapshotReceiver(
            PeerTransport transport,
            SnapshotSink.Factory sinks,
            ArrivingBody arriving,
            ChannelHandlerContext ctx,
            Consumer<PeerEndpoint.Response> answer) {
        this.transport = transport;
        this.context = transport.context();
        this.sinks = sinks;
        this.ctx = ctx;
        this.answer = answer;
        this.arriving = arriving;
        this.head = arriving.bytes();
    }

    /** The next piece of the body. */
    void bytes(ByteBuf bytes, boolean last) {
        if (finished) {
            return;
        }
        Message begun = message;
        ByteBuf database = bytes;
        if (begun == null) {
            PeerEndpoint.Response refusal = arriving.add(bytes);
            if (refusal != null) {
                fail(refusal.status(), new String(refusal.body(), UTF_8).strip());
                return;
            }
            begun = readHead();
            database = head;
        }
        if (begun == null) {
            if (last && !finished) {
                fail(400, "failed to decode raft message (unexpected EOF)");
            }
            return;
        }
        byte[] piece = new byte[database.readableBytes()];
        database.readBytes(piece);
        write(begun, piece, last);
    }

    private @Nullable Message readHead() {
        try {
            // Decode a single message here; the bytes after it are the database.
            if (head.readableBytes() < Long.BYTES) {
                return null;
            }
            long size =
                    MessageDecoder.checkedSize(head.getLong(head.readerIndex()), MAX_MESSAGE_BYTES);
            if (head.readableBytes() < Long.BYTES + size) {
                return null;
            }
            decoder.decode(head.readSlice(Long.BYTES + (int) size), decoded -> message = decoded);
        } catch (PeerProtocolException e) {
            fail(400, "failed to decode raft message (" + e.getMessage() + ")");
            return null;
        }
        Message decoded = message;
        if (decoded != null && decoded.type() != MessageType.MSG_SNAP) {
            fail(400, "wrong raft message type");
            return null;
        }
        if (decoded != null) {
            log("receiving database snapshot", decoded);
        }
        return decoded;
    }

    private void write(Message snap, byte[] piece, boolean last) {
        writing++;
        ctx.channel().config().setAutoRead(false);
        onBlocking(() -> {
            if (aborted) {
                return;
            }
            try {
                SnapshotSink open = sink;
                if (open == null) {
                    open = sinks.open(snap.snapshot().metadata().index());
                    sink = open;
                }
                open.write(ByteBuffer.wrap(piece));
                if (last) {
                    open.commit();
                    sink = null;
                }
                ctx.executor().execute(() -> written(snap, last));
            } catch (RuntimeException | Error e) {
                abort();
                ctx.executor()
                        .execute(() ->
                                fail(500, "failed to save KV snapshot (" + Failures.text(e) + ")"));
                context.supervisor().check(e);
            }
        });
    }

    /**
     * Runs tasks one after the other. Several pieces may arrive before the first is written, if
     * they were decoded together.
     */
    private void onBlocking(Runnable task) {
        try {
            tail = tail.thenRunAsync(task, context.loops().blocking());
        } catch (RejectedExecutionException e) {
            ctx.close();
        }
    }

    private void abort() {
        aborted = true;
        SnapshotSink open = sink;
        sink = null;
        if (open != null) {
            open.abort();
        }
    }

    private void written(Message snap, boolean last) {
        if (finished) {
            return;
        }
        writing--;
        ctx.channel().config().setAutoRead(writing == 0);
        if (!last) {
            return;
        }
        log("received and saved database snapshot", snap);
        try {
            context.raft().process(snap);
        } catch (MemberRemovedException e) {
            fail(403, String.valueOf(e.getMessage()));
            return;
        } catch (RuntimeException e) {
            fail(500, "failed to process raft message (" + Failures.text(e) + ")");
            return;
        }
        finish(snap.from(), true);
        answer.accept(PeerEndpoint.Response.of(204, "", new byte[0]));
    }

    private void fail(int status, String text) {
        if (finished) {
            return;
        }
        ctx.channel().config().setAutoRead(true);
        Message snap = message;
        finish(snap == null ? 0 : snap.from(), false);
        // The rest of the body isn't read, so the connection must close after this response.
        answer.accept(
                new PeerEndpoint.Response(
                        status,
                        TEXT,
                        Map.of("Connection", "close"),
                        (text + "\n").getBytes(UTF_8)));
        ctx.close();
    }

    private void finish(long from, boolean stored) {
        finished = true;
        arriving.release();
        double seconds = (System.nanoTime() - begin) / 1e9;
        context.metrics().snapshotReceived(transport.metricsId(from), stored, seconds);
    }

    /** The connection ended before the body did. */
    void connectionLost() {
        if (!finished) {
            Message snap = message;
            finish(snap == null ? 0 : snap.from(), false);
            onBlocking(this::abort);
        }
    }

    private void log(String text, Message snap) {
        context.log()
                .info(
                        text,
                        "local-member-id",
                        context.local(),
                        "remote-snapshot-sender-id",
                        Ids.hex(snap.from()),
                        "incoming-snapshot-index",
                        snap.snapshot().metadata().index());
    }
}
