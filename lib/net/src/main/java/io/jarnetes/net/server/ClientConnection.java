package io.jarnetes.net.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** One connection's share of a {@link ConnectionBudget}, and its time limit between requests. */
public final class ClientConnection {
    /** An estimate for the channel, its codecs and the state of TLS. */
    private static final int OWN_BYTES = 32 * 1024;

    /** Time is counted in ticks, so that a pause of the whole process closes nothing. */
    private static final int TICK_SECONDS = 8;

    private static final int FIRST_REQUEST_SECONDS = 32;

    /** At least 90 s, after which Go's clients close idle connections themselves. */
    private static final int IDLE_SECONDS = 90 + TICK_SECONDS;

    /** So low that later charges leave the sum negative. */
    private static final long SETTLED = Long.MIN_VALUE / 2;

    private final Channel channel;
    private final ConnectionBudget budget;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger serving = new AtomicInteger();
    private final AtomicInteger secondsLeft = new AtomicInteger(FIRST_REQUEST_SECONDS);
    private volatile boolean authenticated;

    /** Must be called on the channel's event loop. */
    public ClientConnection(Channel channel, ConnectionBudget budget) {
        this.channel = channel;
        this.budget = budget;
        budget.add(this);
        Future<?> timer =
                channel.eventLoop()
                        .scheduleWithFixedDelay(
                                this::tick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture()
                .addListener(_ -> {
                    timer.cancel(false);
                    budget.remove(this);
                });
        charge(OWN_BYTES);
    }

    /**
     * Counts memory, which may close this connection or others.
     *
     * @param more negative for memory that is free again; positive only on the event loop
     */
    public void charge(long more) {
        if (more != 0 && bytes.addAndGet(more) >= 0) {
            budget.charge(more);
        }
    }

    /** Whether it is closed or about to be, so that nothing more may be kept for it. */
    public boolean dropped() {
        return bytes.get() < 0;
    }

    public void markAuthenticated() {
        authenticated = true;
    }

    public boolean authenticated() {
        return authenticated;
    }

    /** The connection isn't idle until {@link #handlerEnded}. */
    public void handlerStarted() {
        serving.incrementAndGet();
    }

    public void handlerEnded() {
        secondsLeft.set(IDLE_SECONDS);
        serving.decrementAndGet();
    }

    /**
     * Closes the socket at once; TLS and HTTP/2 would wait for the client to read their goodbye.
     */
    public void cut() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        (first == null ? channel : first).close();
    }

    long bytes() {
        return bytes.get();
    }

    /** Ends the counting, and returns the sum. */
    long settle() {
        return bytes.getAndSet(SETTLED);
    }

    private void tick() {
        if (serving.get() == 0 && secondsLeft.addAndGet(-TICK_SECONDS) <= 0) {
            channel.close();
        }
    }
}
