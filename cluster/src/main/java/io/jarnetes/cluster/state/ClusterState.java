package io.jarnetes.cluster.state;

import io.jarnetes.base.Failure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All that a control plane knows about itself, and that other processes need.
 *
 * @param faults what was done on purpose, by the name of the member or node
 */
public record ClusterState(
        Phase phase,
        Run run,
        Members members,
        List<ComponentEntry> components,
        Map<String, Set<Fault>> faults,
        Access access,
        Outcome outcome) {

    /** The state of a directory in which nothing has run. */
    public static final ClusterState NONE =
            new ClusterState(
                    Phase.STOPPED,
                    new Run(new ProcessId(0, ""), 0, 0),
                    Members.NONE,
                    List.of(),
                    Map.of(),
                    Access.NONE,
                    Outcome.NONE);

    /** The process that the state belongs to. */
    public record Run(ProcessId process, long beganEpochSeconds, long heapBytes) {}

    /**
     * etcd's members. Every start corrects them from etcd's data.
     *
     * @param slots ordered by number, including removed members
     * @param changed whether they are no longer those with which the cluster began
     * @param unstarted added members that have no slot. Without a quorum, etcd may not list them
     */
    public record Members(List<MemberSlot> slots, boolean changed, List<MemberAdvice> unstarted) {

        public static final Members NONE = new Members(List.of(), false, List.of());

        /** An added voter counts for the quorum even before it starts. */
        public long unstartedVoters() {
            return unstarted.stream().filter(advice -> !advice.learner()).count();
        }
    }

    /**
     * How shells and commands connect.
     *
     * @param variables the text of {@code jarnetes.env}
     */
    public record Access(String variables, int controlPort, String controlSecret) {

        public static final Access NONE = new Access("", 0, "");

        public boolean isOpen() {
            return controlPort != 0;
        }

        /** Leaves out the secret. */
        @Override
        public String toString() {
            return "port " + controlPort;
        }
    }

    /**
     * How the run has gone.
     *
     * @param error why it needs a repair, or why it has ended
     * @param hasStalled whether it has ever been {@link Phase#STALLED}
     * @param announced whether {@code up} has printed that it is ready or has stalled
     * @param errorsFrom where the errors begin in the log of {@code --detach}
     */
    public record Outcome(
            @Nullable Failure error, boolean hasStalled, boolean announced, long errorsFrom) {

        public static final Outcome NONE = new Outcome(null, false, false, Long.MAX_VALUE);

        public String errorText() {
            return error == null ? "" : error.text();
        }
    }

    public ProcessId process() {
        return run.process();
    }

    public List<ComponentStatus> statuses() {
        return components.stream().map(ComponentEntry::status).toList();
    }

    public boolean hasFault(String name, Fault fault) {
        return faults.getOrDefault(name, Set.of()).contains(fault);
    }
}
