package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.boot.BootState;
import io.jarnetes.etcd.server.boot.StoreOpener;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.driver.AppliedWaits;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.peer.Transport;
import io.jarnetes.etcd.server.probe.MemberProbe;
import java.util.function.Consumer;

/** Starts and stops a member's two threads, {@link RaftSide} and {@link ApplySide}. */
public final class MemberCore {
    private final Stores stores;
    private final Proposals proposals;
    private final AppliedWaits applied;
    private final RaftSide raft;
    private final ApplySide apply;
    private final MemberProbe probe;
    private volatile boolean stopped;

    public MemberCore(
            EtcdConfig config,
            BootState boot,
            StoreOpener opener,
            EtcdRuntime runtime,
            RequestIds ids,
            Quota quota,
            ServerMetrics metrics,
            Supervisor supervisor,
            Log log) {
        stores = boot.stores();
        probe = runtime.probe();
        proposals = new Proposals(config.timing().request().toNanos());
        applied = new AppliedWaits(boot.applied());
        raft = new RaftSide(config, boot, ids, applied, proposals, metrics, probe, supervisor, log);
        apply =
                new ApplySide(
                        config,
                        boot,
                        opener,
                        runtime,
                        quota,
                        raft,
                        applied,
                        proposals,
                        metrics,
                        supervisor,
                        log);
    }

    /**
     * Sets the member that raises alarms, and the receiver of events. To be called before {@link
     * #start}.
     */
    public void attach(EtcdMember member, MemberEvents events) {
        apply.attach(member, events);
    }

    /**
     * @param onLeadership called on the raft thread when the leader or this member's role changes
     */
    public void start(Transport network, Consumer<SoftState> onLeadership) {
        apply.start(network);
        raft.start(network, apply, onLeadership);
    }

    RaftSide raft() {
        return raft;
    }

    ApplySide apply() {
        return apply;
    }

    AppliedWaits applied() {
        return applied;
    }

    Proposals proposals() {
        return proposals;
    }

    boolean isStopped() {
        return stopped;
    }

    /**
     * Stops both threads, commits what is applied, closes the files. The apply thread is stopped
     * first, because applying a conf change waits for the raft thread.
     */
    public void close() {
        stopped = true;
        apply.stopCompacting();
        apply.stop();
        raft.stop();
        proposals.close(ServerError.STOPPED.exception());
        if (probe.isKilled()) {
            stores.backend().closeWithoutCommit();
        } else {
            stores.backend().close();
        }
        raft.closeLog();
    }
}
