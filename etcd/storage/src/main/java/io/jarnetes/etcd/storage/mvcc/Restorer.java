package io.jarnetes.etcd.storage.mvcc;

import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BadPairException;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.backend.View;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.index.KeyIndex;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValueCodec;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import java.lang.foreign.MemorySegment;

/**
 * Builds the index from a backend. Also finds the current revision, the compactions and the leases
 * of the keys.
 */
final class Restorer {
    private final Backend backend;
    private final KeyIndex index = new KeyIndex(System.identityHashCode(this));
    private final Lessor lessor;
    private Revision last = new Revision(0, 0);
    private long currentRevision = 1;
    private long finishedCompactRevision = -1;
    private long scheduledCompactRevision = -1;

    Restorer(Backend backend, Lessor lessor) {
        this.backend = backend;
        this.lessor = lessor;
    }

    KeyIndex index() {
        return index;
    }

    long currentRevision() {
        return currentRevision;
    }

    long finishedCompactRevision() {
        return finishedCompactRevision;
    }

    long scheduledCompactRevision() {
        return scheduledCompactRevision;
    }

    void run() {
        try (View view = backend.view()) {
            finishedCompactRevision = readRevision(view, Meta.FINISHED_COMPACT_REV);
            scheduledCompactRevision = readRevision(view, Meta.SCHEDULED_COMPACT_REV);
            view.scanStored(
                    Bucket.KEY,
                    Revision.encode(1),
                    null,
                    (key, value) -> {
                        add(key, value);
                        return true;
                    });
        }
        index.restored();
        // The newest revisions may have been tombstones that a compaction removed.
        currentRevision =
                Math.max(
                        currentRevision,
                        Math.max(finishedCompactRevision, scheduledCompactRevision));
    }

    private static long readRevision(View view, String name) {
        Revision stored = view.get(Bucket.META, Meta.key(name), Revision::decode);
        return stored == null ? -1 : stored.main();
    }

    private void add(byte[] key, MemorySegment value) {
        Revision revision = Revision.decode(key);
        if (revision.compareTo(last) <= 0) {
            // The index relies on rising revisions, and bbolt's pages have no checksum that would
            // reveal damage.
            throw new BadPairException(
                    "follows revision " + last.main() + "/" + last.sub() + ", but isn't greater");
        }
        last = revision;
        boolean tombstone = Revision.isTombstone(key);
        KeyValue kv = KeyValueCodec.read(value).withoutValue();
        index.restore(kv, revision, tombstone);
        currentRevision = revision.main();
        // Like upstream, ignore leases that no longer exist.
        boolean leased = kv.lease() != 0 && !tombstone && lessor.exists(kv.lease());
        lessor.attach(leased ? kv.lease() : 0, kv.key());
    }
}
