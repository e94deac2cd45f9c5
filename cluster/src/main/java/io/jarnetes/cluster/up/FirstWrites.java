package io.jarnetes.cluster.up;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.components.Activities;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.observe.Patience;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The last step of a start: waits for what controllers and nodes add to a cluster, such as the
 * rules of the ClusterRole {@code view} and the default StorageClass. It asks whether they are at
 * rest, because a list of objects would depend on every flag that switches something off.
 */
public final class FirstWrites {

    private static final Duration NEW_LIMIT = Duration.ofSeconds(10);

    /** An existing cluster seldom lacks anything, and its workloads may never let it rest. */
    private static final Duration EXISTING_LIMIT = Duration.ofSeconds(2);

    private static final Duration POLL = Duration.ofMillis(5);

    private FirstWrites() {}

    /**
     * A new cluster's nodes open their watches only now, and each poll asks all of them. So the
     * limit and the pause grow with the cluster.
     */
    record Timing(Duration limit, Duration poll) {
        static Timing of(boolean existing, Patience patience) {
            return new Timing(
                    existing ? EXISTING_LIMIT : patience.stretch(NEW_LIMIT),
                    patience.stretch(POLL));
        }
    }

    /** Returns false if time runs out first. */
    public static boolean await(
            List<Program> running,
            CommandLines lines,
            boolean existing,
            CompletableFuture<?> stop) {
        Timing timing = Timing.of(existing, Patience.of(lines));
        Activities activities = new Activities(running, timing.limit());
        ProgressTimeout timeout = new ProgressTimeout(timing.limit());
        try {
            return timeout.await(
                    timing.poll(),
                    () ->
                            stop.isDone()
                                    || (existing ? activities.atRest() : isFinished(activities)));
        } catch (UserException e) {
            // The informers haven't caught up within the limit.
            return false;
        }
    }

    /** A write that has met a conflict is at rest until its retry, but still missing. */
    private static boolean isFinished(Activities activities) {
        return !activities.anyQueued() && activities.atRest() && !activities.anyQueued();
    }
}
