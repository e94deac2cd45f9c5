package io.jarnetes.kubeclient;

import io.jarnetes.base.Activity;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.QueueMetrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A queue of items to process, with the rules of client-go's. An item that is added again while it
 * waits stays in the queue once; one that is added while it is being processed comes back after
 * {@link #done}. Failed items come back after a delay of 5 ms, which doubles each time, up to 1000
 * s.
 *
 * @param <K> names what to process; equal items are the same item
 */
public final class WorkQueue<K> {

    private static final long FIRST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LAST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1000);

    /** Objects may ask for any delay, but differences of nanoseconds overflow after 292 years. */
    private static final Duration LONGEST_DELAY = Duration.ofDays(100 * 365);

    private record Delayed<K>(K item, long atNanos) {}

    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<K> queue = new ArrayDeque<>();

    /**
     * Items that need processing: those in the queue, and those that must come back after {@link
     * #done}. The value is the time since which an item needs it.
     */
    private final Map<K, Long> dirty = new HashMap<>();

    private final Set<K> processing = new HashSet<>();
    private final PriorityQueue<Delayed<K>> later =
            new PriorityQueue<>((a, b) -> Long.signum(a.atNanos() - b.atNanos()));
    private final Map<K, Long> waitingUntil = new HashMap<>();
    private final Map<K, Integer> failures = new HashMap<>();
    private @Nullable QueueMetrics metrics;
    private long taken;
    private boolean closed;

    /**
     * @param nanoTime a clock like {@link System#nanoTime}; call {@link #clockMoved} after it has
     *     leapt
     */
    public WorkQueue(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Reports this queue in the program's metrics; to be called before its first use. */
    void measure(Metrics all, String name) {
        metrics = new QueueMetrics(all, name);
        metrics.depthFrom(this::depth);
    }

    private int depth() {
        lock.lock();
        try {
            promote();
            return dirty.size();
        } finally {
            lock.unlock();
        }
    }

    public void add(K item) {
        lock.lock();
        try {
            addNow(item);
        } finally {
            lock.unlock();
        }
    }

    private void addNow(K item) {
        addAt(item, nanoTime.getAsLong());
    }

    private void addAt(K item, long nanos) {
        if (closed || dirty.putIfAbsent(item, nanos) != null) {
            return;
        }
        if (metrics != null) {
            metrics.added();
        }
        if (!processing.contains(item)) {
            queue.addLast(item);
            changed.signal();
        }
    }

    /** Adds an item after a delay. If it is waiting already, the earlier time counts. */
    public void addAfter(K item, Duration delay) {
        lock.lock();
        try {
            if (delay.isNegative() || delay.isZero()) {
                addNow(item);
                return;
            }
            Duration bounded = delay.compareTo(LONGEST_DELAY) > 0 ? LONGEST_DELAY : delay;
            long at = nanoTime.getAsLong() + bounded.toNanos();
            Long waiting = waitingUntil.get(item);
            if (closed || waiting != null && waiting - at <= 0) {
                return;
            }
            waitingUntil.put(item, at);
            later.add(new Delayed<>(item, at));
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Adds an item after a delay that grows with every call until {@link #forget}. */
    public void addRateLimited(K item) {
        addAfter(item, nextDelay(item));
    }

    /** Releases the items that have become due because the clock was moved. */
    public void clockMoved() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private Duration nextDelay(K item) {
        lock.lock();
        try {
            int times = failures.merge(item, 1, Integer::sum) - 1;
            long nanos =
                    times >= 30
                            ? LAST_DELAY_NANOS
                            : Math.min(FIRST_DELAY_NANOS << times, LAST_DELAY_NANOS);
            return Duration.ofNanos(nanos);
        } finally {
            lock.unlock();
        }
    }

    /** How often the item was added by {@link #addRateLimited} since {@link #forget}. */
    public int failures(K item) {
        lock.lock();
        try {
            return failures.getOrDefault(item, 0);
        } finally {
            lock.unlock();
        }
    }

    public void forget(K item) {
        lock.lock();
        try {
            failures.remove(item);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for an item. Call {@link #done} when it has been processed.
     *
     * @return null when the queue is closed
     */
    public @Nullable K take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                long wait = promote();
                K item = queue.pollFirst();
                if (item != null) {
                    Long since = dirty.remove(item);
                    if (metrics != null && since != null) {
                        metrics.taken(nanoTime.getAsLong() - since);
                    }
                    processing.add(item);
                    taken++;
                    return item;
                }
                if (closed) {
                    return null;
                }
                if (wait == Long.MAX_VALUE) {
                    changed.await();
                } else {
                    long unused = changed.awaitNanos(wait);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Moves the delayed items that are due into the queue; returns the nanoseconds until the next
     * one is.
     */
    private long promote() {
        long now = nanoTime.getAsLong();
        while (true) {
            Delayed<K> next = later.peek();
            if (next == null) {
                return Long.MAX_VALUE;
            }
            if (next.atNanos() - now > 0) {
                return next.atNanos() - now;
            }
            later.poll();
            // An entry that an earlier time has replaced doesn't count.
            if (waitingUntil.remove(next.item(), next.atNanos())) {
                addAt(next.item(), next.atNanos());
            }
        }
    }

    public void done(K item) {
        lock.lock();
        try {
            processing.remove(item);
            if (dirty.containsKey(item)) {
                queue.addLast(item);
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether no item is ready, being processed, or waiting for another try. Items that were put
     * off by {@link #addAfter} don't count.
     */
    public boolean idle() {
        lock.lock();
        try {
            return closed || (dirty.isEmpty() && processing.isEmpty() && failures.isEmpty());
        } finally {
            lock.unlock();
        }
    }

    /** See {@link Activity#state}. */
    Activity.State state(String name) {
        lock.lock();
        try {
            promote();
            return new Activity.State(name, !dirty.isEmpty() || !processing.isEmpty(), taken);
        } finally {
            lock.unlock();
        }
    }

    /** Adds the items that wait for another try, without their delay. */
    void retryNow() {
        lock.lock();
        try {
            failures.keySet().forEach(this::addNow);
        } finally {
            lock.unlock();
        }
    }

    /** The number of items that are ready to be taken. */
    public int size() {
        lock.lock();
        try {
            return queue.size();
        } finally {
            lock.unlock();
        }
    }

    /** Accepts no more items; {@link #take} returns null from now on. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
