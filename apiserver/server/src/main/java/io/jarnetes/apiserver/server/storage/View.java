package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a resource at a revision.
 *
 * @param broken the values below the resource's prefix that can't be decoded, by key
 * @param index of the same objects; null until a client has needed it
 */
record View(
        SortedSnapshot<StoredObject> objects,
        SortedSnapshot<Broken> broken,
        long revision,
        @Nullable FieldIndex index) {

    /**
     * The revision of an etcd that nobody has written to, so a new cluster needn't read anything.
     */
    private static final long FIRST_REVISION = 1;

    /**
     * A value that isn't an object; people write such ones with {@code etcdctl put}.
     *
     * @param why names the key
     * @param last the object that was there before, if it is known
     */
    record Broken(StorageException why, @Nullable StoredObject last) {}

    /**
     * Reads the state of etcd at one revision.
     *
     * @param at the revision, 0 for the newest
     * @throws StorageException EXPIRED if that revision has been compacted
     */
    static View load(EtcdKv kv, String prefix, ObjectDecoder decoder, long at) {
        if (at == FIRST_REVISION) {
            return new View(SortedSnapshot.empty(), SortedSnapshot.empty(), at, null);
        }
        Loading loading = new Loading(decoder);
        long revision = kv.scan(prefix, EtcdKv.prefixEnd(prefix), at, loading);
        return new View(loading.objects, loading.broken, revision, null);
    }

    /** The same, but reads the newest state if that revision has been compacted. */
    static View loadOrNewest(EtcdKv kv, String prefix, ObjectDecoder decoder, long at) {
        try {
            return load(kv, prefix, decoder, at);
        } catch (StorageException e) {
            if (at == 0 || e.kind() != StorageException.Kind.EXPIRED) {
                throw e;
            }
            return load(kv, prefix, decoder, 0);
        }
    }

    /** Collects the objects while they are read. */
    private static final class Loading implements Consumer<EtcdKv.Kv> {
        private final ObjectDecoder decoder;
        private SortedSnapshot<StoredObject> objects = SortedSnapshot.empty();
        private SortedSnapshot<Broken> broken = SortedSnapshot.empty();

        Loading(ObjectDecoder decoder) {
            this.decoder = decoder;
        }

        @Override
        public void accept(EtcdKv.Kv kv) {
            try {
                StoredObject object = decoder.decode(kv.key(), kv.value(), kv.modRevision());
                objects = objects.with(kv.key(), object);
            } catch (StorageException e) {
                broken = broken.with(kv.key(), new Broken(e, null));
            }
        }
    }

    /** Fails if a value in this range can't be decoded. */
    void check(String from, String end) {
        broken.visit(
                from,
                end,
                each -> {
                    throw each.why();
                });
    }

    /**
     * @param limit 0 for none
     * @param keep gets this view if another page follows
     */
    Listing page(Selection selection, String from, long limit, Consumer<View> keep) {
        List<StoredObject> items = select(selection, from, limit);
        String next =
                limit > 0 && items.size() == limit ? items.getLast().key() + '\0' : selection.end();
        int left = objects.countBetween(next, selection.end());
        check(from, left == 0 ? selection.end() : next);
        if (left > 0) {
            keep.accept(this);
        }
        return Listing.page(items, revision, selection, next, left);
    }

    private List<StoredObject> select(Selection selection, String from, long limit) {
        Selection.Field field = selection.field();
        SortedSnapshot<StoredObject> candidates =
                index == null || field == null ? objects : index.objects(field.value());
        List<StoredObject> items = new ArrayList<>();
        candidates.visit(
                from,
                selection.end(),
                object -> {
                    if (selection.matches(object)) {
                        items.add(object);
                    }
                    return limit <= 0 || items.size() < limit;
                });
        return items;
    }

    /** The initial events of a watch with this selection. */
    Iterator<WatchEvent> additions(Selection selection) {
        Iterator<StoredObject> left = select(selection, selection.keyPrefix(), 0).iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return left.hasNext();
            }

            @Override
            public WatchEvent next() {
                return new WatchEvent.Change(WatchEvent.Type.ADDED, left.next());
            }
        };
    }
}
