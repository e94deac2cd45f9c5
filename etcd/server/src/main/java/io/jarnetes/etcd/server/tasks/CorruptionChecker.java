package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest.AlarmAction;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.tasks.PeerClient.PeerHash;
import io.jarnetes.etcd.storage.mvcc.KeyValueHash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Compares this member's data with that of the others by hashes, and raises the alarm CORRUPT, as
 * upstream does: at the start ({@code InitialCorruptCheck}), every {@code --corrupt-check-time},
 * and after compactions ({@code CompactHashCheck}). The checks wait for answers, so each runs on
 * its own thread.
 */
public final class CorruptionChecker {
    private final EtcdMember member;
    private final PeerClient peers;
    private final Log log;
    private final AtomicBoolean comparingAll = new AtomicBoolean();
    private final AtomicBoolean comparingCompactions = new AtomicBoolean();
    private long checkedRevision;

    public CorruptionChecker(EtcdMember member, PeerClient peers, Log log) {
        this.member = member;
        this.peers = peers;
        this.log = log;
    }

    private List<PeerHash> peerHashes(long revision) {
        var cluster = member.stores().cluster();
        return cluster.members().stream()
                .filter(other -> other.id() != member.memberId())
                .map(other -> peers.hash(other, cluster.clusterId(), revision))
                // Send all requests before waiting for the first answer.
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private static String hash(int hash) {
        return Integer.toUnsignedString(hash);
    }

    /**
     * Compares the data before the member serves requests. Peers that don't answer or have
     * compacted to another revision are left out.
     *
     * @throws BootException if a peer has other data at the same revisions
     */
    public void initial() {
        String self = Ids.hex(member.memberId());
        log.info("starting initial corruption check", "local-member-id", self);
        KeyValueHash own = member.stores().mvcc().hashByRev(0);
        int mismatches = 0;
        for (PeerHash peer : peerHashes(own.revision())) {
            if (!peer.answered()) {
                log.warn(
                        "cannot fetch hash from remote peer",
                        "local-member-id",
                        self,
                        "local-member-revision",
                        own.revision(),
                        "remote-peer-id",
                        Ids.hex(peer.id()),
                        "error",
                        peer.failure());
            } else if (peer.hash() != own.hash()) {
                boolean comparable = peer.compactRevision() == own.compactRevision();
                mismatches += comparable ? 1 : 0;
                log.warn(
                        comparable
                                ? "found different hash values from remote peer"
                                : "found different compact revision values from remote peer",
                        "local-member-id",
                        self,
                        "local-member-revision",
                        own.revision(),
                        "local-member-compact-revision",
                        own.compactRevision(),
                        "local-member-hash",
                        hash(own.hash()),
                        "remote-peer-id",
                        Ids.hex(peer.id()),
                        "remote-peer-revision",
                        peer.revision(),
                        "remote-peer-compact-revision",
                        peer.compactRevision(),
                        "remote-peer-hash",
                        hash(peer.hash()));
            }
        }
        if (mismatches > 0) {
            throw new BootException(self + " found data inconsistency with peers");
        }
        log.info("initial corruption checking passed; no corruption", "local-member-id", self);
    }

    /** Compares all data; only on the leader. */
    void periodic() {
        inBackground(comparingAll, this::compareAll);
    }

    /** Compares the hashes of the last compactions; only on the leader. */
    void compactHash() {
        inBackground(comparingCompactions, this::compareCompactions);
    }

    /** Runs a check unless the previous one of its kind is still running. */
    private void inBackground(AtomicBoolean running, Runnable check) {
        if (!member.isLeader() || !running.compareAndSet(false, true)) {
            return;
        }
        Thread.ofVirtual()
                .name("corruption-check")
                .start(() -> {
                    try {
                        check.run();
                    } catch (RuntimeException e) {
                        Throwable cause = e instanceof CompletionException ? e.getCause() : e;
                        log.warn("failed to check hash KV", "error", cause);
                    } finally {
                        running.set(false);
                    }
                });
    }

    private void compareAll() {
        var mvcc = member.stores().mvcc();
        KeyValueHash before = mvcc.hashByRev(0);
        List<PeerHash> others = peerHashes(before.revision());
        member.linearizable().join();
        KeyValueHash after = mvcc.hashByRev(0);
        long revision = mvcc.revision();
        boolean same =
                after.revision() == before.revision()
                        && after.compactRevision() == before.compactRevision();
        if (same && after.hash() != before.hash()) {
            log.warn(
                    "found hash mismatch",
                    "revision-1",
                    before.revision(),
                    "hash-1",
                    hash(before.hash()),
                    "hash-2",
                    hash(after.hash()));
            alarm(member.memberId());
            return;
        }
        int checked = 0;
        for (PeerHash peer : others) {
            if (peer.answered()) {
                checked++;
                String fault = fault(peer, before, after, revision);
                if (!fault.isEmpty()) {
                    log.warn(
                            fault,
                            "leader-revision",
                            revision,
                            "leader-compact-revision",
                            after.compactRevision(),
                            "leader-hash",
                            hash(before.hash()),
                            "follower-revision",
                            peer.revision(),
                            "follower-compact-revision",
                            peer.compactRevision(),
                            "follower-hash",
                            hash(peer.hash()),
                            "follower-peer-id",
                            Ids.hex(peer.id()));
                    alarm(peer.id());
                    break;
                }
            }
        }
        log.info("finished peer corruption check", "number-of-peers-checked", checked);
    }

    private static String fault(
            PeerHash peer, KeyValueHash before, KeyValueHash after, long revision) {
        if (peer.revision() > revision) {
            return "revision from follower must be less than or equal to leader's";
        }
        if (peer.compactRevision() > after.compactRevision()) {
            return "compact revision from follower must be less than or equal to leader's";
        }
        return peer.compactRevision() == before.compactRevision() && peer.hash() != before.hash()
                ? "same compact revision then hashes must match"
                : "";
    }

    private void compareCompactions() {
        List<KeyValueHash> unchecked =
                member.stores().mvcc().compactionHashes().stream()
                        .filter(hash -> hash.revision() > checkedRevision)
                        .sorted(Comparator.comparingLong(KeyValueHash::revision).reversed())
                        .toList();
        int checked = 0;
        for (KeyValueHash hash : unchecked) {
            List<PeerHash> others = peerHashes(hash.revision());
            checked++;
            if (!others.isEmpty() && compared(hash, others)) {
                break;
            }
        }
        log.info("finished compaction hash check", "number-of-hashes-checked", checked);
    }

    /**
     * Compares the hashes of one revision; returns whether the check is finished. If some peers
     * couldn't be compared, an older revision may be better.
     */
    private boolean compared(KeyValueHash own, List<PeerHash> others) {
        Map<Integer, List<Long>> members = new HashMap<>();
        members.computeIfAbsent(own.hash(), h -> new ArrayList<>()).add(member.memberId());
        int compared = 0;
        for (PeerHash peer : others) {
            if (peer.answered() && peer.compactRevision() == own.compactRevision()) {
                compared++;
                members.computeIfAbsent(peer.hash(), h -> new ArrayList<>()).add(peer.id());
            }
        }
        if (members.size() == 1) {
            if (compared == others.size()) {
                log.info(
                        "successfully checked hash on whole cluster",
                        "number-of-peers-checked",
                        compared,
                        "revision",
                        own.revision(),
                        "compactRevision",
                        own.compactRevision());
                checkedRevision = own.revision();
                return true;
            }
            return false;
        }
        raiseAlarms(own, members, (others.size() + 1) / 2 + 1);
        return true;
    }

    /**
     * Raises the alarm for the members that differ from the majority. Without a majority, any
     * member may be corrupt, so the alarm names none.
     */
    private void raiseAlarms(KeyValueHash own, Map<Integer, List<Long>> members, int quorum) {
        Map<Integer, List<Long>> mismatched = new TreeMap<>(members);
        boolean majority = mismatched.values().removeIf(ids -> ids.size() >= quorum);
        if (!majority) {
            alarm(0);
        }
        mismatched.forEach((hash, ids) -> {
            log.error(
                    "Detected compaction hash mismatch",
                    "leader-id",
                    Ids.hex(member.memberId()),
                    "leader-revision",
                    own.revision(),
                    "leader-compact-revision",
                    own.compactRevision(),
                    "leader-hash",
                    hash(own.hash()),
                    "peer-hash",
                    hash(hash),
                    "peer-ids",
                    String.join(",", ids.stream().map(Ids::hex).toList()),
                    "quorum-exist",
                    majority);
            if (majority) {
                ids.forEach(this::alarm);
            }
        });
    }

    private void alarm(long id) {
        member.proposeAsRoot(
                InternalRaftRequest.newBuilder()
                        .setAlarm(
                                AlarmRequest.newBuilder()
                                        .setMemberID(id)
                                        .setAction(AlarmAction.ACTIVATE)
                                        .setAlarm(AlarmType.CORRUPT)));
    }
}
