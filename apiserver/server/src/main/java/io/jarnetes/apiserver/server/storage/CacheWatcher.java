package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.metrics.QueueMetrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One watch on a {@link Cacher}: first the initial events, which are read from a snapshot, then new
 * ones as they come. A watcher whose reader lets {@link #CAPACITY} events, or too many bytes, pile
 * up is ended, so that memory is bounded; its client lists or watches again.
 *
 * <p>Threads: the feed's thread adds events, and one reader takes them.
 */
final class CacheWatcher implements ObjectWatch {

    static final int CAPACITY = 2_000;
    private static final int BURST = 256;
    private static final long BOOKMARK_NANOS = TimeUnit.SECONDS.toNanos(55);

    private final Selection selection;
    private final boolean bookmarks;
    private final LongSupplier freshness;
    private final Consumer<CacheWatcher> onClose;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final ArrayDeque<WatchEvent> queue = new ArrayDeque<>();
    private final long after;
    private final long maxBytes;
    private @Nullable WaitingChanges measured;
    private long queuedBytes;
    private Iterator<WatchEvent> initial;
    private WatchEvent.@Nullable Bookmark initialEnd;
    private long nextBookmarkNanos;
    private long lastRevision;

    /** The revision of the last change or bookmark that was queued. */
    private long queued;

    private boolean ended;
    private @Nullable Future<?> alarm;
    private long alarmNanos;

    /**
     * @param initial the events with which the watch starts
     * @param initialEnd the bookmark after them; null for none
     * @param after only events after this revision are delivered
     * @param maxBytes of the events that wait for the reader
     * @param freshness the revision up to which all events have been offered
     */
    CacheWatcher(
            Selection selection,
            boolean bookmarks,
            Iterator<WatchEvent> initial,
            WatchEvent.@Nullable Bookmark initialEnd,
            long after,
            long maxBytes,
            LongSupplier freshness,
            Consumer<CacheWatcher> onClose) {
        this.selection = selection;
        this.bookmarks = bookmarks;
        this.initial = initial;
        this.initialEnd = initialEnd;
        this.after = after;
        this.maxBytes = maxBytes;
        this.lastRevision = after;
        this.freshness = freshness;
        this.onClose = onClose;
        this.nextBookmarkNanos = System.nanoTime() + BOOKMARK_NANOS;
    }

    Selection selection() {
        return selection;
    }

    @Override
    public void measure(QueueMetrics metrics) {
        lock.lock();
        try {
            WaitingChanges changes = new WaitingChanges(metrics);
            queue.stream()
                    .filter(WatchEvent.Change.class::isInstance)
                    .forEach(_ -> changes.added());
            measured = changes;
        } finally {
            lock.unlock();
        }
    }

    /** Adds a change if the watch wants it. */
    void offer(CacheEvent event) {
        if (event.revision() <= after) {
            return;
        }
        WatchEvent.Change change = event.seenBy(selection);
        if (change != null) {
            add(change);
        }
    }

    private void add(WatchEvent.Change event) {
        boolean full;
        lock.lock();
        try {
            if (ended) {
                return;
            }
            queuedBytes += event.bytes();
            full = queue.size() >= CAPACITY || (queuedBytes > maxBytes && !queue.isEmpty());
            if (full) {
                overflow(event.object().revision());
            } else {
                queue.add(event);
                if (measured != null) {
                    measured.added();
                }
                queued = event.object().revision();
            }
            if (full || queue.size() == 1) {
                arrived.signal();
            }
        } finally {
            lock.unlock();
        }
        if (full) {
            onClose.accept(this);
        }
    }

    /** Queues a bookmark, unless the reader gets to this revision anyway. */
    void announce(long revision) {
        lock.lock();
        try {
            if (bookmarks && !ended && queued < revision && queue.size() < CAPACITY) {
                queued = Math.max(revision, after);
                queue.add(new WatchEvent.Bookmark(queued, false));
                arrived.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the watch before an event. Its client usually resumes after the last one that it got. It
     * must list again if the history has no room for those events either, or if the last one shares
     * its revision with the lost one.
     */
    private void overflow(long lost) {
        if (queuedBytes > maxBytes
                || (queue.peekLast() instanceof WatchEvent.Change last
                        && last.object().revision() == lost)) {
            queue.clear();
            fail(new TooOldException("the client has read its events too slowly"));
        }
        ended = true;
    }

    /** Ends the watch after the events that wait for the reader. */
    void end() {
        lock.lock();
        try {
            ended = true;
            arrived.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the watch with an error for the reader. */
    void fail(StorageException cause) {
        lock.lock();
        try {
            if (!ended) {
                queue.add(new WatchEvent.Failure(cause));
                ended = true;
                arrived.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<WatchEvent> next(Duration timeout) throws InterruptedException {
        List<WatchEvent> burst = takeInitial();
        if (!burst.isEmpty()) {
            return burst;
        }
        long left = timeout.toNanos();
        long end = System.nanoTime() + left;
        lock.lock();
        try {
            while (queue.isEmpty() && !ended && left > 0) {
                long untilBookmark = nextBookmarkNanos - System.nanoTime();
                if (bookmarks && untilBookmark <= 0) {
                    break;
                }
                awaitAtMost(bookmarks ? Math.min(left, untilBookmark) : left);
                left = end - System.nanoTime();
            }
            while (!queue.isEmpty() && burst.size() < BURST) {
                WatchEvent event = queue.remove();
                if (event instanceof WatchEvent.Change change) {
                    queuedBytes -= change.bytes();
                    if (measured != null) {
                        measured.taken();
                    }
                }
                burst.add(event);
            }
        } finally {
            lock.unlock();
        }
        if (burst.isEmpty() && bookmarks) {
            addBookmark(burst, System.nanoTime() >= nextBookmarkNanos);
        }
        noteRevision(burst);
        return burst;
    }

    /**
     * Waits under the lock. A timed wait would set a timer for every event of every watcher. So
     * this uses the timer of an earlier wait again if it fires early enough.
     */
    private void awaitAtMost(long nanos) throws InterruptedException {
        long due = System.nanoTime() + nanos;
        if (alarm == null || due - alarmNanos < 0) {
            cancelAlarm();
            alarmNanos = due;
            CompletableFuture<Long> timer = new CompletableFuture<>();
            var _ = timer.thenAccept(this::ring);
            alarm = timer.completeOnTimeout(due, nanos, TimeUnit.NANOSECONDS);
        }
        arrived.await();
    }

    /** A pending timer would keep all caches of a stopped server in memory, beside the new ones. */
    private void cancelAlarm() {
        if (alarm != null) {
            alarm.cancel(false);
            alarm = null;
        }
    }

    private void ring(long due) {
        lock.lock();
        try {
            if (alarmNanos == due) {
                alarm = null;
            }
            arrived.signal();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<WatchEvent> lastBookmark() {
        List<WatchEvent> burst = new ArrayList<>(1);
        if (bookmarks && !initial.hasNext() && initialEnd == null) {
            addBookmark(burst, true);
        }
        return burst;
    }

    private List<WatchEvent> takeInitial() {
        List<WatchEvent> burst = new ArrayList<>();
        while (burst.size() < BURST && initial.hasNext()) {
            burst.add(initial.next());
        }
        if (!initial.hasNext()) {
            // The iterator would keep all its objects in memory for as long as the watch lasts.
            initial = Collections.emptyIterator();
        }
        if (!initial.hasNext() && initialEnd != null && burst.size() < BURST) {
            burst.add(initialEnd);
            initialEnd = null;
        }
        return burst;
    }

    private void addBookmark(List<WatchEvent> burst, boolean due) {
        if (!due) {
            return;
        }
        nextBookmarkNanos = System.nanoTime() + BOOKMARK_NANOS;
        // Read this before looking at the queue: events that are offered later have later
        // revisions.
        long fresh = freshness.getAsLong();
        lock.lock();
        try {
            // A watch that has ended is offered nothing, so it can't vouch for later revisions.
            if (queue.isEmpty() && !ended) {
                lastRevision = Math.max(lastRevision, fresh);
                burst.add(new WatchEvent.Bookmark(lastRevision, false));
            }
        } finally {
            lock.unlock();
        }
    }

    private void noteRevision(List<WatchEvent> burst) {
        if (!burst.isEmpty() && burst.getLast() instanceof WatchEvent.Change change) {
            lastRevision = Math.max(lastRevision, change.object().revision());
        }
    }

    @Override
    public boolean ended() {
        lock.lock();
        try {
            return ended && queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            ended = true;
            queue.clear();
            cancelAlarm();
            arrived.signal();
        } finally {
            lock.unlock();
        }
        onClose.accept(this);
    }
}
