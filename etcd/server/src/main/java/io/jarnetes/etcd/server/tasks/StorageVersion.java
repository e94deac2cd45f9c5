package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.membership.VersionNumbers;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the version of the database at that of the cluster, as members do from 3.6 on.
 *
 * <p>During a downgrade, the lower storage version tells the operator that an older program can
 * start on this directory. So it is written only after the snapshot that hides the newer version's
 * entries from that program.
 */
final class StorageVersion {
    private final EtcdMember member;
    private final Log log;

    /** The cluster's version at the last check. */
    private volatile @Nullable String checked;

    StorageVersion(EtcdMember member, Log log) {
        this.member = member;
        this.log = log;
    }

    /** Cheap enough to follow every batch of entries. */
    void checkIfChanged() {
        if (!Objects.equals(checked, member.stores().cluster().version())) {
            check();
        }
    }

    void check() {
        if (member.applied() < member.stores().backend().consistentIndex()) {
            return; // A snapshot that a crash has prevented is taken after the replay.
        }
        String version = member.stores().cluster().version();
        checked = version;
        if (member.config().compatibility() == Compatibility.V3_5
                || version == null
                || VersionNumbers.minor(version) < 5) {
            return;
        }
        int change =
                VersionNumbers.minor(version)
                        - VersionNumbers.minor(member.stores().storageVersion());
        if (change > 0) {
            member.supervisor().watch(member.onApply(stores -> write(stores, version)));
        } else if (change < 0) {
            member.supervisor()
                    .watch(
                            snapshotsSaved()
                                    .thenCompose(saved ->
                                            member.onApply(stores -> lower(stores, version))));
        }
    }

    /** A snapshot goes from the apply thread to the raft thread, and both work in order. */
    private CompletableFuture<?> snapshotsSaved() {
        return member.onApply(stores -> stores).thenCompose(stores -> member.raftStatus());
    }

    private boolean lower(Stores stores, String version) {
        if (!write(stores, version)) {
            return false;
        }
        stores.commitAll();
        if (stores.cluster().downgradeInfo().enabled()) {
            log.info(
                    "The server is ready to downgrade",
                    "target-version",
                    version,
                    "server-version",
                    member.config().compatibility().version());
        }
        return true;
    }

    /** Returns false if there is nothing to do any more. */
    private boolean write(Stores stores, String version) {
        if (!version.equals(stores.cluster().version())
                || version.equals(stores.storageVersion())) {
            return false;
        }
        stores.setStorageVersion(version);
        log.info("updated storage version", "new-storage-version", version);
        return true;
    }
}
