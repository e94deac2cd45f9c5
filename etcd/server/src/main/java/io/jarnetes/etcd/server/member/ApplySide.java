package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.Applier;
import io.jarnetes.etcd.server.apply.ApplyEvents;
import io.jarnetes.etcd.server.apply.ApplyResult;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.boot.BootState;
import io.jarnetes.etcd.server.boot.StoreOpener;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.driver.AppliedWaits;
import io.jarnetes.etcd.server.driver.ApplyDriver;
import io.jarnetes.etcd.server.driver.LogLimits;
import io.jarnetes.etcd.server.driver.SnapshotSchedule;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.peer.Transport;
import io.jarnetes.etcd.server.probe.ApplyObserver;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.membership.Member;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The work of a member's apply thread: it applies committed entries to the stores, and notifies the
 * other parts of the member.
 */
final class ApplySide implements ApplyLoop.Handler, ApplyEvents, RaftSide.Committed {
    /** After how many entries the log in memory is shortened; the same as upstream since 3.6. */
    private static final int MEMORY_COUNT = 100;

    private final BootState boot;
    private final Stores stores;
    private final EtcdRuntime runtime;
    private final ServerMetrics metrics;
    private final Supervisor supervisor;
    private final Log log;
    private final long warningNanos;
    private final RaftSide raft;
    private final Proposals proposals;
    private final AppliedWaits applied;
    private final ApplyLoop loop;
    private final ApplyDriver driver;
    private final SnapshotTransfer transfer;
    private final KnownPeers peers;
    private final Compactor compactor;
    private final ApplyObserver observer;
    private @Nullable Transport transport;
    private @Nullable EtcdMember owner;
    private @Nullable MemberEvents events;
    private boolean membersChanged;

    ApplySide(
            EtcdConfig config,
            BootState boot,
            StoreOpener opener,
            EtcdRuntime runtime,
            Quota quota,
            RaftSide raft,
            AppliedWaits applied,
            Proposals proposals,
            ServerMetrics metrics,
            Supervisor supervisor,
            Log log) {
        this.boot = boot;
        this.stores = boot.stores();
        this.runtime = runtime;
        this.raft = raft;
        this.applied = applied;
        this.proposals = proposals;
        this.metrics = metrics;
        this.supervisor = supervisor;
        this.log = log;
        warningNanos = config.timing().warningApply().toNanos();
        runtime.probe().reportAuth(() -> boot.stores().auth().isAuthEnabled());
        observer = new ApplyObserver(runtime.probe(), () -> boot.stores().mvcc().revision());
        peers = new KnownPeers(boot, runtime, metrics, supervisor);
        transfer = new SnapshotTransfer(boot, opener, runtime, log);
        SnapshotSchedule snapshots =
                new SnapshotSchedule(
                        config.storage().snapshotCount(),
                        MEMORY_COUNT,
                        LogLimits.ofHeap(),
                        boot.storage().snapshot().metadata().index(),
                        log);
        compactor =
                new Compactor(
                        stores,
                        runtime,
                        config.storage().compactionBatchLimit(),
                        config.storage().compactionSleep().toMillis(),
                        supervisor,
                        log);
        Applier applier =
                new Applier(
                        stores,
                        quota,
                        this,
                        boot.membership(),
                        config.compatibility().applyRules(),
                        log);
        driver = new ApplyDriver(stores, applier, applied, snapshots, raft);
        loop =
                new ApplyLoop(
                        "etcd-apply-" + config.name(),
                        this,
                        config.storage().batchInterval().toMillis(),
                        supervisor);
    }

    /**
     * Sets the member that raises alarms, and the receiver of events. To be called before {@link
     * #start}.
     */
    void attach(EtcdMember member, MemberEvents theirs) {
        owner = member;
        events = theirs;
    }

    void start(Transport network) {
        transport = network;
        peers.begin(network);
        reportMembers();
        compactor.start();
        loop.start();
    }

    /** Stops compactions. */
    void stopCompacting() {
        compactor.close();
    }

    /**
     * Applies all earlier entries and ends the thread. Everything that still waits for it fails.
     */
    void stop() {
        loop.stop();
        applied.close(ServerError.STOPPED.exception());
    }

    Compactor compactor() {
        return compactor;
    }

    /** Runs a function on the stores, on the apply thread between two pieces of work. */
    <T> CompletableFuture<T> ask(Function<Stores, T> work) {
        return loop.ask(() -> work.apply(stores));
    }

