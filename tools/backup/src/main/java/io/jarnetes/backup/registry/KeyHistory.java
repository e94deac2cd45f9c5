package io.jarnetes.backup.registry;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.ObjectChanges;
import io.jarnetes.backup.writes.Describer;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Describes the writes of a key, for {@code registry history}. */
public final class KeyHistory {
    private KeyHistory() {}

    /**
     * A write of a key.
     *
     * @param by as the console names the author
     * @param changed the first two names of the fields that it changed
     */
    public record Write(
            long revision, String event, String by, String changed, @Nullable Marks salvage) {}

    /**
     * The writes of a key, oldest first.
     *
     * @throws InspectException if etcd has none
     */
    public static List<Write> of(Registry registry, String key) {
        StoreReader store = registry.store();
        List<Write> writes = new ArrayList<>();
        @Nullable ObjectNode[] last = new ObjectNode[1];
        @Nullable Pair[] lastPair = new Pair[1];
        store.history(
                key,
                pair -> {
                    ObjectNode before = last[0];
                    ObjectNode now = registry.object(pair);
                    Marks marks = writes.isEmpty() ? null : writes.getLast().salvage();
                    String by = "";
                    String changed = "";
                    if (writes.isEmpty() && pair.version() > 1) {
                        changed =
                                store instanceof SalvagedStore
                                        ? "(earlier revisions are lost)"
                                        : "(earlier revisions are compacted)";
                    } else if (now == null && !pair.deleted() && registry.readable(pair) == null) {
                        changed = "(the value can't be read)";
                    } else if (pair.version() > 1
                            && marks != null
                            && (before == null || marks.mayBeOutdated())) {
                        changed = "(the previous value is unknown)";
                    } else {
                        List<String> areas =
                                before == null || now == null
                                        ? List.of()
                                        : ObjectChanges.areas(before, now).toList();
                        by =
                                Describer.author(
                                                new KeyChange(lastPair[0], pair),
                                                before,
                                                now,
                                                areas)
                                        .text();
                        changed = String.join(", ", areas);
                    }
                    writes.add(
                            new Write(
                                    pair.revision(),
                                    pair.created() == 0 && !pair.deleted()
                                            ? "written"
                                            : ObjectChanges.event(pair.version()),
                                    by,
                                    changed,
                                    Marks.of(store, pair)));
                    last[0] = now;
                    lastPair[0] = pair;
                });
        if (writes.isEmpty()) {
            throw registry.missing(key, 0);
        }
        return writes;
    }
}
