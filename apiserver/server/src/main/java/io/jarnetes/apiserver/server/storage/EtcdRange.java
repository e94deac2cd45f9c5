package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.PageSizes;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The selected objects at one revision, which are read from etcd in parts whenever they are needed.
 *
 * @param from the first key
 * @param largestBytes the size of the largest object that the resource is known to have had
 */
record EtcdRange(
        EtcdKv kv,
        Function<EtcdKv.Kv, StoredObject> decode,
        Selection selection,
        String from,
        long revision,
        long largestBytes)
        implements Iterable<StoredObject> {

    /** A larger list isn't held in memory, but read again while it is sent. */
    static final long HELD_BYTES = 4 << 20;

    /**
     * @param limit 0 for none
     */
    Listing page(long limit) {
        Cursor cursor = new Cursor(limit);
        List<StoredObject> held = new ArrayList<>();
        long bytes = 0;
        int size = 0;
        while (cursor.hasNext()) {
            StoredObject object = cursor.next();
            size++;
            bytes += object.json().length;
            if (bytes <= HELD_BYTES) {
                held.add(object);
            } else if (limit <= 0 && selection.all()) {
                return Listing.whole(
                        new LazyItems(Math.toIntExact(size + cursor.keysLeft), this), revision);
            }
        }
        List<StoredObject> items =
                size == held.size() ? held : new LazyItems(size, () -> new Cursor(limit));
        return Listing.page(items, revision, selection, cursor.at, cursor.keysLeft);
    }

    @Override
    public Iterator<StoredObject> iterator() {
        return new Cursor(0);
    }

    private EtcdKv.Page read(String at, long keys) {
        try {
            return kv.range(at, selection.end(), keys, revision);
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.TOO_LARGE_REVISION) {
                throw StorageException.tooLarge(revision, kv.revision());
            }
            if (e.kind() != StorageException.Kind.EXPIRED) {
                throw e;
            }
            // The client gets nothing of this page, so it must go on at its first key.
            String start = from.substring(selection.keyPrefix().length());
            throw new ContinueExpiredException(
                    e,
                    start.isEmpty()
                            ? ""
                            : new ContinueToken(ContinueToken.INCONSISTENT, start).encode());
        }
    }

    private final class Cursor implements Iterator<StoredObject> {
        private final ArrayDeque<EtcdKv.Kv> part = new ArrayDeque<>();
        private String at = from;
        private long partKeys = PageSizes.FIRST_KEYS;
        private long keysLeft = Long.MAX_VALUE;
        private long wanted;
        private @Nullable StoredObject found;

        Cursor(long limit) {
            wanted = limit > 0 ? limit : Long.MAX_VALUE;
        }

        @Override
        public boolean hasNext() {
            while (found == null && wanted > 0 && keysLeft > 0) {
                EtcdKv.Kv each = part.poll();
                if (each == null) {
                    readPart();
                } else {
                    keysLeft--;
                    at = each.key() + '\0';
                    StoredObject object = decode.apply(each);
                    found = selection.matches(object) ? object : null;
                }
            }
            return found != null;
        }

        private void readPart() {
            long keys = Math.min(partKeys, PageSizes.mostKeys(largestBytes));
            EtcdKv.Page page = read(at, selection.all() ? Math.min(keys, wanted) : keys);
            part.addAll(page.kvs());
            keysLeft = page.count();
            if (page.more()) {
                partKeys = PageSizes.keysAfter(page.kvs());
            }
        }

        @Override
        public StoredObject next() {
            StoredObject object = hasNext() ? found : null;
            if (object == null) {
                throw new NoSuchElementException();
            }
            found = null;
            wanted--;
            return object;
        }
    }
}
