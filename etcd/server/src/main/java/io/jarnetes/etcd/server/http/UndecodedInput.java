package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory of headers and WebSocket frames that haven't arrived completely, which Netty's
 * decoders don't show, and limits how long they may take.
 */
final class UndecodedInput extends ChannelInboundHandlerAdapter {
    /** Upstream's limit for a request's headers. */
    private static final long TIMEOUT_MINUTES = 5;

    /** The objects of one decoded header. */
    private static final int LINE_BYTES = 128;

    private final Share share;
    private final BufferSize size;
    private long pendingBytes;
    private long largestHeadBytes;
    private boolean decoded;
    private @Nullable Future<?> timer;

    UndecodedInput(Share share) {
        this.share = share;
        this.size = new BufferSize(share);
    }

    long pendingBytes() {
        return pendingBytes;
    }

    /** A decoder has passed something on. */
    void decoded() {
        decoded = true;
        stopTimer();
    }

    /** The decoder keeps a buffer for the longest line that it has seen. */
    void decodedHead(long bytes) {
        largestHeadBytes = Math.max(largestHeadBytes, bytes);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        int length = bytes.readableBytes();
        long lineBytes = LINE_BYTES * lines(bytes);
        // Headers can take 30 times their size once they are decoded, so they are counted first.
        size.set(Math.max(pendingBytes + lineBytes, largestHeadBytes));
        if (share.isClosed()) {
            bytes.release();
            return;
        }
        decoded = false;
        ctx.fireChannelRead(message);
        // Even if something was decoded, the lines may belong to the next request.
        pendingBytes = lineBytes + (decoded ? length : pendingBytes + 2L * length);
        size.set(Math.max(pendingBytes, largestHeadBytes));
        if (!decoded && timer == null && ctx.channel().config().isAutoRead()) {
            timer = ctx.executor().schedule(() -> ctx.close(), TIMEOUT_MINUTES, TimeUnit.MINUTES);
        }
    }

    private static long lines(ByteBuf bytes) {
        long lines = 0;
        int at = bytes.indexOf(bytes.readerIndex(), bytes.writerIndex(), (byte) '\n');
        for (; at >= 0; at = bytes.indexOf(at + 1, bytes.writerIndex(), (byte) '\n')) {
            lines++;
        }
        return lines;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        stopTimer();
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
