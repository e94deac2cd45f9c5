package io.jarnetes.etcd.server.tasks;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.jarnetes.base.Futures;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseCheckpoint;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseCheckpointRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveResponse;
import io.jarnetes.etcd.proto.leasepb.LeaseInternalRequest;
import io.jarnetes.etcd.proto.leasepb.LeaseInternalResponse;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.RaftStatus;
import io.jarnetes.etcd.server.peer.protocol.PeerHeaders;
import io.jarnetes.etcd.storage.lease.Lease;
import io.jarnetes.etcd.storage.lease.LeaseException;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.membership.Member;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Renews leases and reports their remaining time. Only the leader knows that time, so other members
 * ask it over the peer port ({@code /leases}, {@code /leases/internal} and {@link RenewalBatches}).
 *
 * <p>A leader may renew only if no other leader can have been elected before the renewal began. A
 * follower's batch proves that if it has the leader's term, and the two members are a quorum. All
 * other renewals share a round of heartbeats with the linearizable reads. Neither way depends on a
 * clock.
 */
public final class Leases {
    private static final String RENEW_PATH = "/leases";
    private static final String ASK_PATH = "/leases/internal";
    private static final String TERM_HEADER = "X-Jarnetes-Term";
    private static final long RETRY_MILLIS = 50;
    private static final int NOT_FOUND = 404;

    private final EtcdMember member;
    private final PeerClient peers;

    /** A new leader mustn't wait for requests to the old one, and may be another program. */
    private @Nullable RenewalBatches batches;

    private long batchesTerm;

    public Leases(EtcdMember member, PeerClient peers) {
        this.member = member;
        this.peers = peers;
    }

    /** Renews a lease here or at the leader; completes with its time to live in seconds. */
    public CompletableFuture<Long> renew(long id) {
        return retrying(() -> member.isLeader() ? renewHere(id) : renewAtLeader(id));
    }

    /**
     * Renews a lease as the leader. A linearizable read first confirms that this member still
     * leads; concurrent renewals share it. Upstream's leader confirms that only after a stall, so
     * one that is cut off goes on renewing leases which its successor may have revoked.
     */
    public CompletableFuture<Long> renewHere(long id) {
        return member.linearizable().thenCompose(v -> renewOrWait(id));
    }

    /**
     * Renews a follower's batch of leases. The headers carry the follower's term. A lease that
     * can't be renewed at once is declined, so that it doesn't hold up the batch.
     *
     * <p>The term can replace a round of heartbeats ({@code RawNode.readIndexWith}), so three
     * members that are 5 ms apart renew a quarter more leases.
     */
    public CompletableFuture<long[]> renewFor(HttpHeaders headers, long[] ids) {
        OptionalLong follower = PeerHeaders.id(headers.get(PeerHeaders.SERVER_FROM));
        OptionalLong term = PeerHeaders.id(headers.get(TERM_HEADER));
        var confirmed =
                follower.isEmpty() || term.isEmpty()
                        ? member.linearizable()
                        : member.linearizable(follower.getAsLong(), term.getAsLong());
        return confirmed.thenApply(v -> LongStream.of(ids).map(this::renewOrDecline).toArray());
    }

    private long renewOrDecline(long id) {
        Lessor lessor = member.stores().lessor();
        try {
            boolean atOnce = member.isLeader() && !lessor.renewNeedsCheckpoint(id);
            return atOnce ? lessor.renew(id) : RenewalBatches.DECLINED;
        } catch (LeaseException e) {
            return RenewalBatches.DECLINED;
        }
    }

    /**
     * Renews a lease. If it has already expired, waits until it is revoked or the leader changes.
     */
    private CompletableFuture<Long> renewOrWait(long id) {
        if (!member.isLeader()) {
            throw ServerError.LEADER_CHANGED.exception();
        }
        Lessor lessor = member.stores().lessor();
        if (lessor.renewNeedsCheckpoint(id)) {
            // Otherwise the next leader would use the remaining time from the last checkpoint.
            return checkpoint(member, List.of(new Lessor.Checkpoint(id, 0)))
                    .thenCompose(v -> renewOrWait(id));
        }
        try {
            return CompletableFuture.completedFuture(lessor.renew(id));
        } catch (LeaseException e) {
            if (e.code() != LeaseException.Code.EXPIRED) {
                throw e;
            }
            return lessor.settled(id).thenCompose(v -> renewOrWait(id));
        }
    }

    /** Replicates the remaining times of leases to all members. */
    static CompletableFuture<Message> checkpoint(EtcdMember member, List<Lessor.Checkpoint> left) {
        LeaseCheckpointRequest.Builder request = LeaseCheckpointRequest.newBuilder();
        left.forEach(c ->
                request.addCheckpoints(
                        LeaseCheckpoint.newBuilder()
                                .setID(c.id())
                                .setRemainingTTL(c.remainingTtlSeconds())));
        return member.proposeAsRoot(InternalRaftRequest.newBuilder().setLeaseCheckpoint(request));
    }

    private CompletableFuture<Long> renewAtLeader(long id) {
        return batches()
                .renew(id)
                .thenCompose(ttl ->
                        ttl == RenewalBatches.DECLINED
                                ? renewAlone(id)
                                : CompletableFuture.completedFuture(ttl));
    }

    private synchronized RenewalBatches batches() {
        long term = member.raft().term();
        if (batches == null || batchesTerm != term) {
            batches = new RenewalBatches(body -> askLeader(RenewalBatches.PATH, body));
            batchesTerm = term;
        }
        return batches;
    }

