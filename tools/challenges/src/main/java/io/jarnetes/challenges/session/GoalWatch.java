package io.jarnetes.challenges.session;

import io.jarnetes.base.Load;
import io.jarnetes.challenges.goals.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Repeats a check until its result can be trusted. */
final class GoalWatch {

    private static final Duration POLL = Duration.ofMillis(300);
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** For a cluster that may only be starting. */
    private static final Duration QUIET_IN_DOUBT = Duration.ofSeconds(5);

    /** Bounds the wait if the reasons never repeat. */
    private static final int MAX_CHANGES = 20;

    private final Supplier<List<Verdict>> check;
    private final Runnable awaitRest;
    private final Runnable pause;
    private final LongSupplier nanos;
    private final UnaryOperator<Duration> stretch;

    /** How long the solution took to show its effect. A wrong repair gets that time too. */
    private long delayNanos;

    GoalWatch(Supplier<List<Verdict>> check, Runnable awaitRest) {
        this(
                check,
                awaitRest,
                () -> LockSupport.parkNanos(POLL.toNanos()),
                System::nanoTime,
                Load::stretch);
    }

    GoalWatch(
            Supplier<List<Verdict>> check,
            Runnable awaitRest,
            Runnable pause,
            LongSupplier nanos,
            UnaryOperator<Duration> stretch) {
        this.check = check;
        this.awaitRest = awaitRest;
        this.pause = pause;
        this.nanos = nanos;
        this.stretch = stretch;
    }

    static boolean passes(List<Verdict> goals) {
        return goals.stream().allMatch(Verdict::met);
    }

    /** Returns the first result that passes, or the last one. */
    List<Verdict> untilPassed(BooleanSupplier timedOut) {
        long began = nanos.getAsLong();
        List<Verdict> goals = check.get();
        while (!passes(goals) && !timedOut.getAsBoolean()) {
            pause.run();
            delayNanos = nanos.getAsLong() - began;
            goals = check.get();
        }
        return goals;
    }

    /**
     * Returns the first result that passes, or the last one when the cluster has done its work and
     * nothing new has shown for a while. Silence alone proves nothing on a slow machine; it only
     * gives timers their turn, such as the back-off before a restart.
     *
     * @param doubtful accepts results that a start would explain, which must last longer
     */
    List<Verdict> untilSettled(Predicate<List<Verdict>> doubtful) {
        awaitRest.run();
        // A component that keeps crashing goes through the same results again and again.
        Set<List<Verdict>> seen = new HashSet<>();
        long changed = 0;
        while (true) {
            long now = nanos.getAsLong();
            List<Verdict> goals = check.get();
            if (seen.size() < MAX_CHANGES && seen.add(goals)) {
                changed = now;
            }
            Duration quiet = stretch.apply(doubtful.test(goals) ? QUIET_IN_DOUBT : QUIET);
            if (passes(goals) || now - changed >= quiet.toNanos() + delayNanos) {
                return goals;
            }
            pause.run();
        }
    }
}
