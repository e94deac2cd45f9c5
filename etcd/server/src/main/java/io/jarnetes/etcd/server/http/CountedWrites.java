package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.budget.Share;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the parts of a response, and counts those that the socket hasn't taken. Services write
 * from any thread, so every write goes through the event loop's queue, which keeps their order.
 */
final class CountedWrites {
    /** A service that streams should pause when this many bytes are waiting. */
    private static final int ENOUGH_BYTES = 256 << 10;

    /** The objects of one waiting write. */
    private static final int OVERHEAD_BYTES = 256;

    private final Channel channel;
    private final Share share;
    private final Runnable onReady;
    private final AtomicLong unwritten = new AtomicLong();

    /**
     * @param onReady runs on the event loop when a pause is over
     */
    CountedWrites(Channel channel, Share share, Runnable onReady) {
        this.channel = channel;
        this.share = share;
        this.onReady = onReady;
    }

    /** A failed write closes the connection. */
    ChannelFuture write(Object part, int length) {
        long bytes = (long) OVERHEAD_BYTES + length;
        unwritten.addAndGet(bytes);
        share.add(bytes);
        ChannelPromise promise = channel.newPromise();
        promise.addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
                .addListener(_ -> written(bytes));
        channel.eventLoop().execute(() -> channel.writeAndFlush(part, promise));
        return promise;
    }

    private void written(long bytes) {
        share.add(-bytes);
        long before = unwritten.getAndAdd(-bytes);
        if (before >= ENOUGH_BYTES && before - bytes < ENOUGH_BYTES) {
            onReady.run();
        }
    }

    boolean isReady() {
        return unwritten.get() < ENOUGH_BYTES;
    }
}
