package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.membershippb.ClusterVersionSetRequest;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.config.VersionNumbers;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.membership.DowngradeInfo;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the cluster's version and that of the database up to date. The leader sets the cluster's
 * version to the lowest one that all members have, or to the target of a downgrade. Each member
 * updates its own database.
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
        updateStorageVersion();
        if (!member.isLeader() || !running.compareAndSet(false, true)) {
            return;
        }
        // Everything happens within the chain, so that {@code running} is reset after any failure.
        member.supervisor()
                .watch(
                        CompletableFuture.completedFuture(this)
                                .thenCompose(Versions::membersLeast)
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

    /** The least server version of all members; null while one of them does not answer. */
    private CompletableFuture<@Nullable String> membersLeast() {
        List<CompletableFuture<String>> answers =
                cluster().members().stream().map(this::serverVersion).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(v -> {
                    @Nullable String least = null;
                    for (CompletableFuture<String> answer : answers) {
                        String version = answer.join();
                        if (version.isEmpty()) {
                            return null;
                        }
                        if (least == null
                                || VersionNumbers.minor(version) < VersionNumbers.minor(least)) {
                            least = version;
                        }
                    }
                    return least;
                });
    }

    private CompletableFuture<String> serverVersion(Member other) {
        if (other.id() == member.memberId()) {
            return CompletableFuture.completedFuture(member.config().compatibility().version());
        }
        return peers.version(other).thenApply(v -> v == null ? "" : v.server());
    }

    private CompletableFuture<Void> decide(@Nullable String least) {
        String now = cluster().version();
        String minimum = least == null ? null : "3." + VersionNumbers.minor(least) + ".0";
        DowngradeInfo downgrade = cluster().downgradeInfo();
        if (now == null) {
            return set(minimum == null ? LEAST : minimum);
        }
        if (minimum == null) {
            return CompletableFuture.completedFuture(null);
        }
        if (downgrade.enabled()) {
            return downgrade(now, minimum, downgrade.targetVersion());
        }
        return VersionNumbers.minor(now) < VersionNumbers.minor(minimum)
                ? set(minimum)
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> downgrade(String now, String minimum, String target) {
        if (!target.equals(now)) {
            return VersionNumbers.minor(now) == VersionNumbers.minor(target) + 1
                    ? set(target)
                    : CompletableFuture.completedFuture(null);
        }
        if (minimum.equals(target)) {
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
                .thenAccept(done -> updateStorageVersion());
    }

    /** Stores the cluster's version in the database, as members do from 3.6 on. */
    private void updateStorageVersion() {
        String version = cluster().version();
        if (member.config().compatibility() == Compatibility.V3_5
                || version == null
                || VersionNumbers.minor(version) < 5
                || MemberStatus.storageVersion(member).equals(stored(version))) {
            return;
        }
        member.onApply(stores -> {
            byte[] key = Meta.key(Meta.STORAGE_VERSION);
            if (stored(version).isEmpty()) {
                stores.backend().delete(Bucket.META, key);
            } else {
                stores.backend().put(Bucket.META, key, version.getBytes(StandardCharsets.US_ASCII));
            }
            return version;
        });
    }

    /**
     * The storage version for a cluster version; empty for 3.5, whose databases have no such field.
     */
    private static String stored(String clusterVersion) {
        return VersionNumbers.minor(clusterVersion) >= 6 ? clusterVersion : "";
    }
}
