package io.jarnetes.apiserver.server.storage.etcd;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The operations that the storage needs from etcd. They block, and all of them throw {@link
 * StorageException}: UNAVAILABLE or TIMEOUT when no member responds, EXPIRED for a compacted
 * revision.
 */
public interface EtcdKv {

    /**
     * A key at a revision.
     *
     * @param modRevision the revision of its last write
     * @param version how often it has been written since its creation
     */
    record Kv(String key, byte[] value, long modRevision, long createRevision, long version) {}

    /** The result of a linearizable read; {@code kv} is null if the key doesn't exist. */
    record Got(@Nullable Kv kv, long revision) {}

    /**
     * @param count the number of keys in the whole range, at that revision
     * @param revision the store's revision at the time of the read, which can be newer than the one
     *     that was read
     */
    record Page(List<Kv> kvs, boolean more, long count, long revision) {}

    /**
     * The result of a conditional write.
     *
     * @param current the key's current state if the write failed; null if the key doesn't exist
     */
    record Outcome(boolean succeeded, @Nullable Kv current, long revision) {}

    /**
     * A change in a watch.
     *
     * @param kv for a deletion it has no value, and the modRevision is that of the deletion
     * @param previous the state before, in {@link #watchWithPrevious}, unless it is compacted
     */
    record Event(boolean deleted, Kv kv, @Nullable Kv previous) {
        public boolean created() {
            return !deleted && kv.version() == 1;
        }
    }

    /**
     * A message of a watch: events of one or several revisions, in order, or none (progress).
     *
     * @param revision all events up to it have been delivered
     */
    record Batch(List<Event> events, long revision) {}

    /** A running watch. */
    interface Watch extends AutoCloseable {
        @Override
        void close();
    }

    /** Receives what a watch delivers, on a thread of the client; must not block. */
    interface Listener {
        void onBatch(Batch batch);

        /** The watch has ended: EXPIRED if its revision has been compacted. */
        void onFailure(StorageException failure);
    }

    Got get(String key);

    /**
     * The keys from {@code from}, inclusive, to {@code end}, exclusive, in order.
     *
     * @param limit 0 for none
     * @param revision 0 for the newest
     */
    Page range(String from, String end, long limit, long revision);

    /**
     * Passes all keys from {@code from}, inclusive, to {@code end}, exclusive, in order, to {@code
     * sink}, as they were at one revision. It reads them in parts.
     *
     * @param revision 0 for the newest
     * @return the revision at which it read them
     */
    default long scan(String from, String end, long revision, Consumer<Kv> sink) {
        String next = from;
        long at = revision;
        long keys = PageSizes.FIRST_KEYS;
        while (true) {
            Page page = range(next, end, keys, at);
            at = at == 0 ? page.revision() : at;
            page.kvs().forEach(sink);
            if (!page.more()) {
                return at;
            }
            next = page.kvs().getLast().key() + '\0';
            keys = Math.min(PageSizes.keysAfter(page.kvs()), PageSizes.SCAN_KEYS);
        }
    }

    /** The current revision of the store, by a linearizable read. */
    long revision();

    /**
     * Writes if the key's modRevision is {@code expected}; 0 stands for "must not exist".
     *
     * @param lease 0 for none
     */
    Outcome putIf(String key, byte[] value, long expected, long lease);

    Outcome deleteIf(String key, long expected);

    /** Writes unconditionally and returns the revision. */
    long put(String key, byte[] value, long lease);

    /** Deletes unconditionally. */
    void delete(String key);

    /** Like {@link #putIf}, but compares the key's version. Apiservers use it to share a task. */
    Outcome putIfVersion(String key, byte[] value, long expectedVersion);

    /**
     * Watches all keys with a prefix.
     *
     * @param start the first revision whose events are delivered
     */
    Watch watch(String prefix, long start, Listener listener);

    /** The same with each key's previous state, and without reports of progress. */
    Watch watchWithPrevious(String prefix, long start, Listener listener);

    /** Asks etcd to send the current revision to all watches; may be ignored. */
    void requestProgress();

    /** Creates a lease and returns its ID. */
    long grant(long ttlSeconds);

    /** Compacts the history before this revision. */
    void compact(long revision);

    /** The first key after all those that begin with {@code prefix}. */
    static String prefixEnd(String prefix) {
        char last = prefix.charAt(prefix.length() - 1);
        return prefix.substring(0, prefix.length() - 1) + (char) (last + 1);
    }
}
