package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.SalvageHint;
import io.jarnetes.etcd.access.reader.StoreReader;

/** Checks a revision that a user has named. */
public final class Revisions {
    private Revisions() {}

    /**
     * @param wanted 0 for the newest
     * @return the revision to read at, which is never 0
     * @throws InspectException if the store doesn't have it
     */
    public static long require(StoreReader store, long wanted) {
        if (wanted < 0) {
            throw new InspectException(
                    "revision " + wanted + " doesn't exist: revisions begin at 1");
        }
        // The position may be a second old, and a read is not.
        long newest = Math.max(store.position().revision(), store.keys("\0", 0, _ -> {}));
        if (wanted == 0) {
            return newest;
        }
        long oldest = Math.max(1, store.compacted(0, newest));
        if (wanted < oldest || wanted > newest) {
            throw new InspectException(
                    "revision %d %s; revisions %d to %d can be read%s"
                            .formatted(
                                    wanted,
                                    wanted < oldest ? "has been compacted" : "is a future revision",
                                    oldest,
                                    newest,
                                    wanted < oldest ? SalvageHint.forCompacted(store) : ""));
        }
        return wanted;
    }
}
