package io.jarnetes.etcd.server.member;

import com.google.protobuf.Message;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.ZeroScalars;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest.AlarmAction;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.proto.etcdserverpb.RequestHeader;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.raft.Status;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.apply.ApplyResult;
import io.jarnetes.etcd.server.apply.AuthGuard;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.apply.RequestKinds;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.MemberOptions.Feature;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.peer.protocol.MessageDecoder;
import io.jarnetes.etcd.storage.auth.AuthInfo;
import io.jarnetes.etcd.storage.auth.AuthStore;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.v2store.V2Event;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The services' view of a running member: its stores, proposals, reads and status. For any thread;
 * nothing here blocks.
 */
public final class EtcdMember {
    /** How many entries may be committed but not applied before proposals are refused. */
    private static final long MAX_APPLY_GAP = 5_000;

    private final EtcdConfig config;
    private final Stores stores;
    private final AuthGuard guard;
    private final MemberCore core;
    private final RequestIds ids;
    private final Quota quota;
    private final ServerMetrics metrics;
    private final EtcdRuntime runtime;
    private final Supervisor supervisor;
    private final Log log;

    public EtcdMember(
            EtcdConfig config,
            Stores stores,
            MemberCore core,
            RequestIds ids,
            Quota quota,
            ServerMetrics metrics,
            EtcdRuntime runtime,
            Supervisor supervisor,
            Log log) {
        this.config = config;
        this.stores = stores;
        this.guard = new AuthGuard(stores.auth(), stores.lessor());
        this.core = core;
        this.ids = ids;
        this.quota = quota;
        this.metrics = metrics;
        this.runtime = runtime;
        this.supervisor = supervisor;
        this.log = log;
    }

    public EtcdConfig config() {
        return config;
    }

    public Stores stores() {
        return stores;
    }

    public Quota quota() {
        return quota;
    }

    public ServerMetrics metrics() {
        return metrics;
    }

    public EtcdRuntime runtime() {
        return runtime;
    }

    /** Supervises the threads, timers and chains of futures that the member can't work without. */
    public Supervisor supervisor() {
        return supervisor;
    }

    public Log log() {
        return log;
    }

    public long memberId() {
        return stores.cluster().localId();
    }

    public RaftStatus raft() {
        return core.raft().leadership().status();
    }

    public long applied() {
        return core.applied().applied();
    }

    public boolean isLeader() {
        return raft().lead() == memberId();
    }

    public boolean hasLeader() {
        return raft().lead() != 0;
    }

    public boolean isLearner() {
        return stores.cluster().isLocalMemberLearner();
    }

    public long nextId() {
        return ids.next();
    }

    MemberCore core() {
        return core;
    }

    /** Whether the member is closing. */
    public boolean isStopped() {
        return core.isStopped();
    }

    /** A header with the current revision. */
    public ResponseHeader header() {
        return header(stores.mvcc().revision());
    }

