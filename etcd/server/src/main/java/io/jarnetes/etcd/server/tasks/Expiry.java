package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeRequest;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.RaftStatus;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.time.Instant;
import java.util.List;

/** Proposes to remove what has outlived its time to live. Only the leader does this. */
final class Expiry {
    private static final int MAX_REVOKES = 1_000;
    private static final int MAX_CHECKPOINTS = 1_000;

    private final EtcdMember member;
    private final Log log;

    Expiry(EtcdMember member, Log log) {
        this.member = member;
        this.log = log;
    }

    /** Revokes expired leases, and records the remaining time of those that are due. */
    void checkLeases() {
        RaftStatus before = member.raft();
        if (before.lead() != member.memberId()) {
            return;
        }
        Lessor lessor = member.stores().lessor();
        List<Long> expired = lessor.expired(MAX_REVOKES);
        List<Lessor.Checkpoint> due = lessor.dueCheckpoints(MAX_CHECKPOINTS);
        if (expired.isEmpty() && due.isEmpty()) {
            return;
        }
        // After a pause this member may only believe that it leads. Raft would pass its proposals
        // on to the new leader, at which the leases have been renewed meanwhile.
        member.supervisor()
                .watch(
                        member.linearizable()
                                .thenRun(() -> {
                                    if (member.isLeader()
                                            && member.raft().term() == before.term()) {
                                        expired.forEach(this::revoke);
                                        if (!due.isEmpty()) {
                                            Leases.checkpoint(member, due);
                                        }
                                    }
                                }));
    }

    private void revoke(long id) {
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

    void checkV2Keys() {
        V2Store v2 = member.stores().v2();
        if (v2 != null && member.isLeader() && v2.hasExpirations()) {
            // If this proposal is lost, the next round makes another.
            member.expireV2(Instant.now());
        }
    }
}
