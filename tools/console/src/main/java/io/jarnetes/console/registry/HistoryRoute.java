package io.jarnetes.console.registry;

import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.writes.Describer;
import io.jarnetes.backup.writes.Write;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The writes of one key that etcd still has: the journal's, and earlier ones read one by one. */
public record HistoryRoute(StoreReader store, Mirror mirror, Describer describer)
        implements Feature {
    private static final int MAX_WRITES = 500;
    private static final long MAX_READ_BYTES = 16 << 20;

    /**
     * @param complete whether it begins with the key's creation
     */
    record History(String key, List<Write> writes, long compacted, boolean complete) {}

    @Override
    public void addTo(Routes routes) {
        Reads.add(routes, "history", this::history);
    }

    private History history(Call call) {
        String key = Reads.key(call);
        State state = mirror.awaitJournal(0);
        long compacted = store.compacted(state.compacted(), state.revision());
        List<Write> writes =
                store instanceof SalvagedStore ? salvaged(key) : stored(key, state, compacted);
        if (writes.isEmpty()) {
            throw Reads.missing(key, 0);
        }
        return new History(
                KeyText.of(key),
                writes.reversed(),
                compacted,
                writes.getLast().event().equals("created"));
    }

    /** Salvaged writes can share a revision, so they can't be read by their revisions. */
    private List<Write> salvaged(String key) {
        int[] left = {0};
        store.history(key, _ -> left[0]++);
        List<Write> writes = new ArrayList<>();
        Deque<Pair> previous = new ArrayDeque<>();
        store.history(
                key,
                pair -> {
                    KeyChange change = new KeyChange(previous.poll(), pair);
                    if (left[0]-- <= MAX_WRITES) {
                        writes.add(describer.describe(change, null));
                    }
                    if (!pair.deleted()) {
                        previous.add(pair);
                    }
                });
        return writes.reversed();
    }

    private List<Write> stored(String key, State state, long compacted) {
        List<Write> writes = new ArrayList<>();
        long unread = state.revision();
        for (Write write : mirror.writesOf(key, MAX_WRITES)) {
            // A compaction keeps the last write before it, unless that is a deletion.
            if (write.revision() > compacted
                    || (unread >= compacted && !write.event().equals("deleted"))) {
                writes.add(write);
            }
            unread = write.revision() - 1;
        }
        addEarlier(key, unread, Math.max(1, compacted), writes);
        return writes;
    }

    private void addEarlier(String key, long revision, long oldest, List<Write> writes) {
        Pair pair = revision < oldest ? null : store.get(key, revision);
        long bytes = 0;
        while (pair != null && writes.size() < MAX_WRITES && bytes < MAX_READ_BYTES) {
            Pair before =
                    pair.version() == 1 || pair.revision() <= oldest
                            ? null
                            : store.get(key, pair.revision() - 1);
            writes.add(describer.describe(new KeyChange(before, pair), null));
            bytes += pair.valueBytes();
            pair = before;
        }
    }
}
