package io.jarnetes.etcd.server.member;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.Config;
import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.ReadState;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.boot.BootState;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.driver.AppliedWaits;
import io.jarnetes.etcd.server.driver.ApplyDriver;
import io.jarnetes.etcd.server.driver.Campaign;
import io.jarnetes.etcd.server.driver.DriverEvents;
import io.jarnetes.etcd.server.driver.LogLimits;
import io.jarnetes.etcd.server.driver.LostLeader;
import io.jarnetes.etcd.server.driver.RaftDriver;
import io.jarnetes.etcd.server.driver.RaftRounds;
import io.jarnetes.etcd.server.driver.ReadIndexer;
import io.jarnetes.etcd.server.driver.WalLog;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.peer.ReceiveBuffers;
import io.jarnetes.etcd.server.peer.Transport;
import io.jarnetes.etcd.server.probe.MemberProbe;
import io.jarnetes.etcd.server.probe.RaftObserver;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member's raft thread and the objects that belong to it. Any thread may call the methods; the
 * work is done on the raft thread.
 */
final class RaftSide implements DriverEvents, ApplyDriver.Raft {
    private static final long RETRY_READ_MILLIS = 500;

    /** How many requests of clients may wait for the raft thread. */
    private static final int MAX_QUESTIONS = 1_000;

    /** How long the apply thread waits for a new configuration. */
    private static final int CONF_CHANGE_SECONDS = 30;

    /**
     * Receives the log's output for the stores, in order. Called on the raft thread, so methods
     * must not block.
     */
    interface Committed {
        /** Entries that a quorum has; all are on this member's disk. */
        void committed(List<Entry> entries);

        /** A leader's snapshot is on disk. */
        void snapshotSaved(Snapshot snapshot);

        /** A follower needs the database, which must be sent together with this message. */
        void snapshotWanted(Message message);
    }

    private final EtcdConfig config;
    private final Log log;
    private final RaftDriver driver;
    private final ReadIndexer reads;
    private final RaftLoop loop;
    private final WalLog walLog;
    private final Campaign campaign;
    private final LostLeader lostLeader;
    private final Leadership leadership;
    private final HeartbeatDelays heartbeats;
    private final Proposals proposals;
    private final RaftObserver observer;
    private final ReceiveBuffers received = new ReceiveBuffers();
    private final AtomicInteger questions = new AtomicInteger();
    private @Nullable Transport transport;
    private @Nullable Committed committed;

    RaftSide(
            EtcdConfig config,
            BootState boot,
            RequestIds ids,
            AppliedWaits applied,
            Proposals proposals,
            ServerMetrics metrics,
            MemberProbe probe,
            Supervisor supervisor,
            Log log) {
        this.config = config;
        this.log = log;
        this.proposals = proposals;
        long tickMillis = config.timing().heartbeat().toMillis();
        int requestTicks = (int) (config.timing().request().toMillis() / tickMillis);
        leadership = new Leadership(config.timing(), boot, metrics, log);
        heartbeats =
                new HeartbeatDelays(
                        config.timing().heartbeat(),
                        metrics.heartbeatSendFailures,
                        System::nanoTime,
                        log);
        RawNode node = new RawNode(raftConfig(config, boot, log));
        observer = new RaftObserver(probe, boot.memberId(), node, boot.storage(), applied::applied);
        campaign = new Campaign(boot.memberId(), node);
        lostLeader = new LostLeader(boot.memberId(), node);
        walLog =
                new WalLog(
                        boot.wal(),
                        boot.snapshotter(),
                        config.storage().maxWals(),
                        config.storage().maxSnapshots(),
                        metrics.walFsync);
        driver =
                new RaftDriver(
                        node,
                        boot.storage(),
                        walLog,
                        this::send,
                        this,
                        requestTicks,
                        LogLimits.ofHeap());
        reads =
                new ReadIndexer(
                        node,
                        applied,
                        this::wake,
                        ids.next(),
                        (int) Math.max(1, RETRY_READ_MILLIS / tickMillis),
                        requestTicks,
                        ServerError.TIMEOUT.exception(),
                        metrics.slowReadIndexes::inc);
        RaftRounds rounds =
                new RaftRounds(
                        driver, reads, System::nanoTime, tickMillis * 1_000_000, this::ticked);
        loop = new RaftLoop("etcd-raft-" + config.name(), rounds, supervisor);
    }

    private static Config raftConfig(EtcdConfig config, BootState boot, Log log) {
        return Config.builder(boot.memberId(), boot.storage(), new Random())
                .electionTicks(config.timing().electionTicks())
                .heartbeatTicks(1)
                .applied(boot.applied())
                .maxInflightBytes(LogLimits.ofHeap().inflightBytes())
                .checkQuorum(true)
                .preVote(config.timing().preVote())
                .trace(new RaftTrace(log))
                .build();
    }

    /**
     * @param onLeadership called on the raft thread when the leader or this member's role changes
     */
    void start(Transport network, Committed stores, Consumer<SoftState> onLeadership) {
        transport = network;
        committed = stores;
        leadership.begin(network, onLeadership);
        loop.start();
    }

    /** Ends the thread. Everything that still waits for it fails. */
    void stop() {
        loop.stop();
        RuntimeException stopped = ServerError.STOPPED.exception();
        reads.close(stopped);
        leadership.close(stopped);
    }

