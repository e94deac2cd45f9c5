package io.jarnetes.cluster.state;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether a component of a control plane runs. This doesn't say whether it is healthy.
 *
 * @param name such as {@code etcd-1} or {@code kube-scheduler}; {@code node} is all simulated nodes
 * @param restarts how often it was started again after it had ended by itself
 * @param lastReason why it last ended by itself; empty if it never has
 * @param restartAt when it starts again; null unless it is {@link State#WAITING}
 */
public record ComponentStatus(
        String name, State state, int restarts, String lastReason, @Nullable Instant restartAt) {

    /** Only a waiting component starts again by itself. */
    public enum State {
        RUNNING,
        /** It has ended by itself, and waits for its restart. */
        WAITING,
        /** It was asked to stop. */
        STOPPED,
        /** A member of etcd that was removed from its cluster. */
        REMOVED,
        /** It has ended for a reason that a restart can't correct. */
        FAILED
    }
}
