package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeRequest;
import io.jarnetes.etcd.server.member.EtcdMember;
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
        List<Lessor.Checkpoint> due = lessor.dueCheckpoints(MAX_CHECKPOINTS);
        if (!due.isEmpty()) {
            Leases.checkpoint(member, due);
        }
    }

    void checkV2Keys() {
        V2Store v2 = member.stores().v2();
        if (v2 != null && member.isLeader() && v2.hasExpirations()) {
            // If this proposal is lost, the next round makes another.
            member.expireV2(Instant.now());
        }
    }
}
