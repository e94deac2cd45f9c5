package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.log.Log;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a cache, which etcd's events change.
 *
 * <p>Invariant: a key is in {@code objects} or in {@code broken}, never in both. Threads: the
 * cache's lock guards it.
 */
final class CachedObjects {

    private final ObjectDecoder decoder;
    private final Log log;
    private SortedSnapshot<StoredObject> objects = SortedSnapshot.empty();
    private SortedSnapshot<View.Broken> broken = SortedSnapshot.empty();
    private @Nullable FieldIndex index;
    private long bytes;
    private int largestBytes;

    CachedObjects(ObjectDecoder decoder, Log log) {
        this.decoder = decoder;
        this.log = log;
    }

    SortedSnapshot<StoredObject> objects() {
        return objects;
    }

    SortedSnapshot<View.Broken> broken() {
        return broken;
    }

    /** The size of all objects' JSON. */
    long bytes() {
        return bytes;
    }

    /** The largest JSON so far. Deleted objects count, because etcd's history has them. */
    int largestBytes() {
        return largestBytes;
    }

    private void count(StoredObject object) {
        bytes += object.json().length;
        largestBytes = Math.max(largestBytes, object.json().length);
    }

    View at(long revision) {
        return new View(objects, broken, revision, index);
    }

    boolean indexed() {
        return index != null;
    }

    /** Indexes the objects from now on, until they are all replaced. */
    void index(Function<StoredObject, String> field) {
        index = new FieldIndex(field, SortedSnapshot.empty());
        objects.forEach(this::addToIndex);
    }

    private void addToIndex(StoredObject object) {
        if (index != null) {
            index = index.with(object);
        }
    }

    void replace(View loaded, String prefix) {
        index = null;
        objects = loaded.objects();
        bytes = 0;
        objects.forEach(this::count);
        broken = loaded.broken();
        broken.visit(prefix, EtcdKv.prefixEnd(prefix), this::complain);
    }

    void clear() {
        bytes = 0;
        index = null;
        objects = SortedSnapshot.empty();
        broken = SortedSnapshot.empty();
    }

    /** Returns the event for watches; null if they see nothing. */
    @Nullable CacheEvent apply(EtcdKv.Event event) {
        EtcdKv.Kv change = event.kv();
        StoredObject previous = objects.get(change.key());
        bytes -= previous == null ? 0 : previous.json().length;
        if (index != null && previous != null) {
            index = index.without(previous);
        }
        View.Broken gap = broken.get(change.key());
        if (gap != null) {
            previous = gap.last();
            broken = broken.without(change.key());
        }
        if (!event.deleted()) {
            return put(change, previous);
        }
        if (previous == null) {
            return null;
        }
        objects = objects.without(change.key());
        return CacheEvent.deleted(previous, change.modRevision());
    }

    private @Nullable CacheEvent put(EtcdKv.Kv change, @Nullable StoredObject previous) {
        StoredObject object;
        try {
            object = decoder.decode(change.key(), change.value(), change.modRevision());
        } catch (StorageException e) {
            // Watches keep the last valid state: a value that can't be decoded is neither a change
            // nor a deletion for them.
            View.Broken gap = new View.Broken(e, previous);
            objects = objects.without(change.key());
            broken = broken.with(change.key(), gap);
            complain(gap);
            return null;
        }
        objects = objects.with(change.key(), object);
        addToIndex(object);
        count(object);
        return CacheEvent.put(object, previous);
    }

    private boolean complain(View.Broken each) {
        log.error("can't read a value in etcd", "err", each.why().getMessage());
        return true;
    }
}
