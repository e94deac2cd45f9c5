package io.jarnetes.net.client;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time of one call. When it is over, the call's socket is closed, which wakes the thread that
 * reads or writes there.
 */
final class TimeLimit implements AutoCloseable {

    private final long endNanos;
    private final @Nullable Thread watcher;

    private volatile @Nullable Closeable socket;
    private volatile boolean cancelled;
    private boolean cancellable = true;

    /** Starts the clock; zero means no limit. */
    TimeLimit(Duration time) {
        endNanos = System.nanoTime() + time.toNanos();
        watcher =
                time.isZero()
                        ? null
                        : Thread.ofVirtual().name("remote-limit").start(() -> watch(time));
    }

    /** The time until a deadline. It is never zero, which would mean no limit. */
    static Duration until(long endNanos) {
        return Duration.ofNanos(Math.max(1, endNanos - System.nanoTime()));
    }

    private void watch(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            // The call has ended.
            return;
        }

        cut(socket);
    }

    private static void cut(@Nullable Closeable open) {
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // The socket was broken already.
                return;
            }
        }
    }

    /** Sets the socket that is closed when the time is over. */
    void guard(Closeable current) throws SocketTimeoutException {
        socket = current;
        if (over()) {
            cut(current);
            throw new SocketTimeoutException("the time limit is over");
        }
    }

    /** Ends the time now; may be called from any thread. */
    synchronized void cancel() {
        if (cancellable) {
            cancelled = true;
            cut(socket);
        }
    }

    synchronized void ignoreCancel() {
        cancellable = false;
    }

    boolean over() {
        return cancelled || (watcher != null && endNanos - System.nanoTime() <= 0);
    }

    /** The time left; {@code otherwise} if there is no limit. */
    Duration left(Duration otherwise) {
        return watcher == null ? otherwise : Duration.ofNanos(endNanos - System.nanoTime());
    }

    @Override
    public void close() {
        // The connection may serve another call now.
        ignoreCancel();
        if (watcher != null) {
            watcher.interrupt();
        }
    }
}
