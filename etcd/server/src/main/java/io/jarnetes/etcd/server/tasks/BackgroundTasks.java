package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.Rhythm;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeRequest;
import io.jarnetes.etcd.proto.membershippb.Attributes;
import io.jarnetes.etcd.proto.membershippb.ClusterMemberAttrSetRequest;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.StateType;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.MemberEvents;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.v2store.V2Store;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A member's background tasks: publishing its name, revoking expired leases, serving slow watchers,
 * keeping versions up to date. Timers run on event loops; work that takes time runs on the
 * background pool.
 */
public final class BackgroundTasks implements MemberEvents, AutoCloseable {
    private static final long LEASE_MILLIS = 500;
    private static final long VERSION_MILLIS = 4_000;
    private static final long WATCH_MILLIS = 100;
    private static final long VICTIM_MILLIS = 10;
    private static final long PUBLISH_MILLIS = 1_500;
    private static final int MAX_REVOKES = 1_000;

    private final EtcdMember member;
    private final Versions versions;
    private final AutoCompactor compactor;
    private final CorruptionChecker checker;
    private final ServerTime time;
    private final EventLoop loop;
    private final Supervisor supervisor;
    private final Log log;
    private final List<Future<?>> timers = new ArrayList<>();
    private final AtomicBoolean syncing = new AtomicBoolean();
    private final AtomicBoolean watchersDue = new AtomicBoolean();
    private ServerTime.@Nullable Following following;
    private volatile boolean closed;

    public BackgroundTasks(
            EtcdMember member,
            Versions versions,
            AutoCompactor compactor,
            CorruptionChecker checker,
            ServerTime time,
            Log log) {
        this.member = member;
        this.versions = versions;
        this.compactor = compactor;
        this.checker = checker;
        this.time = time;
        this.loop = member.runtime().loops().next();
        this.supervisor = member.supervisor();
        this.log = log;
    }

    public void start() {
        inRhythm("leases", LEASE_MILLIS, this::leases);
        following = time.follow(unlessClosed("leases", this::leases));
        inRhythm("keys of API v2", LEASE_MILLIS, this::keysOfV2);
        inRhythm("versions", VERSION_MILLIS, versions::check);
        // Installing a snapshot applies no entries, but can leave watchers behind.
        inRhythm("watchers", LEASE_MILLIS, this::watchers);
        compactor
                .intervalMillis()
                .ifPresent(millis -> every("auto compaction", millis, compactor::check));
        corruptionChecks();
    }

    private void corruptionChecks() {
        MemberOptions options = member.config().options();
        long corrupt = options.checks().corrupt().toMillis();
        if (corrupt > 0) {
            log.info(
                    "enabled corruption checking",
                    "local-member-id",
                    Ids.hex(member.memberId()),
                    "interval",
                    options.checks().corrupt());
            every("corruption check", corrupt, checker::periodic);
        }
        if (options.has(MemberOptions.Feature.COMPACT_HASH_CHECK)) {
            every(
                    "compact hash check",
                    Math.max(1, options.checks().compactHash().toMillis()),
                    checker::compactHash);
        }
    }

    /** Runs the work periodically, for the first time after a whole period. */
    public void every(String name, long millis, Runnable work) {
        Runnable round = Rhythm.skippingMissed(Duration.ofMillis(millis), unlessClosed(name, work));
        timers.add(loop.scheduleAtFixedRate(round, millis, millis, TimeUnit.MILLISECONDS));
    }

    /** Runs frequent work together with other periodic work, see {@link Rhythm}. */
    private void inRhythm(String name, long millis, Runnable work) {
        timers.add(Rhythm.schedule(loop, Duration.ofMillis(millis), unlessClosed(name, work)));
    }

    private Runnable unlessClosed(String name, Runnable work) {
        return supervisor.periodic(
                name,
                () -> {
                    if (!closed) {
                        work.run();
                    }
                });
    }

    /** Called on the raft thread when the leader or this member's role changes. */
    public void leadership(SoftState state) {
        if (state.raftState() != StateType.LEADER) {
            member.stores().lessor().demote();
        }
    }

    /** A new leader checks the versions at once. */
    @Override
    public void termBegun() {
        member.runtime().background().execute(unlessClosed("versions", versions::check));
    }

    // Attributes

    /** Publishes the member's name and client URLs, and retries until this is committed. */
    public CompletableFuture<Void> publish() {
        CompletableFuture<Void> published = new CompletableFuture<>();
        publish(published);
        return published;
    }

