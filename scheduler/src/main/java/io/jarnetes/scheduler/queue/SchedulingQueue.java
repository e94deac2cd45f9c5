package io.jarnetes.scheduler.queue;

import io.jarnetes.base.Activity;
import io.jarnetes.scheduler.framework.PodInfo;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The package describes the queue's parts. Pods are ordered by priority, then by time of arrival. A
 * failed pod waits for at least a second after its failure, doubled with each failure up to ten. If
 * no other pod is ready, it is taken earlier, unless the attempt ended with an error.
 */
public final class SchedulingQueue implements Activity {

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Comparator<QueuedPod> ORDER =
            Comparator.comparingInt((QueuedPod queued) -> -queued.pod().priority())
                    .thenComparingLong(QueuedPod::addedNanos);

    /** A pod that waits in backoff until a time; after an error, it can't be taken earlier. */
    private record Waiting(QueuedPod queued, long untilNanos, boolean error) {

        String uid() {
            return queued.uid();
        }
    }

    /**
     * An attempt to schedule a pod.
     *
     * @param moves their number when it began
     * @param latest the pod, if it was updated since then
     * @param changed whether its spec was, which makes it worth another try
     */
    private record Attempt(long moves, @Nullable PodInfo latest, boolean changed) {}

    private final Duration firstBackoff;
    private final Duration lastBackoff;
    private final long longestUnschedulableNanos;
    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final SortedPods<QueuedPod> active = new SortedPods<>(QueuedPod::uid, ORDER);
    private final SortedPods<Waiting> backoff =
            new SortedPods<>(Waiting::uid, Comparator.comparingLong(Waiting::untilNanos));

    /** Pods in backoff that can be taken early, in the order in which that happens. */
    private final SortedPods<Waiting> patient =
            new SortedPods<>(
                    Waiting::uid,
                    Comparator.comparingLong(SchedulingQueue::window)
                            .thenComparing(Waiting::queued, ORDER));

    /** Linked, so that walking it is cheap again after many pods have left. */
    private final Map<String, QueuedPod> unschedulable = new LinkedHashMap<>();

    /** The UIDs of the unschedulable pods that each plugin refused. */
    private final Map<String, Set<String>> refusals = new HashMap<>();

    private final Map<String, Attempt> inFlight = new HashMap<>();
    private long moves;
    private long taken;

    /** Whether the caller of {@link #take} is waiting in it, and so has finished the last pod. */
    private boolean takerWaits;

    private boolean closed;

    /**
     * @param longestUnschedulable the time after which {@link #flushOld} lets a pod try again
     */
    public SchedulingQueue(
            Duration firstBackoff,
            Duration lastBackoff,
            Duration longestUnschedulable,
            LongSupplier nanoTime) {
        this.longestUnschedulableNanos = longestUnschedulable.toNanos();
        this.firstBackoff = firstBackoff;
        this.lastBackoff = lastBackoff;
        this.nanoTime = nanoTime;
    }

    /** Adds a new pod. */
    public void add(PodInfo pod) {
        lock.lock();
        try {
            if (!update(pod) && !inFlight.containsKey(pod.uid())) {
                activate(QueuedPod.fresh(pod, nanoTime.getAsLong()));
            }
        } finally {
            lock.unlock();
        }
    }

    private void activate(QueuedPod queued) {
        active.put(queued);
        changed.signal();
    }

    private void delay(Waiting waiting) {
        backoff.put(waiting);
        if (!waiting.error()) {
            patient.put(waiting);
        }
    }

    /** Updates a waiting pod in place. */
    private boolean update(PodInfo pod) {
        String uid = pod.uid();
        QueuedPod next = active.get(uid);
        if (next != null) {
            activate(next.withPod(pod));
            return true;
        }
        Waiting delayed = backoff.get(uid);
        if (delayed != null) {
            delay(
                    new Waiting(
                            delayed.queued().withPod(pod), delayed.untilNanos(), delayed.error()));
            return true;
        }
        return unschedulable.computeIfPresent(uid, (u, waiting) -> waiting.withPod(pod)) != null;
    }

    /** Remembers the update of a pod that is being scheduled, for the case that this fails. */
    private boolean updateAttempt(PodInfo pod, boolean changed) {
        return inFlight.computeIfPresent(
                        pod.uid(),
                        (uid, attempt) ->
                                new Attempt(attempt.moves(), pod, attempt.changed() || changed))
                != null;
    }

    private Set<String> refusedBy(String plugin) {
        return refusals.computeIfAbsent(plugin, _ -> new LinkedHashSet<>());
    }

    private void addUnschedulable(QueuedPod queued) {
        unschedulable.put(queued.uid(), queued);
        queued.refusedBy().forEach(plugin -> refusedBy(plugin).add(queued.uid()));
    }

    private @Nullable QueuedPod removeUnschedulable(String uid) {
        QueuedPod queued = unschedulable.remove(uid);
        if (queued != null) {
            for (String plugin : queued.refusedBy()) {
                refusedBy(plugin).remove(uid);
            }
        }
        return queued;
    }

