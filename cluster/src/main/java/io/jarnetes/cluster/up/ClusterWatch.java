package io.jarnetes.cluster.up;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.StateWriter;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Phase;
import io.jarnetes.cluster.timeout.StopSignal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Ends a control plane that runs in vain: because its data directory is gone, or because it waits
 * for a repair while a script waits for its exit status.
 */
final class ClusterWatch implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);

    private final RunningCluster cluster;
    private final DataDirectory directory;
    private final StateWriter state;
    private final StopSignal closed = new StopSignal();
    private @Nullable RepairDeadline deadline;

    ClusterWatch(RunningCluster cluster, DataDirectory directory, StateWriter state) {
        this.cluster = cluster;
        this.directory = directory;
        this.state = state;
    }

    void start() {
        Thread.ofPlatform().name("cluster-watch").daemon().start(this::watch);
    }

    /** Counts its pauses instead of reading a clock, so that a laptop's sleep doesn't count. */
    private void watch() {
        boolean unattended =
                cluster.spec().host().isUnattended() && cluster.policy().expectsHealth();
        while (closed.pause(POLL)) {
            if (directory.isGone()) {
                cluster.abandon("the data directory " + directory.path() + " is gone");
                return;
            }
            state.retry();
            ClusterState now = state.current();
            if (!unattended || !now.phase().needsRepair()) {
                deadline = null;
            } else if (now.outcome().announced() && isTimeUp()) {
                cluster.fail(
                        "the cluster wasn't repaired; its data is still in %s\n%s"
                                .formatted(directory.path(), now.outcome().errorText()));
                return;
            }
        }
    }

    private boolean isTimeUp() {
        long touched = DirectoryLock.touched(directory.path());
        if (deadline == null) {
            deadline = new RepairDeadline(touched);
            cluster.progress().notice(RepairDeadline.RULE);
        }
        return deadline.isOver(POLL, touched, this::causeIsGone);
    }

    private boolean causeIsGone() {
        try {
            return state.current().phase() == Phase.STALLED
                    && cluster.tools().diagnoser().causes().isEmpty();
        } catch (RuntimeException e) {
            // Files that a diagnosis can't read still need a repair.
            return false;
        }
    }

    @Override
    public void close() {
        closed.stop();
    }
}