    private void publish(CompletableFuture<Void> published) {
        if (closed) {
            published.completeExceptionally(new IllegalStateException("the member was closed"));
            return;
        }
        List<String> urls =
                member.config().urls().advertiseClient().stream().map(URI::toString).toList();
        InternalRaftRequest.Builder request =
                InternalRaftRequest.newBuilder()
                        .setClusterMemberAttrSet(
                                ClusterMemberAttrSetRequest.newBuilder()
                                        .setMemberID(member.memberId())
                                        .setMemberAttributes(
                                                Attributes.newBuilder()
                                                        .setName(member.config().name())
                                                        .addAllClientUrls(urls)));
        var told =
                member.proposeAsRoot(request)
                        // A proposal may be lost during a change of the leader. Publishing twice
                        // does no harm.
                        .orTimeout(PUBLISH_MILLIS, TimeUnit.MILLISECONDS)
                        .whenComplete((done, failure) -> {
                            if (failure == null) {
                                log.info(
                                        "published local member to cluster through raft",
                                        "local-member-id",
                                        Ids.hex(member.memberId()),
                                        "cluster-id",
                                        Ids.hex(member.stores().cluster().clusterId()));
                                published.complete(null);
                            } else {
                                log.warn(
                                        "failed to publish local member to cluster through raft",
                                        "error",
                                        failure);
                                retry(published);
                            }
                        });
        supervisor.watch(told);
    }

    private void retry(CompletableFuture<Void> published) {
        try {
            member.runtime()
                    .loops()
                    .schedule(
                            supervisor.vital(() -> publish(published)),
                            LEASE_MILLIS,
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            published.completeExceptionally(e);
        }
    }

    // Leases

    private void leases() {
        if (!member.isLeader()) {
            return;
        }
        Lessor lessor = member.stores().lessor();
        for (long id : lessor.expired(MAX_REVOKES)) {
            member.proposeAsRoot(
                            InternalRaftRequest.newBuilder()
                                    .setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(id)))
                    .whenComplete((done, failure) -> {
                        if (failure == null) {
                            member.metrics().leaseExpired.inc();
                        } else {
                            log.warn(
                                    "failed to revoke lease",
                                    "lease-id",
                                    String.format("%016x", id),
                                    "error",
                                    failure);
                        }
                    });
        }
        List<Lessor.Checkpoint> due = lessor.dueCheckpoints(MAX_REVOKES);
        if (!due.isEmpty()) {
            Leases.checkpoint(member, due);
        }
    }

    // API version 2

    private void keysOfV2() {
        V2Store v2 = member.stores().v2();
        if (v2 != null && member.isLeader() && v2.hasExpirations()) {
            // If this proposal is lost, the next round makes another.
            member.expireV2(Instant.now());
        }
    }

    // Watchers

    private void watchers() {
        Mvcc mvcc = member.stores().mvcc();
        if (mvcc.watcherCounts().slow() == 0) {
            return;
        }
        if (syncing.compareAndSet(false, true)) {
            member.runtime().background().execute(supervisor.vital(this::sync));
        }
        watchersSoon();
    }

    @Override
    public void applied() {
        watchersSoon();
    }

    /** Schedules one check for slow watchers, unless one is already pending. */
    private void watchersSoon() {
        if (closed || watchersDue.get() || watchersDue.getAndSet(true)) {
            return;
        }
        Runnable round =
                () -> {
                    watchersDue.set(false);
                    watchers();
                };
        later(unlessClosed("watchers", round), WATCH_MILLIS);
    }

    private void later(Runnable work, long millis) {
        try {
            loop.schedule(work, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            closed = true; // the event loops are closed, so the member has stopped
        }
    }

    private void sync() {
        boolean victims = false;
        try {
            Mvcc mvcc = member.stores().mvcc();
            boolean more = true;
            while (more && !closed) {
                more = mvcc.syncWatchers();
            }
            victims = mvcc.syncVictims();
        } finally {
            syncing.set(false);
        }
        if (victims && !closed) {
            later(unlessClosed("watchers", this::watchers), VICTIM_MILLIS);
        }
    }

    /** Serves the new watcher at once, without waiting for the next round. */
    @Override
    public void watcherBehind() {
        watchers();
    }

    @Override
    public void close() {
        closed = true;
        timers.forEach(timer -> timer.cancel(false));
        if (following != null) {
            following.close();
        }
    }
}
