package io.jarnetes.cluster.components;

import io.jarnetes.base.Failure;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.text.UserException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one component running: starts it again, with back-off, whenever it ends by itself. A new
 * run never begins before the previous one has ended, because both need the same ports and files.
 */
final class Supervised {

    /** Is called with the component's lock held, so it must not start or stop anything. */
    interface Listener {

        /** Whether a component that has refused to start for this reason gets another try. */
        boolean retries(String name, Failure failure);

        void changed();

        void notice(String sentence);

        void failed(String name, Failure failure, String sentence);
    }

    private final String name;
    private final Supplier<Component> launch;
    private final BackOff backOff;
    private final Listener listener;

    /** The run that hasn't ended yet, even if it was asked to. */
    private @Nullable Component run;

    private volatile ComponentEntry entry;
    private @Nullable Failure failure;
    private long beganNanos;

    /**
     * @param launch begins a new run
     */
    Supervised(String name, Supplier<Component> launch, BackOff backOff, Listener listener) {
        this.name = name;
        this.launch = launch;
        this.backOff = backOff;
        this.listener = listener;
        this.entry =
                new ComponentEntry(new ComponentStatus(name, State.STOPPED, 0, "", null), null);
    }

    String name() {
        return name;
    }

    ComponentStatus status() {
        return entry.status();
    }

    ComponentEntry entry() {
        return entry;
    }

    synchronized String lastError() {
        return run == null ? "" : run.lastLoggedError();
    }

    /**
     * Starts it at once, unless it runs. A member whose data is refused has failed from then on.
     *
     * @return false if it is still stopping, and so can't be started
     */
    synchronized boolean start() {
        try {
            if (run == null) {
                begin(null);
            }
            return status().state() == State.RUNNING || run == null;
        } catch (UserException e) {
            Failure why = Failure.of(e);
            if (why.kind().isAboutData()) {
                failure = why;
                set(State.FAILED, why.text(), null);
            }
            throw e;
        }
    }

    /** Like {@link #start}, but marks the component as failed instead of throwing. */
    synchronized void startOrFail() {
        try {
            start();
        } catch (UserException e) {
            fail(Failure.of(e), name + " can't start: " + Sentence.of(e));
        }
    }

    private void fail(Failure why, String sentence) {
        failure = why;
        set(State.FAILED, why.text(), null);
        listener.failed(name, why, sentence);
    }

    /**
     * @param last the failure that this run follows by itself; null if somebody starts it
     */
    private void begin(@Nullable Failure last) {
        int restarts = status().restarts() + (status().state() == State.WAITING ? 1 : 0);
        Component begun = launch.get();
        run = begun;
        failure = last;
        beganNanos = System.nanoTime();
        // A new member with a removed one's name starts without its restarts and errors.
        set(
                status().state() == State.REMOVED
                        ? new ComponentStatus(name, State.RUNNING, 0, "", null)
                        : new ComponentStatus(name, State.RUNNING, restarts, entry.cause(), null));
        begun.ended().whenComplete((_, _) -> ended(begun));
    }

    /** Lets the present run go on, but cancels all restarts. */
    synchronized void retire() {
        if (status().state() == State.RUNNING || status().state() == State.WAITING) {
            set(State.STOPPED, status().lastReason(), null);
        }
    }

    /** Asks it to stop, and cancels all restarts. */
    synchronized void stop() {
        retire();
        if (run != null) {
            run.stop();
        }
    }

    /** Waits until no run is left; returns false if that takes longer than the limit. */
    synchronized boolean awaitEnd(Duration limit) throws InterruptedException {
        waitWhile(() -> run != null, limit);
        return run == null;
    }

    private synchronized void ended(Component ended) {
        run = null;
        notifyAll();
        if (status().state() == State.STOPPED) {
            return;
        }
        Failure why = ended.failure();
        State next = RestartPolicy.next(why.kind(), () -> listener.retries(name, why));
        if (next == State.WAITING) {
            scheduleRestart(ended);
        } else if (next == State.REMOVED) {
            removed();
        } else {
            fail(why, ended.exitMessage());
        }
    }

    /** Marks a member of etcd that doesn't run as removed from its cluster. */
    synchronized void removed() {
        if (status().state() != State.REMOVED) {
            set(State.REMOVED, "the member has been permanently removed from the cluster", null);
            listener.notice(name + " was removed from etcd's cluster, so it isn't restarted");
        }
    }

    private void scheduleRestart(Component ended) {
        Duration pause = backOff.after(Duration.ofNanos(System.nanoTime() - beganNanos));
        failure = ended.failure();
        set(State.WAITING, failure.text(), Instant.now().plus(pause));
        listener.notice(
                "%s; restarting it in %d s".formatted(ended.exitMessage(), pause.toSeconds()));
        ComponentStatus waiting = status();
        // A platform thread, because virtual ones may wait long on the busy machine that has ended
        // the component.
        Thread.ofPlatform().name(name + "-restart").daemon().start(() -> restart(waiting, pause));
    }

    /** Restarts it after the pause, unless somebody has started or stopped it meanwhile. */
    private synchronized void restart(ComponentStatus waiting, Duration pause) {
        try {
            waitWhile(() -> status().equals(waiting), pause);
            if (status().equals(waiting)) {
                begin(failure);
                listener.notice("restarted %s (restart %d)".formatted(name, status().restarts()));
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            fail(Failure.of(e), name + " can't be restarted: " + Sentence.of(e));
        }
    }

    private synchronized void waitWhile(BooleanSupplier condition, Duration limit)
            throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (condition.getAsBoolean() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    private void set(State state, String reason, @Nullable Instant restartAt) {
        set(new ComponentStatus(name, state, status().restarts(), reason, restartAt));
    }

    private synchronized void set(ComponentStatus next) {
        entry = new ComponentEntry(next, failure);
        notifyAll();
        listener.changed();
    }
}
