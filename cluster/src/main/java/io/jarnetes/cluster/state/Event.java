package io.jarnetes.cluster.state;

import io.jarnetes.base.Failure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Something that has happened to a control plane. See {@link Lifecycle}. */
public sealed interface Event {

    /** A process has taken the data directory. */
    record Began(ClusterState.Run run) implements Event {}

    /** The start has chosen the members' ports, or etcd's members have changed. */
    record MembersPlaced(List<MemberSlot> slots, boolean changed) implements Event {}

    record MembersAdded(List<MemberAdvice> unstarted) implements Event {}

    /** A component has started or ended, or a fault has begun or ended. */
    record Observed(List<ComponentEntry> components, Map<String, Set<Fault>> faults)
            implements Event {}

    /** All components have been started, and the control port listens. */
    record Launched(ClusterState.Access access) implements Event {}

    record VariablesChanged(String variables) implements Event {}

    /**
     * @param logBytes the size of the log of {@code --detach} before the causes are printed
     */
    record Stalled(String causes, long logBytes) implements Event {}

    record BecameReady() implements Event {}

    /** {@code up} has printed that it is ready or has stalled. */
    record Announced() implements Event {}

    record StopBegan() implements Event {}

    /**
     * @param error null after an orderly stop
     * @param logBytes as in {@link Stalled}
     */
    record Ended(@Nullable Failure error, long logBytes) implements Event {}
}
