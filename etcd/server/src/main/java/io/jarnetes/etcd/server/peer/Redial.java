package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.server.net.PeerDialer;
import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a stream is dialled again.
 *
 * <p>A connection that is accepted and then dropped has usually reached a proxy whose member is
 * down. Some proxies stop working after a few of those, and a JVM needs a second or two until it
 * listens. So the next attempt waits long. That doesn't delay a member that starts, because its own
 * call ends the wait.
 */
final class Redial {
    private static final long FIRST_MILLIS = 20;
    private static final long LAST_MILLIS = 1000;

    private final EventLoop timers;
    private final Runnable dial;
    private long nextMillis = FIRST_MILLIS;
    private @Nullable Future<?> longWait;

    /** Whether the peer has called during the present attempt. */
    private boolean called;

    Redial(EventLoop timers, Runnable dial) {
        this.timers = timers;
        this.dial = dial;
    }

    synchronized void succeeded() {
        nextMillis = FIRST_MILLIS;
    }

    /** Dials after a pause that doubles with each failure. */
    synchronized void soon() {
        schedule(nextMillis);
        nextMillis = Math.min(2 * nextMillis, LAST_MILLIS);
    }

    /**
     * Follows an attempt that got no response.
     *
     * @param reason from {@link PeerErrors}
     */
    synchronized void unanswered(String reason) {
        boolean dropped = reason.equals("EOF") || reason.contains(" reset");
        if (dropped && !called) {
            longWait = schedule(PeerDialer.READ_TIMEOUT_MILLIS);
        } else {
            soon();
        }
    }

    synchronized void peerCalled() {
        called = true;
        Future<?> waiting = longWait;
        longWait = null;
        if (waiting != null && waiting.cancel(false)) {
            schedule(0);
        }
    }

    private @Nullable Future<?> schedule(long millis) {
        called = false;
        try {
            return timers.schedule(dial, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            return null; // The event loops are closed, so the member has stopped.
        }
    }
}
