package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * Where a write was found, and how far it can be trusted.
 *
 * @param doubt null if etcd really stored this value under this key
 * @param revisionKnown false if the revisions and the version are estimates
 * @param mayBeOutdated a newer value may be lost, before the key's next known write
 * @param mayBeDeleted this is the key's last known write, and a deletion after it may be lost
 */
public record Provenance(
        Origin origin,
        @Nullable Doubt doubt,
        boolean revisionKnown,
        boolean mayBeOutdated,
        boolean mayBeDeleted) {

    /** A write in a healthy store. */
    public static final Provenance STORED = new Provenance(Origin.TREE, null, true, false, false);

    /** Where a write was found. If it is in several places, the one listed first counts. */
    public enum Origin {
        TREE("database"),
        /** The tree is damaged, so the page may be in use or free. */
        UNREACHABLE_PAGE("unreachable pages"),
        FREE_PAGE("free pages"),
        WAL("WAL"),
        /** A deletion that must have happened, though its tombstone is gone. */
        INFERRED("inferred");

        private final String label;

        Origin(String label) {
            this.label = label;
        }

        String label() {
            return label;
        }

        /** For a sentence about where a value is from. */
        public String text() {
            return "the " + label;
        }
    }

    /** Why a value may never have been stored. */
    public enum Doubt {
        UNCOMMITTED("its WAL entry may not have been committed"),
        UNDECIDED("its request may have failed"),
        DAMAGED("a part of it may have been overwritten"),
        OTHER_HISTORY("it may belong to another history of the cluster");

        private final String text;

        Doubt(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The provenance of a pair that this store has returned. */
    public static Provenance of(StoreReader store, Pair pair) {
        return store instanceof SalvagedStore salvaged ? salvaged.provenance(pair) : STORED;
    }

    public boolean certain() {
        return doubt == null;
    }
}
