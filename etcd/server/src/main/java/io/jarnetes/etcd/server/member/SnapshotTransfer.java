package io.jarnetes.etcd.server.member;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.boot.BootState;
import io.jarnetes.etcd.server.boot.StoreOpener;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.peer.SnapshotMessage;
import io.jarnetes.etcd.server.peer.Transport;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.membership.V2Snapshot;

/**
 * Sends the database to followers, and replaces this member's database with one from the leader.
 * Runs on the apply thread.
 */
final class SnapshotTransfer {
    private final BootState boot;
    private final Stores stores;
    private final StoreOpener opener;
    private final EtcdRuntime runtime;
    private final Log log;

    SnapshotTransfer(BootState boot, StoreOpener opener, EtcdRuntime runtime, Log log) {
        this.boot = boot;
        this.stores = boot.stores();
        this.opener = opener;
        this.runtime = runtime;
        this.log = log;
    }

    /**
     * Sends the present database.
     *
     * @param message the core's message, without the database
     * @param snapshot describes the database, which must be committed
     */
    void send(Transport network, Message message, Snapshot snapshot) {
        Backend.Snapshot database = stores.backend().snapshot();
        Message merged = message.toBuilder().snapshot(snapshot).build();
        log.info(
                "sending merged snapshot",
                "from",
                Ids.hex(message.from()),
                "to",
                Ids.hex(message.to()),
                "bytes",
                database.size());
        network.sendSnapshot(
                new SnapshotMessage(merged, new SnapshotStream(database), database.size()));
    }

    /** Replaces this member's database with the received one from the leader. */
    void install(Snapshot snapshot) {
        long index = snapshot.metadata().index();
        Backend old = stores.backend();
        while (old.pending() > 0 && !old.commit()) {
            Thread.onSpinWait();
        }
        if (!opener.takeReceived(boot.snapshotter(), index)) {
            throw new IllegalStateException(
                    "the leader's snapshot at " + index + " came without its database");
        }
        Backend fresh = opener.backend();
        log.info("applySnapshot: opened snapshot backend", "snapshot-index", index);
        stores.restore(fresh);
        if (snapshot.data().length > 0) {
            stores.cluster().adopt(V2Snapshot.decode(snapshot.data()));
        }
        StoreOpener.recoverV2(stores, snapshot);
        runtime.commits().execute(old::close);
        release(index);
    }

    /**
     * Deletes received databases from before this index. This is done only after the stores use a
     * newer one, because several databases may arrive before the first is used.
     */
    void release(long index) {
        boot.snapshotter().releaseDatabases(index);
    }
}
