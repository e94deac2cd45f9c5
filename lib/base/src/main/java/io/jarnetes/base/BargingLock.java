package io.jarnetes.base;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A lock for short sections that both platform threads and virtual threads enter.
 *
 * <p>Monitors and ordinary locks wake only their first waiter. If that is a virtual thread which
 * gets no carrier, everybody behind it waits too, although the lock is free. Here a platform thread
 * doesn't queue but tries again and again, so it only waits for a holder.
 */
public final class BargingLock {

    private static final long FIRST_PAUSE_NANOS = 20_000;
    private static final long LONGEST_PAUSE_NANOS = 2_000_000;

    private final ReentrantLock lock = new ReentrantLock();

    /** Takes the lock, which is reentrant. */
    public void lock() {
        if (Thread.currentThread().isVirtual()) {
            lock.lock();
            return;
        }
        long pause = FIRST_PAUSE_NANOS;
        while (!lock.tryLock()) {
            LockSupport.parkNanos(this, pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
        }
    }

    public void unlock() {
        lock.unlock();
    }

    /** Runs a section under the lock. */
    public void run(Runnable section) {
        lock();
        try {
            section.run();
        } finally {
            unlock();
        }
    }

    /** Runs a section under the lock, and returns its result. */
    public <T extends @Nullable Object> T get(Supplier<T> section) {
        lock();
        try {
            return section.get();
        } finally {
            unlock();
        }
    }
}
