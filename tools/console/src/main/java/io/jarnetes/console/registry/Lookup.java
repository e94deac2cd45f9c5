package io.jarnetes.console.registry;

import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the value that the page shows for a key at a revision. */
public record Lookup(StoreReader store, Mirror mirror) {

    /**
     * @param readAt the revision at which a command finds the pair
     */
    record Found(Pair pair, long readAt, @Nullable Long deletedAt) {
        /** The revision of the key's last write, which may be its deletion. */
        long written() {
            return deletedAt == null ? pair.revision() : deletedAt;
        }

        byte[] stored() {
            return Objects.requireNonNull(pair.value());
        }
    }

    /** The key at the revision, or as it was before its deletion. */
    Found find(String key, long revision) {
        long compacted = mirror.awaitKeys(revision).compacted();
        // A write from before a compaction is still there if it was the key's last one by then.
        long at = revision == 0 ? 0 : Math.max(revision, compacted);
        Pair pair = store.get(key, at);
        if (at > revision && (pair == null || pair.revision() > revision)) {
            throw Reads.compacted();
        }
        if (pair != null) {
            return new Found(pair, at, null);
        }
        long now = mirror.awaitJournal(revision).revision();
        long deletedAt = deletion(key, revision == 0 ? now : revision);
        pair = deletedAt > compacted ? store.get(key, deletedAt - 1) : null;
        if (pair == null) {
            throw Reads.missing(key, revision);
        }
        return new Found(pair, deletedAt - 1, deletedAt);
    }

    /** When a key that is gone at this revision was deleted; 0 if that isn't known. */
    private long deletion(String key, long revision) {
        if (store instanceof SalvagedStore salvaged) {
            // The deletion may be much older than the journal.
            return salvaged.deletion(key, revision);
        }
        KeyChange last = mirror.lastChange(key, revision);
        return last != null && last.after().deleted() ? last.after().revision() : 0;
    }
}