    private CompletableFuture<Long> renewAlone(long id) {
        byte[] body = LeaseKeepAliveRequest.newBuilder().setID(id).build().toByteArray();
        return askLeader(RENEW_PATH, body)
                .thenApply(answer -> {
                    try {
                        return LeaseKeepAliveResponse.parseFrom(answer).getTTL();
                    } catch (InvalidProtocolBufferException e) {
                        throw new CompletionException(e);
                    }
                });
    }

    /** The remaining time of a lease; fails with NOT_FOUND if there is no such lease. */
    public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long id, boolean keys) {
        return retrying(
                () -> member.isLeader() ? timeToLiveHere(id, keys) : timeToLiveAtLeader(id, keys));
    }

    public CompletableFuture<LeaseTimeToLiveResponse> timeToLiveHere(long id, boolean keys) {
        return member.linearizable().thenApply(v -> lookup(id, keys));
    }

    private LeaseTimeToLiveResponse lookup(long id, boolean keys) {
        Lease lease = member.stores().lessor().lookup(id);
        if (lease == null) {
            throw ServerError.LEASE_NOT_FOUND.exception();
        }
        if (!member.stores().lessor().isPrimary()) {
            throw ServerError.LEADER_CHANGED.exception();
        }
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder()
                        .setHeader(member.header())
                        .setID(id)
                        .setTTL(lease.remainingSeconds())
                        .setGrantedTTL(lease.ttlSeconds());
        if (keys) {
            lease.keys().forEach(key -> response.addKeys(ByteString.copyFrom(key)));
        }
        return response.build();
    }

    private CompletableFuture<LeaseTimeToLiveResponse> timeToLiveAtLeader(long id, boolean keys) {
        LeaseInternalRequest request =
                LeaseInternalRequest.newBuilder()
                        .setLeaseTimeToLiveRequest(
                                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys))
                        .build();
        return askLeader(ASK_PATH, request.toByteArray())
                .thenApply(answer -> {
                    try {
                        return LeaseInternalResponse.parseFrom(answer).getLeaseTimeToLiveResponse();
                    } catch (InvalidProtocolBufferException e) {
                        throw new CompletionException(e);
                    }
                });
    }

    /**
     * The term must be read at the time of sending. An older reading wouldn't prove that the leader
     * was still in office when the clients asked.
     */
    private CompletableFuture<byte[]> askLeader(String path, byte[] body) {
        RaftStatus now = member.raft();
        Member leader = member.stores().cluster().member(now.lead());
        if (leader == null || leader.peerUrls().isEmpty()) {
            return CompletableFuture.failedFuture(ServerError.NO_LEADER.exception());
        }
        Map<String, String> headers =
                Map.of(
                        PeerHeaders.SERVER_FROM,
                        Ids.hex(member.memberId()),
                        TERM_HEADER,
                        Long.toHexString(now.term()));
        return peers.askAboutLease(leader, path, headers, body)
                .thenApply(answer -> {
                    if (answer.status() == NOT_FOUND) {
                        throw ServerError.LEASE_NOT_FOUND.exception();
                    }
                    if (answer.status() != 200) {
                        throw ServerError.LEADER_CHANGED.exception();
                    }
                    return answer.body();
                });
    }

    /** Retries until the request's time-out, because the leader may be changing. */
    private <T> CompletableFuture<T> retrying(Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> future = new CompletableFuture<>();
        long deadline = System.nanoTime() + member.config().timing().request().toNanos();
        attempt(work, future, deadline);
        return future;
    }

    private <T> void attempt(
            Supplier<CompletableFuture<T>> work, CompletableFuture<T> future, long deadline) {
        CompletableFuture<T> attempt;
        try {
            attempt = work.get();
        } catch (RuntimeException e) {
            attempt = CompletableFuture.failedFuture(e);
        }
        attempt.whenComplete((value, failure) -> {
            if (failure == null) {
                future.complete(value);
            } else if (isFinal(failure) || member.isStopped()) {
                future.completeExceptionally(Futures.cause(failure));
            } else if (System.nanoTime() - deadline >= 0) {
                boolean leaderless = ServerError.NO_LEADER.caused(failure);
                future.completeExceptionally(
                        (leaderless ? ServerError.NO_LEADER : ServerError.TIMEOUT).exception());
            } else {
                attemptLater(work, future, deadline);
            }
        });
    }

    private <T> void attemptLater(
            Supplier<CompletableFuture<T>> work, CompletableFuture<T> future, long deadline) {
        try {
            member.runtime()
                    .loops()
                    .schedule(
                            () -> attempt(work, future, deadline),
                            RETRY_MILLIS,
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            future.completeExceptionally(ServerError.STOPPED.exception());
        }
    }

    /** Whether this member or the leader has found no such lease. */
    public static boolean isNotFound(Throwable failure) {
        return (Futures.cause(failure) instanceof LeaseException e
                        && e.code() == LeaseException.Code.NOT_FOUND)
                || ServerError.LEASE_NOT_FOUND.caused(failure);
    }

    private static boolean isFinal(Throwable failure) {
        return (Futures.cause(failure) instanceof LeaseException e
                        && e.code() != LeaseException.Code.NOT_PRIMARY)
                || ServerError.LEASE_NOT_FOUND.caused(failure)
                || ServerError.STOPPED.caused(failure);
    }
}
