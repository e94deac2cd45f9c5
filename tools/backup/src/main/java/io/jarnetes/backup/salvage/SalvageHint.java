package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.access.reader.StoreReader;

/** Names {@code --salvage} in the errors that it could get past. */
public final class SalvageHint {
    private SalvageHint() {}

    /** A clause for the end of an error about a compacted history; empty if the flag is set. */
    public static String forCompacted(StoreReader store) {
        return switch (store) {
            case SalvagedStore _ -> "";
            case SnapshotReader _ -> "; --salvage may find compacted values";
            default ->
                    "; --salvage may find compacted values in a copy of a member's data directory";
        };
    }
}
