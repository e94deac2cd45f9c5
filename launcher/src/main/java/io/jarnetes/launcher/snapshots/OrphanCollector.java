package io.jarnetes.launcher.snapshots;

import io.jarnetes.etcd.client.WatchListener;
import io.jarnetes.etcd.client.kv.Compare;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Op;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes objects that controllers, scheduler and nodes still create for others that a reset has
 * removed, such as an Event about a Pod. They are recognised because they mention the UID of a
 * removed object. On a busy machine, some are written long after the reset.
 */
final class OrphanCollector {

    /** When there are more UIDs than this, those of earlier resets are forgotten. */
    private static final int MOST_IDS = 100_000;

    private final Consumer<Op.Txn> store;
    private volatile Set<String> gone = Set.of();

    /**
     * @param store receives the transactions that remove objects; must not block
     */
    OrphanCollector(Consumer<Op.Txn> store) {
        this.store = store;
    }

    /**
     * Must be called before the objects are removed.
     *
     * @param removed the objects that will be removed
     * @param there the UIDs of all objects that stay or come back, and those that they mention
     */
    void expect(Collection<KeyValue> removed, Set<String> there) {
        Set<String> ids = ObjectIds.in(removed);
        if (ids.size() + gone.size() <= MOST_IDS) {
            ids = new HashSet<>(ids);
            ids.addAll(gone);
        }
        ids.removeAll(there);
        gone = ids;
    }

    /** Checks a write; called on an event loop. */
    void show(WatchListener.Event event) {
        Set<String> ids = gone;
        if (ids.isEmpty()
                || !event.created()
                || !Restoration.covers(event.kv().key())
                || Collections.disjoint(ObjectIds.in(event.kv().value()), ids)) {
            return;
        }
        byte[] key = event.kv().key();
        store.accept(
                new Op.Txn(
                        List.of(Compare.modRevisionIs(key, event.kv().modRevision())),
                        List.of(Op.delete(key)),
                        List.of()));
    }
}