    /** Closes the log's files. To be called after {@link #stop}. */
    void closeLog() {
        walLog.close();
    }

    @Override
    public void wake() {
        RaftLoop running = loop;
        // The reads are made before the loop.
        if (running != null) {
            running.wake();
        }
    }

    Leadership leadership() {
        return leadership;
    }

    /** How much time a new leader adds to all leases, because the old one may still renew them. */
    Duration leaseExtension() {
        EtcdConfig.Timing timing = config.timing();
        return timing.election()
                .plus(
                        timing.heartbeat()
                                .multipliedBy(lostLeader.ticksAhead(timing.electionTicks())));
    }

    ReadIndexer reads() {
        return reads;
    }

    // Requests from clients and peers

    void propose(byte[] data) {
        loop.execute(() -> driver.propose(data));
    }

    void proposeConfChange(ConfChange change) {
        loop.execute(() -> driver.proposeConfChange(change));
    }

    /**
     * Hands a peer's message to raft.
     *
     * @throws io.jarnetes.etcd.server.peer.ReceiveBufferFullException if too many messages of that
     *     peer are waiting
     */
    void step(Message message) {
        received.enter(message);
        loop.execute(() -> {
            received.leave(message);
            lostLeader.heard(message.from());
            observer.received(message);
            driver.step(message);
            observer.look();
        });
    }

    void reportUnreachable(long id) {
        loop.execute(() -> driver.node().reportUnreachable(id));
    }

    void reportSnapshot(long id, boolean delivered) {
        loop.execute(() -> driver.node().reportSnapshot(id, delivered));
    }

    void peerActive(long id) {
        loop.execute(() -> {
            campaign.heard(id);
            lostLeader.heard(id);
        });
    }

    void peerDisconnected(long id) {
        if (config.timing().preVote()) {
            loop.execute(() -> lostLeader.disconnected(id));
        }
    }

    CompletableFuture<Void> moveLeader(long target) {
        CompletableFuture<Void> moved = leadership.movingTo(target);
        return loop.ask(
                        () -> {
                            leadership.await(target, moved);
                            if (!moved.isCompletedExceptionally()) {
                                driver.node().transferLeadership(target);
                            }
                            return moved;
                        })
                .thenCompose(begun -> begun);
    }

    /**
     * Does work for a client on the raft thread. Fails with "too many requests" if {@link
     * #MAX_QUESTIONS} are waiting.
     */
    <T> CompletableFuture<T> ask(Function<RaftDriver, T> work) {
        if (questions.incrementAndGet() > MAX_QUESTIONS) {
            questions.decrementAndGet();
            return CompletableFuture.failedFuture(ServerError.TOO_MANY_REQUESTS.exception());
        }
        return loop.ask(() -> {
            questions.decrementAndGet();
            return work.apply(driver);
        });
    }

    // Reports from the apply thread

    @Override
    public void applied(long index) {
        loop.applied(index);
    }

    @Override
    public void reconfigured(long index) {
        loop.execute(() -> {
            driver.appliedTo(index);
            campaign.configured();
        });
    }

    @Override
    public void forget(long index, ConfState state) {
        loop.execute(() -> driver.forget(index, state, config.storage().snapshotCatchUpEntries()));
    }

    @Override
    public void snapshot(long index, ConfState state, byte[] data) {
        loop.execute(() ->
                driver.snapshot(index, state, data, config.storage().snapshotCatchUpEntries()));
    }

    /** Changes the configuration, and waits for the new one. */
    ConfState applyConfChange(ConfChange change) {
        try {
            return loop.ask(() -> driver.applyConfChange(change))
                    .orTimeout(CONF_CHANGE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new IllegalStateException("raft did not apply a conf change", e.getCause());
        }
    }

    // The driver's events, on the raft thread

    private void send(List<Message> messages) {
        heartbeats.sending(messages);
        observer.sending(messages);
        Transport network = transport;
        if (network != null && !messages.isEmpty()) {
            network.send(messages);
        }
    }

    @Override
    public void softState(SoftState state) {
        heartbeats.reset();
        leadership.changed(state, driver.hardState(), this::leaderSeen);
    }

    private void leaderSeen() {
        reads.leaderChanged();
        campaign.leaderSeen();
    }

    private void ticked(long lateNanos) {
        leadership.ticked(driver.hardState());
        campaign.tick();
        lostLeader.tick();
        leadership.expire(proposals);
        if (lateNanos > config.timing().election().toNanos() / 3) {
            log.warn(
                    "raft loop was late; the process was paused, or the disk is slow",
                    "late",
                    Duration.ofNanos(lateNanos));
        }
        observer.ticked();
    }

    @Override
    public void appended(List<Entry> entries) {
        observer.appended(entries);
    }

    @Override
    public void committed(List<Entry> entries) {
        observer.look();
        leadership.publish(driver.hardState());
        stores().committed(entries);
    }

    @Override
    public void snapshotSaved(Snapshot snapshot) {
        stores().snapshotSaved(snapshot);
    }

    @Override
    public void readStates(List<ReadState> states) {
        states.forEach(reads::answered);
    }

    @Override
    public void snapshotWanted(Message message) {
        observer.sending(List.of(message));
        stores().snapshotWanted(message);
    }

    private Committed stores() {
        Committed stores = committed;
        if (stores == null) {
            throw new IllegalStateException("raft was started before the member's stores were set");
        }
        return stores;
    }
}