    public ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(stores.cluster().clusterId())
                .setMemberId(memberId())
                .setRevision(revision)
                .setRaftTerm(raft().term())
                .build();
    }

    /**
     * The user behind a caller; null if authentication is off or the caller gives no identity.
     *
     * @throws io.jarnetes.etcd.storage.auth.AuthException for an invalid token
     */
    public @Nullable AuthInfo authInfo(Caller caller) {
        AuthStore auth = stores.auth();
        if (!auth.isAuthEnabled()) {
            return null;
        }
        if (!caller.token().isEmpty()) {
            return auth.authInfoFromToken(caller.token());
        }
        if (config.clientTls().clientCertAuth() && !caller.commonName().isEmpty()) {
            return new AuthInfo(caller.commonName(), auth.revision());
        }
        return null;
    }

    /**
     * Completes when this member can know the caller's token; null if there is nothing to wait for.
     * A token comes from the entry of its login, which other members may have applied earlier than
     * this one. The wait is limited by the time-out of requests, because the token may be invalid.
     */
    public @Nullable CompletableFuture<Void> tokenKnown(Caller caller) {
        if (caller.token().isEmpty() || !stores.auth().isAuthEnabled()) {
            return null;
        }
        long index = stores.auth().tokenIndex(caller.token());
        long missing = index - applied();
        if (missing <= 0 || missing > MAX_APPLY_GAP) {
            return null;
        }
        CompletableFuture<Void> known = new CompletableFuture<>();
        core.applied().when(index, known);
        return known.orTimeout(config.timing().request().toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Proposes a request. When it is applied here, completes with the result on {@code where}. */
    public CompletableFuture<Message> propose(
            InternalRaftRequest.Builder request, Caller caller, Executor where) {
        AuthInfo who = request.hasAuthenticate() ? null : authInfo(caller);
        if (request.hasTxn()) {
            // When upstream's members apply a transaction for which they have no waiting client,
            // they skip its ranges and apply the rest. So a user without read permission must be
            // refused before the proposal; otherwise the members would differ.
            guard.outerRanges(who == null ? AuthInfo.NONE : who, request.getTxn());
        }
        return proposeAs(request, who, where).thenApply(EtcdMember::response);
    }

    /**
     * Proposes a request of API version 2, written as members of 3.5 write it.
     *
     * @return the result; fails with a V2Exception if the store refuses the request
     */
    public CompletableFuture<V2Event> propose(Request.Builder request) {
        long id = ids.next();
        return submit(id, bytes(request.setID(id)), Runnable::run, MAX_APPLY_GAP)
                .thenApply(result -> {
                    response(result);
                    return Objects.requireNonNull(result.event(), "a request without an answer");
                });
    }

    private static byte[] bytes(Request.Builder request) {
        boolean compares = request.hasPrevExist();
        boolean refreshes = request.hasRefresh();
        ZeroScalars.fill(request);
        if (!compares) {
            request.clearPrevExist();
        }
        if (!refreshes) {
            request.clearRefresh();
        }
        return request.build().toByteArray();
    }

    /** Makes all members remove the expired keys of API version 2. Doesn't wait for the result. */
    public void expireV2(Instant now) {
        long nanos = TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
        core.raft()
                .propose(
                        bytes(
                                Request.newBuilder()
                                        .setID(ids.next())
                                        .setMethod("SYNC")
                                        .setTime(nanos)));
    }

    /** Proposes for the member itself, with root's rights. */
    public CompletableFuture<Message> proposeAsRoot(InternalRaftRequest.Builder request) {
        AuthStore auth = stores.auth();
        AuthInfo root = auth.isAuthEnabled() ? new AuthInfo("root", auth.revision()) : null;
        return proposeAs(request, root, Runnable::run).thenApply(EtcdMember::response);
    }

    private static Message response(ApplyResult result) {
        if (result.failure() != null) {
            throw result.failure();
        }
        return result.response() == null
                ? InternalRaftRequest.getDefaultInstance()
                : result.response();
    }

    private CompletableFuture<ApplyResult> proposeAs(
            InternalRaftRequest.Builder request, @Nullable AuthInfo who, Executor where) {
        long id = ids.next();
        RequestHeader.Builder header = RequestHeader.newBuilder().setID(id);
        if (who != null) {
            header.setUsername(who.username()).setAuthRevision(who.revision());
        }
        InternalRaftRequest whole = request.setHeader(header).build();
        byte[] data = whole.toByteArray();
        if (data.length > config.limits().maxRequestBytes()) {
            return CompletableFuture.failedFuture(ServerError.REQUEST_TOO_LARGE.exception());
        }
        return metrics.request(
                RequestKinds.of(whole), () -> submit(id, data, where, maxApplyGap(request)));
    }

    private CompletableFuture<ApplyResult> submit(
            long id, byte[] data, Executor where, long maxApplyGap) {
        if (core.isStopped()) {
            return CompletableFuture.failedFuture(ServerError.STOPPED.exception());
        }
        if (data.length > MessageDecoder.MAX_ENTRY_BYTES) {
            // No member with a heap like ours could receive it, so nothing more would be committed.
            return CompletableFuture.failedFuture(ServerError.REQUEST_TOO_LARGE.exception());
        }
        if (raft().committed() > applied() + maxApplyGap || !core.proposals().hasRoom()) {
            return CompletableFuture.failedFuture(ServerError.TOO_MANY_REQUESTS.exception());
        }
        CompletableFuture<ApplyResult> future = core.proposals().register(id, data.length, where);
        runtime.probe().proposed(id);
        core.raft().propose(data);
        return future;
    }

    /** Under load, revocations of leases may go first, because they reduce the load. */
    private long maxApplyGap(InternalRaftRequest.Builder request) {
        boolean first = request.hasLeaseRevoke() && config.options().has(Feature.PRIORITY_REQUEST);
        return first ? 2 * MAX_APPLY_GAP : MAX_APPLY_GAP;
    }

    /**
     * Completes when the stores contain everything that was committed before this call; see
     * ReadIndexer.
     */
    public CompletableFuture<Void> linearizable() {
        return core.isStopped()
                ? CompletableFuture.failedFuture(ServerError.STOPPED.exception())
                : core.raft().reads().await();
    }

    /**
     * Like {@link #linearizable()}, but completes on {@code where}, in one task for all reads that
     * wait for that executor.
     */
    public CompletableFuture<Void> linearizable(Executor where) {
        return core.isStopped()
                ? CompletableFuture.failedFuture(ServerError.STOPPED.exception())
                : core.raft().reads().await(where);
    }

    /**
     * Like {@link #linearizable()}, for a request that a follower has passed on in a term. That
     * often saves a round trip; see {@link io.jarnetes.etcd.raft.RawNode#readIndexWith}.
     */
    public CompletableFuture<Void> linearizable(long follower, long term) {
        return core.raft()
                .ask(driver -> driver.node().readIndexWith(follower, term))
                .thenCompose(index -> {
                    if (index.isEmpty()) {
                        return linearizable();
                    }
                    CompletableFuture<Void> applied = new CompletableFuture<>();
                    core.applied().when(index.getAsLong(), applied);
                    return applied;
                });
    }

    /** Proposes a change of the membership; completes when it is applied here. */
    public CompletableFuture<Void> configure(ConfChangeType type, long member, byte[] context) {
        if (core.isStopped()) {
            return CompletableFuture.failedFuture(ServerError.STOPPED.exception());
        }
        long id = ids.next();
        CompletableFuture<ApplyResult> future =
                core.proposals().register(id, context.length, runtime.background());
        core.raft().proposeConfChange(new ConfChange(id, type, member, context));
        CompletableFuture<Void> applied =
                future.thenAccept(result -> {
                    log.info(
                            "applied a configuration change through raft",
                            "local-member-id",
                            Ids.hex(memberId()),
                            "raft-conf-change",
                            type.toString(),
                            "raft-conf-change-node-id",
                            Ids.hex(member));
                    response(result);
                });
        // The others stop talking to a member as soon as they have removed it. So it may never get
        // to apply its own removal, and only learn of it from their refusals.
        return type == ConfChangeType.REMOVE_NODE && member == memberId()
                ? applied.acceptEither(core.apply().peers().removed(), _ -> {})
                : applied;
    }

    /** Raises an alarm of this member on all members. */
    public CompletableFuture<Message> raise(AlarmType alarm) {
        return proposeAsRoot(
                InternalRaftRequest.newBuilder()
                        .setAlarm(
                                AlarmRequest.newBuilder()
                                        .setMemberID(memberId())
                                        .setAction(AlarmAction.ACTIVATE)
                                        .setAlarm(alarm)));
    }

    /** Serves new watchers that begin in the past at once. To be called after creating one. */
    public void syncWatchersNow() {
        core.apply().syncWatchersNow();
    }

    /** Transfers leadership; completes when the other member leads. */
    public CompletableFuture<Void> moveLeader(long target) {
        return core.raft().moveLeader(target);
    }

    /** What the leader knows of its followers. */
    public CompletableFuture<Status> raftStatus() {
        return core.raft().ask(driver -> driver.node().status());
    }

    /**
     * Completes when everything that a compaction at this revision removes is gone from the
     * database.
     */
    public CompletableFuture<Void> compacted(long revision) {
        return core.apply().compactor().when(revision);
    }

    /**
     * A snapshot of the database that includes everything applied so far; made on the apply thread.
     */
    public CompletableFuture<Backend.Snapshot> databaseSnapshot() {
        return core.apply()
                .ask(stores -> {
                    stores.commitAll();
                    return stores.backend().snapshot();
                });
    }

    /** The database, after everything applied so far was committed to its file. */
    public CompletableFuture<Backend> committedDatabase() {
        return core.apply()
                .ask(stores -> {
                    stores.commitAll();
                    return stores.backend();
                });
    }

    /** Runs {@code work} on the apply thread, between two entries. */
    public <T> CompletableFuture<T> onApply(Function<Stores, T> work) {
        return core.apply().ask(work);
    }
}
