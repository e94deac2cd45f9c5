package io.jarnetes.kubeclient;

import io.jarnetes.base.Activity;
import io.jarnetes.base.Supervisor;
import io.jarnetes.kubeclient.informers.Informer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits until programs and their API server have nothing left to do.
 *
 * <p>Activities are read one after the other, so work could move from one that isn't read yet to
 * one that is. That would add a step. If two readings are equal and show nothing busy, there was a
 * moment between them in which everything was at rest, and then nothing is left to wake anything.
 */
public final class Settler {
    /** What must be known of the API server. */
    public interface Server {
        /** Grows with each write, and may grow with other requests. */
        long progress();

        /** Whether a request is in progress that no activity accounts for. */
        default boolean answering() {
            return false;
        }

        /** Whether the informer has no events to come after this revision. */
        boolean delivered(Informer informer, long revision);

        /** Throws the first failure that was seen, which ends the wait. */
        void check();
    }

    /** Work that fails this often in a row, with all else at rest, stays in its backoff. */
    private static final int RETRY_ROUNDS = 20;

    /** Far more than any test gives one activity to do, so this is a loop. */
    static final int MAX_STEPS = 10_000;

    /** Only ends the wait for a thread that is blocked for good. */
    private static final Duration BOUND = Duration.ofSeconds(90);

    private static final long FIRST_POLL_NANOS = 500_000;
    private static final long LAST_POLL_NANOS = 8_000_000;

    private record Reading(
            long progress, Map<Activity, Activity.State> states, List<String> busy) {}

    private final Server server;
    private final List<Supervisor> programs = new CopyOnWriteArrayList<>();

    public Settler(Server server) {
        this.server = server;
    }

    public void follow(Supervisor program) {
        programs.add(program);
    }

    public void forget(Supervisor program) {
        programs.remove(program);
    }

    /** See {@link FakeCluster#settle}. */
    void settle() {
        Reading rest = awaitRest();
        for (int round = 0; round < RETRY_ROUNDS; round++) {
            rest.states().keySet().forEach(Activity::retryNow);
            if (read().equals(rest)) {
                return;
            }
            rest = awaitRest();
        }
    }

    /**
     * Waits for rest, and leaves failed work in its backoff.
     *
     * @return the state of all activities then
     */
    public Map<Activity, Activity.State> rest() {
        return awaitRest().states();
    }

    private Reading awaitRest() {
        long deadline = System.nanoTime() + BOUND.toNanos();
        Map<Activity, Long> firstSteps = new HashMap<>();
        for (long poll = FIRST_POLL_NANOS; ; poll = Math.min(2 * poll, LAST_POLL_NANOS)) {
            Reading now = read();
            server.check();
            if (now.busy().isEmpty() && now.equals(read())) {
                return now;
            }
            failOnLoops(now, firstSteps);
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "not at rest after %d s: %s"
                                .formatted(BOUND.toSeconds(), describe(now, firstSteps)));
            }
            LockSupport.parkNanos(poll);
        }
    }

    private static void failOnLoops(Reading now, Map<Activity, Long> firstSteps) {
        now.states()
                .forEach((activity, state) -> {
                    long first = firstSteps.computeIfAbsent(activity, _ -> state.steps());
                    // An informer's steps are revisions, which count the writes of everybody.
                    if (!(activity instanceof Informer) && state.steps() - first > MAX_STEPS) {
                        throw new AssertionError(
                                "%s never comes to rest: more than %d steps"
                                        .formatted(state.name(), MAX_STEPS));
                    }
                });
    }

    /** A slow loop may be idle in any one reading, so this also names what has worked. */
    private static String describe(Reading now, Map<Activity, Long> firstSteps) {
        List<String> worked = new ArrayList<>();
        now.states()
                .forEach((activity, state) -> {
                    long steps = state.steps() - firstSteps.getOrDefault(activity, state.steps());
                    if (steps > 0) {
                        worked.add(state.name() + ": " + steps);
                    }
                });
        return "busy are " + now.busy() + "; steps meanwhile: " + worked;
    }

    private Reading read() {
        long progress = server.progress();
        Map<Activity, Activity.State> states = new HashMap<>();
        List<String> busy = new ArrayList<>();
        for (Supervisor program : programs) {
            for (Activity activity : program.activities()) {
                Activity.State state = activity.state();
                states.put(activity, state);
                if (state.busy()
                        || (activity instanceof Informer informer
                                && !server.delivered(informer, state.steps()))) {
                    busy.add(state.name());
                }
            }
        }
        if (server.answering()) {
            busy.add("the API server");
        }
        return new Reading(progress, states, busy);
    }
}
