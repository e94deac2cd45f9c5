package io.jarnetes.etcd.server.probe;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Holds back or delays the bytes of one connection, in order. For its event loop. */
final class Gate extends ChannelDuplexHandler {

    /** An estimate of the objects around a buffer. */
    private static final int PACKET_BYTES = 128;

    /**
     * @param written null for bytes that were read
     */
    private record Packet(
            Object data, @Nullable ChannelPromise written, long sinceNanos, long bytes) {}

    private final Link link;
    private final Queue<Packet> waiting = new ArrayDeque<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable Future<?> timer;

    Gate(Link link) {
        this.link = link;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object data) {
        if (isClear()) {
            ctx.fireChannelRead(data);
        } else {
            hold(ctx, data, null);
        }
    }

    /** Read time-outs take this event for a sign of life. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (link.mode() == Link.Mode.OPEN) {
            ctx.fireChannelReadComplete();
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object data, ChannelPromise written) {
        if (isClear() || !ctx.channel().isOpen()) {
            ctx.write(data, written);
        } else if (link.mode() == Link.Mode.OPEN) {
            hold(ctx, data, written);
        } else {
            // A socket's buffer takes bytes although the cable is cut. Otherwise TLS would wait
            // for its last alert to leave, and warn.
            hold(ctx, data, ctx.newPromise());
            written.trySuccess();
        }
    }

    private boolean isClear() {
        return waiting.isEmpty() && link.mode() == Link.Mode.OPEN && link.delayNanos() == 0;
    }

    private void hold(ChannelHandlerContext ctx, Object data, @Nullable ChannelPromise written) {
        long bytes = PACKET_BYTES + (data instanceof ByteBuf buffer ? buffer.capacity() : 0L);
        waiting.add(new Packet(data, written, now(ctx), bytes));
        if (!link.hold(bytes)) {
            overflow(ctx);
        } else if (timer == null && link.mode() == Link.Mode.OPEN) {
            updateAfter(ctx, link.delayNanos());
        }
    }

    /** A link that is only slow must still carry a large snapshot. */
    private void overflow(ChannelHandlerContext ctx) {
        if (link.mode() == Link.Mode.OPEN) {
            passAllIfOpen(ctx);
        } else {
            ctx.close();
        }
    }

    /** Follows the link's present mode, and passes on what is due. */
    void update() {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        if (link.mode() == Link.Mode.CLOSED) {
            ctx.close();
        }
        while (link.mode() == Link.Mode.OPEN && !waiting.isEmpty()) {
            long left = waiting.element().sinceNanos() + link.delayNanos() - now(ctx);
            if (left > 0) {
                updateAfter(ctx, left);
                return;
            }
            pass(ctx, take());
        }
    }

    private void updateAfter(ChannelHandlerContext ctx, long nanos) {
        if (timer != null) {
            timer.cancel(false);
        }
        Runnable due =
                () -> {
                    timer = null;
                    update();
                };
        timer = ctx.executor().schedule(due, nanos, TimeUnit.NANOSECONDS);
    }

    private Packet take() {
        Packet packet = waiting.remove();
        link.hold(-packet.bytes());
        return packet;
    }

    private static void pass(ChannelHandlerContext ctx, Packet packet) {
        if (packet.written() == null) {
            ctx.fireChannelRead(packet.data()).fireChannelReadComplete();
        } else {
            ctx.writeAndFlush(packet.data(), packet.written());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        // A link that is only slow doesn't lose the response before the end of a connection.
        passAllIfOpen(ctx);
        ctx.fireChannelInactive();
    }

    private void passAllIfOpen(ChannelHandlerContext ctx) {
        while (link.mode() == Link.Mode.OPEN && !waiting.isEmpty()) {
            pass(ctx, take());
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        while (!waiting.isEmpty()) {
            Packet packet = take();
            ReferenceCountUtil.release(packet.data());
            if (packet.written() != null) {
                packet.written().tryFailure(new ClosedChannelException());
            }
        }
    }

    private static long now(ChannelHandlerContext ctx) {
        return ctx.executor().ticker().nanoTime();
    }
}
