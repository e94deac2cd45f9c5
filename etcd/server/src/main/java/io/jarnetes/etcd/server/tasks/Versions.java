package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.membershippb.ClusterVersionSetRequest;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.membership.DowngradeInfo;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.VersionNumbers;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the cluster's version up to date. The leader sets it to the lowest one that all members
 * have, or to the target of a downgrade, and ends a downgrade when all members run that target.
 */
public final class Versions {
    /** The cluster's version until all members have reported theirs. */
    private static final String LEAST = "3.0.0";

    private final EtcdMember member;
    private final PeerClient peers;
    private final Log log;
    private final AtomicBoolean running = new AtomicBoolean();

    public Versions(EtcdMember member, PeerClient peers, Log log) {
        this.member = member;
        this.peers = peers;
        this.log = log;
    }

    private RaftCluster cluster() {
        return member.stores().cluster();
    }

    /**
     * Decides on a new cluster version and proposes it, if this member leads and no other check is
     * running.
     */
    void check() {
        if (!member.isLeader() || !running.compareAndSet(false, true)) {
            return;
        }
        // Everything happens within the chain, so that {@code running} is reset after any failure.
        member.supervisor()
                .watch(
                        CompletableFuture.completedFuture(this)
                                .thenCompose(Versions::memberVersions)
                                .thenCompose(this::decide)
                                .whenComplete((done, failure) -> {
                                    running.set(false);
                                    if (failure != null && !member.isStopped()) {
                                        log.warn(
                                                "failed to decide the cluster version",
                                                "error",
                                                failure);
                                    }
                                }));
    }

    /** The minor versions that members run; empty while one of them does not answer. */
    private CompletableFuture<SortedSet<Integer>> memberVersions() {
        List<CompletableFuture<String>> answers =
                cluster().members().stream().map(this::serverVersion).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(v -> {
                    SortedSet<Integer> minors = new TreeSet<>();
                    answers.forEach(answer -> minors.add(VersionNumbers.minor(answer.join())));
                    return minors.contains(-1) ? new TreeSet<>() : minors;
                });
    }

    private CompletableFuture<String> serverVersion(Member other) {
        if (other.id() == member.memberId()) {
            return CompletableFuture.completedFuture(member.config().compatibility().version());
        }
        return peers.version(other).thenApply(v -> v == null ? "" : v.server());
    }

    private CompletableFuture<Void> decide(SortedSet<Integer> running) {
        String now = cluster().version();
        String minimum = running.isEmpty() ? null : "3." + running.first() + ".0";
        DowngradeInfo downgrade = cluster().downgradeInfo();
        if (now == null) {
            return set(minimum == null ? LEAST : minimum);
        }
        if (minimum == null) {
            return CompletableFuture.completedFuture(null);
        }
        if (downgrade.enabled()) {
            return downgrade(now, running, downgrade.targetVersion());
        }
        return VersionNumbers.minor(now) < VersionNumbers.minor(minimum)
                ? set(minimum)
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> downgrade(
            String now, SortedSet<Integer> running, String target) {
        if (!target.equals(now)) {
            return VersionNumbers.minor(now) == VersionNumbers.minor(target) + 1
                    ? set(target)
                    : CompletableFuture.completedFuture(null);
        }
        if (running.equals(Set.of(VersionNumbers.minor(target)))) {
            log.info("the cluster has been downgraded", "cluster-version", target);
            return new Downgrades(member).set(false, "");
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> set(String version) {
        return member.proposeAsRoot(
                        InternalRaftRequest.newBuilder()
                                .setClusterVersionSet(
                                        ClusterVersionSetRequest.newBuilder().setVer(version)))
                .thenAccept(done ->
                        log.info(
                                "cluster version is updated",
                                "cluster-version",
                                "3." + VersionNumbers.minor(version)));
    }
}
