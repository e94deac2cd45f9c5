package io.jarnetes.cluster.state;

import io.jarnetes.base.Failure;
import org.jspecify.annotations.Nullable;

/**
 * A component in the {@link ClusterState}.
 *
 * @param failure why it last ended; null if it never has, or somebody has started it since
 */
public record ComponentEntry(ComponentStatus status, @Nullable Failure failure) {

    /** Why it last ended, without the advice of that moment, which may be wrong by now. */
    public String cause() {
        return failure == null
                        || failure.cure().isEmpty()
                        || status.state() == ComponentStatus.State.REMOVED
                ? status.lastReason()
                : failure.cause();
    }
}
