package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Provenance} as users see it. The components are the fields of the JSON output.
 *
 * @param versionKnown also stands for the revision at which the key was created
 * @param reason why the value is uncertain; empty if it isn't
 */
public record Marks(
        String source,
        boolean revisionKnown,
        boolean versionKnown,
        boolean uncertain,
        String reason,
        boolean mayBeOutdated,
        boolean mayBeDeleted) {

    /** Null without a write, and for a store that isn't salvaged. */
    public static @Nullable Marks of(StoreReader store, @Nullable Pair pair) {
        if (pair == null || !(store instanceof SalvagedStore salvaged)) {
            return null;
        }
        Provenance found = salvaged.provenance(pair);
        Provenance.Doubt doubt = found.doubt();
        return new Marks(
                found.origin().label(),
                found.revisionKnown(),
                pair.deleted() || (found.revisionKnown() && pair.created() > 0),
                doubt != null,
                doubt == null ? "" : doubt.text(),
                found.mayBeOutdated(),
                found.mayBeDeleted());
    }

    /** The revision as text, with a tilde if it is an estimate. */
    public static String revision(long revision, @Nullable Marks marks) {
        return (marks == null || marks.revisionKnown ? "" : "~") + revision;
    }

    public static boolean lacksVersion(@Nullable Marks marks) {
        return marks != null && !marks.versionKnown;
    }

    /** The marks of a change, which is only as certain as the value before it. */
    public Marks after(@Nullable Marks before) {
        return before == null || !before.uncertain || uncertain
                ? this
                : new Marks(
                        source,
                        revisionKnown,
                        versionKnown,
                        true,
                        before.reason,
                        mayBeOutdated,
                        mayBeDeleted);
    }

    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (uncertain) {
            warnings.add("uncertain");
        }
        if (mayBeOutdated) {
            warnings.add("may be outdated");
        }
        if (mayBeDeleted) {
            warnings.add("may have been deleted");
        }
        return warnings;
    }

    /** All marks in one line. */
    public String text() {
        List<String> parts = warnings();
        if (uncertain) {
            parts.set(0, "uncertain, because " + reason);
        }
        if (!revisionKnown) {
            parts.add("the revision is an estimate");
        }
        parts.addFirst("source: " + source);
        return String.join("; ", parts);
    }
}