    /** Updates a pod whose own spec has changed, which makes it worth another try. */
    public void changed(PodInfo pod) {
        lock.lock();
        try {
            if (updateAttempt(pod, true)) {
                return;
            }
            if (!update(pod)) {
                activate(QueuedPod.fresh(pod, nanoTime.getAsLong()));
                return;
            }
            QueuedPod waiting = removeUnschedulable(pod.uid());
            if (waiting != null) {
                retry(waiting, false);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Updates a pod whose status has changed, which is no reason to try again. */
    public void refresh(PodInfo pod) {
        lock.lock();
        try {
            boolean unused = updateAttempt(pod, false) || update(pod);
        } finally {
            lock.unlock();
        }
    }

    public void remove(String uid) {
        lock.lock();
        try {
            active.remove(uid);
            backoff.remove(uid);
            patient.remove(uid);
            removeUnschedulable(uid);
            inFlight.remove(uid);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for the next pod. Call {@link #done} or {@link #failed} for it afterwards.
     *
     * @return null when the queue is closed
     */
    public @Nullable QueuedPod take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closed) {
                long wait = promote();
                QueuedPod next = next();
                takerWaits = next == null;
                if (next != null) {
                    taken++;
                    inFlight.put(next.uid(), new Attempt(moves, null, false));
                    return next.attempted(nanoTime.getAsLong());
                }
                if (wait == Long.MAX_VALUE) {
                    changed.await();
                } else {
                    long unused = changed.awaitNanos(wait);
                }
            }
            return null;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes the first active pod. If there is none, a pod in backoff is taken early, since waiting
     * would only waste time.
     */
    private @Nullable QueuedPod next() {
        QueuedPod first = active.first();
        if (first != null) {
            active.remove(first.uid());
            return first;
        }
        Waiting early = patient.first();
        if (early == null) {
            return null;
        }
        backoff.remove(early.uid());
        patient.remove(early.uid());
        return early.queued();
    }

    /** Groups backoff times by the second: within one second, the more important pod goes first. */
    private static long window(Waiting waiting) {
        return Math.floorDiv(waiting.untilNanos(), WINDOW_NANOS);
    }

    /** Activates pods whose backoff is over; returns the nanoseconds until the next one's is. */
    private long promote() {
        long now = nanoTime.getAsLong();
        while (true) {
            Waiting first = backoff.first();
            if (first == null) {
                return Long.MAX_VALUE;
            }
            if (first.untilNanos() - now > 0) {
                return first.untilNanos() - now;
            }
            endBackoff(first);
        }
    }

    private void endBackoff(Waiting waiting) {
        backoff.remove(waiting.uid());
        patient.remove(waiting.uid());
        activate(waiting.queued());
    }

    /** Ends the attempt at a pod that is now assumed on a node, or gone. */
    public void done(String uid) {
        lock.lock();
        try {
            inFlight.remove(uid);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Puts a pod back after an attempt without a fitting node or with an error; ignores it if it
     * was removed meanwhile. If something changed during the attempt, the pod is tried again,
     * because that may be what it needs.
     *
     * @param error whether the attempt ended with an error
     */
    public void failed(QueuedPod queued, boolean error) {
        lock.lock();
        try {
            Attempt attempt = inFlight.remove(queued.uid());
            if (attempt == null) {
                return;
            }
            PodInfo latest = attempt.latest();
            QueuedPod failed =
                    (latest == null ? queued : queued.withPod(latest))
                            .failed(error, nanoTime.getAsLong());
            if (error || attempt.changed() || attempt.moves() != moves) {
                retry(failed, error);
            } else {
                addUnschedulable(failed);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Tries an unschedulable pod again after its backoff, because the result of its attempt
     * couldn't be carried out. No change of the cluster may ever come that would wake it.
     */
    public void erred(String uid) {
        lock.lock();
        try {
            QueuedPod queued = removeUnschedulable(uid);
            if (queued != null) {
                retry(queued, true);
            }
        } finally {
            lock.unlock();
        }
    }

    private void retry(QueuedPod queued, boolean error) {
        int failures = queued.errors() > 0 ? queued.errors() : queued.refusals();
        long until = queued.addedNanos() + backoffOf(failures).toNanos();
        if (until - nanoTime.getAsLong() > 0) {
            delay(new Waiting(queued, until, error));
            changed.signal();
        } else {
            activate(queued);
        }
    }

    Duration backoffOf(int failures) {
        Duration wait = firstBackoff;
        for (int i = 1; i < failures && wait.compareTo(lastBackoff) < 0; i++) {
            wait = wait.multipliedBy(2);
        }
        return wait.compareTo(lastBackoff) > 0 ? lastBackoff : wait;
    }

    /**
     * Reports a change that may make pods schedulable.
     *
     * @param affected selects the waiting pods that it may help
     */
    public void move(Predicate<QueuedPod> affected) {
        lock.lock();
        try {
            moves++;
            for (QueuedPod queued : List.copyOf(unschedulable.values())) {
                if (affected.test(queued)) {
                    removeUnschedulable(queued.uid());
                    retry(queued, false);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reports a change that may help pods refused by one of these plugins. The cost doesn't depend
     * on how many others wait.
     */
    public void moveRefusedBy(Set<String> plugins) {
        lock.lock();
        try {
            moves++;
            for (String plugin : plugins) {
                for (String uid : List.copyOf(refusedBy(plugin))) {
                    retry(Objects.requireNonNull(removeUnschedulable(uid)), false);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Lets pods that have waited too long try again, whatever has happened; to be called regularly.
     */
    public void flushOld() {
        long limit = nanoTime.getAsLong() - longestUnschedulableNanos;
        move(queued -> queued.addedNanos() - limit < 0);
    }

    /** The numbers of active, backed-off and unschedulable pods. */
    public int[] sizes() {
        lock.lock();
        try {
            return new int[] {active.size(), backoff.size(), unschedulable.size()};
        } finally {
            lock.unlock();
        }
    }

    @Override
    public State state() {
        lock.lock();
        try {
            promote();
            boolean ready = active.first() != null || patient.first() != null;
            return new State("scheduling queue", ready || !takerWaits, taken);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void retryNow() {
        lock.lock();
        try {
            for (Waiting first = backoff.first(); first != null; first = backoff.first()) {
                endBackoff(first);
            }
        } finally {
            lock.unlock();
        }
    }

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