    KnownPeers peers() {
        return peers;
    }

    /** Serves watchers that begin in the past without waiting for the next round. */
    void syncWatchersNow() {
        if (events != null) {
            events.watcherBehind();
        }
    }

    // Input from raft, on its thread

    @Override
    public void committed(List<Entry> entries) {
        loop.entries(entries);
    }

    @Override
    public void snapshotSaved(Snapshot snapshot) {
        loop.snapshot(snapshot);
    }

    @Override
    public void snapshotWanted(Message message) {
        loop.execute(() -> sendSnapshot(message));
    }

    // The loop's work

    private void sendSnapshot(Message message) {
        Transport network = transport;
        if (network == null) {
            return;
        }
        Snapshot snapshot = driver.snapshotToSend();
        if (snapshot == null) {
            raft.reportSnapshot(message.to(), false);
            return;
        }
        transfer.send(network, message, snapshot);
    }

    @Override
    public boolean uncommitted() {
        return stores.backend().pending() > 0;
    }

    @Override
    public void entries(List<Entry> entries) {
        long start = System.nanoTime();
        driver.apply(entries);
        proposals.flush();
        if (events != null) {
            events.applied();
        }
        if (System.nanoTime() - start > warningNanos) {
            metrics.slowApplies.inc();
        }
        if (driver.shortenLog()) {
            transfer.release(applied.applied());
        }
    }

    @Override
    public void snapshot(Snapshot snapshot) {
        long index = snapshot.metadata().index();
        log.info("applying snapshot", "incoming-leader-snapshot-index", index);
        metrics.snapshotApplying.set(1);
        transfer.install(snapshot);
        peers.replaced();
        driver.restored(snapshot.metadata());
        reportMembers();
        metrics.snapshotApplying.set(0);
        log.info("applied snapshot", "incoming-leader-snapshot-index", index);
    }

    @Override
    public void settle() {
        Backend backend = stores.backend();
        if (backend.commitDue(System.nanoTime())) {
            Backend.Commit commit = backend.freeze();
            if (commit != null) {
                runtime.commits().execute(supervisor.vital(() -> run(commit)));
            }
        }
        proposals.flush();
    }

    private void run(Backend.Commit commit) {
        long start = System.nanoTime();
        commit.run();
        metrics.backendCommit.observeSince(start);
    }

    // Calls from the applier

    @Override
    public ConfState applyConfChange(ConfChange change) {
        return raft.applyConfChange(change);
    }

    @Override
    public void applying() {
        observer.applying();
    }

    @Override
    public void applied(Entry entry) {
        observer.applied(entry);
        // The entries of term 1 add the first members one by one, so their list is incomplete.
        if (membersChanged && entry.term() > 1 && runtime.probe().followsMembers()) {
            membersChanged = false;
            if (entry.type() == EntryType.CONF_CHANGE) {
                // After a crash, the launcher reads from the database which members to start.
                stores.commitAll();
            }
            reportMembers();
        }
    }

    private void reportMembers() {
        runtime.probe().membersChanged(stores.cluster(), stores.backend().consistentIndex());
    }

    @Override
    public void done(long requestId, ApplyResult result) {
        observer.answered(requestId);
        proposals.done(requestId, result);
    }

    @Override
    public void measured(String op, boolean refused, long nanos) {
        metrics.applied(op, refused, nanos);
        if (nanos > warningNanos) {
            log.warn(
                    "apply request took too long",
                    "took",
                    Duration.ofNanos(nanos),
                    "expected-duration",
                    Duration.ofNanos(warningNanos),
                    "request",
                    op);
        }
    }

    @Override
    public void outOfSpace(long requestId, ApplyResult result) {
        log.warn(
                "message exceeded backend quota; raising alarm",
                "quota",
                metrics.quotaBytes.value());
        EtcdMember member = owner;
        if (member == null) {
            done(requestId, result);
            return;
        }
        member.raise(AlarmType.NOSPACE)
                .whenComplete(
                        (done, failure) -> loop.execute(() -> proposals.done(requestId, result)));
    }

    @Override
    public void termBegun() {
        if (raft.leadership().status().lead() == boot.memberId()) {
            stores.lessor().promote(raft.leaseExtension().toNanos());
            if (events != null) {
                events.termBegun();
            }
        }
    }

    @Override
    public void memberChanged(long id, @Nullable Member member) {
        peers.changed(id, member);
        membersChanged = true;
    }

    @Override
    public void compactionScheduled() {
        compactor.start();
    }
}
