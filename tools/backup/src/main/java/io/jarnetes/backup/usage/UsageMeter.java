package io.jarnetes.backup.usage;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.usage.Usage.Parts;
import io.jarnetes.backup.usage.Usage.Rewritten;
import io.jarnetes.backup.usage.Usage.Row;
import io.jarnetes.backup.usage.Usage.Rows;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.backup.values.RegistryNames.Place;
import io.jarnetes.backup.values.Value;
import io.jarnetes.backup.writes.Describer;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Measures a store once. It reads the history and then the current values, keeps none of them, and
 * decodes only the latest writes of the most rewritten keys.
 */
public final class UsageMeter {
    /** Beyond this many keys with a history, the half with the least of it is forgotten. */
    private static final int MAX_KEYS = 200_000;

    /** Further types or namespaces count as the rest. */
    private static final int MAX_GROUPS = 50_000;

    private static final int DESCRIBED_WRITES = 10;
    private static final int MAX_AUTHORS = 2;

    private static final Comparator<Row> LARGEST =
            Comparator.comparingLong(Row::bytes).reversed().thenComparing(Row::name);

    private static final Comparator<Tally> MOST_WRITTEN =
            Comparator.<Tally>comparingLong(tally -> -tally.writes)
                    .thenComparingLong(tally -> -tally.version)
                    .thenComparing(tally -> tally.key);

    private final StoreReader store;
    private final StoredValues values;
    private final RegistryNames names;
    private final Predicate<String> wanted;
    private final int top;
    private final Progress progress;

    private final Map<String, Tally> written = new HashMap<>();
    private final Map<String, Row> types = new HashMap<>();
    private final Map<String, String> prefixes = new HashMap<>();
    private final Map<String, Row> namespaces = new HashMap<>();
    private final NavigableSet<Row> largest = new TreeSet<>(LARGEST);
    private final NavigableSet<Tally> mostWritten = new TreeSet<>(MOST_WRITTEN);
    private final List<String> problems = new ArrayList<>();
    private Row ofStore = Row.EMPTY;
    private Row ofWanted = Row.EMPTY;
    private long expectedBytes;

    /** Hears how many bytes were read. It may throw to end the measuring. */
    @FunctionalInterface
    public interface Progress {
        void reached(long done, long total);
    }

    /** What is known of one key. */
    private static final class Tally {
        final String key;
        long writes;
        long version;
        long current;
        long history;

        /** The last revision at which the key existed. */
        long seen;

        Tally(String key) {
            this.key = key;
        }
    }

    /**
     * @param wanted the keys that the rows are about
     * @param top how many rows each table has at most
     */
    public UsageMeter(
            StoreReader store,
            StoredValues values,
            RegistryNames names,
            Predicate<String> wanted,
            int top,
            Progress progress) {
        this.store = store;
        this.values = values;
        this.names = names;
        this.wanted = wanted;
        this.top = top;
        this.progress = progress;
    }

    /**
     * @param revision the store's newest
     */
    public Usage measure(long revision) {
        StoreReader.Size size = store.size();
        expectedBytes = size.inUse();
        // Values that were salvaged from before the compaction don't fill the database.
        long compacted =
                store instanceof SalvagedStore salvaged
                        ? salvaged.report().compacted()
                        : store.compacted(0, revision);
        long oldest = Math.max(1, compacted);
        store.replay(oldest, revision, this::addWrite);
        store.values("", "", revision, pair -> addCurrent(pair, revision));
        written.values().forEach(this::rank);

        Describer describer = new Describer(store, values);
        List<Rewritten> rewritten =
                mostWritten.stream().map(key -> rewritten(key, oldest, describer)).toList();
        Rows largestTypes = rows(types.values());
        prefixes.keySet().retainAll(largestTypes.largest().stream().map(Row::name).toList());
        return new Usage(
                revision,
                compacted,
                parts(size),
                largestTypes,
                prefixes,
                rows(namespaces.values()),
                rows(largest),
                rewritten,
                problems);
    }

    private Parts parts(StoreReader.Size size) {
        // The file lacks the last few writes, which are only in the WAL yet.
        long inUse = Math.max(size.inUse(), ofStore.bytes());
        long total = Math.max(size.bytes(), inUse);
        return store instanceof SalvagedStore
                ? new Parts(
                        ofStore.current(), ofStore.history(), 0, 0, total - ofStore.bytes(), total)
                : new Parts(
                        ofStore.current(),
                        ofStore.history(),
                        inUse - ofStore.bytes(),
                        total - inUse,
                        null,
                        total);
    }

    /** A write turns the value before it into history, and a deletion is history itself. */
    private void addWrite(KeyChange change) {
        Pair after = change.after();
        Pair before = change.before();
        if (before != null && before.value() == null) {
            // It was left out of a very large revision.
            before = store.get(after.key(), after.revision() - 1);
        }
        long bytes = bytes(before) + (after.deleted() ? bytes(after) : 0);
        if (!add(after.key(), new Row("", 0, 0, bytes))) {
            return;
        }
        if (written.size() >= MAX_KEYS) {
            written.values().stream()
                    .sorted(Comparator.comparingLong(tally -> tally.history))
                    .limit(MAX_KEYS / 2)
                    .toList()
                    .forEach(tally -> written.remove(tally.key));
        }
        Tally tally = written.computeIfAbsent(after.key(), Tally::new);
        tally.history += bytes;
        tally.writes += after.deleted() ? 0 : 1;
        tally.seen = after.revision() - 1;
    }

    private boolean addCurrent(Pair pair, long revision) {
        if (add(pair.key(), new Row("", 1, bytes(pair), 0))) {
            Tally tally =
                    Objects.requireNonNullElse(written.remove(pair.key()), new Tally(pair.key()));
            tally.current = bytes(pair);
            tally.version = pair.version();
            tally.seen = revision;
            rank(tally);
        }
        return true;
    }

    private static long bytes(@Nullable Pair pair) {
        return pair == null ? 0 : (long) pair.key().length() + pair.valueBytes();
    }

    /** Adds to the sums, and returns whether the key is wanted. */
    private boolean add(String key, Row amount) {
        ofStore = ofStore.plus(amount);
        progress.reached(ofStore.bytes(), expectedBytes);
        if (!wanted.test(key)) {
            return false;
        }
        ofWanted = ofWanted.plus(amount);
        Place place = names.place(key);
        if (types.size() < MAX_GROUPS && !types.containsKey(place.type())) {
            prefixes.put(KeyText.of(place.type()), KeyText.of(place.prefix()));
        }
        add(types, place.type(), amount);
        add(namespaces, place.namespace(), amount);
        return true;
    }

    private static void add(Map<String, Row> groups, String name, Row amount) {
        if (groups.size() < MAX_GROUPS || groups.containsKey(name)) {
            groups.merge(name, amount.named(name), Row::plus);
        }
    }

    private void rank(Tally tally) {
        offer(largest, new Row(tally.key, tally.version > 0 ? 1 : 0, tally.current, tally.history));
        if (tally.writes > 1 || tally.version > 1) {
            offer(mostWritten, tally);
        }
    }

    private <T> void offer(NavigableSet<T> best, T candidate) {
        best.add(candidate);
        if (best.size() > top) {
            best.pollLast();
        }
    }

    private Rows rows(Collection<Row> all) {
        List<Row> shown =
                all.stream()
                        .sorted(LARGEST)
                        .limit(top)
                        .map(row -> row.named(KeyText.of(row.name())))
                        .toList();
        return new Rows(shown, shown.stream().reduce(ofWanted, Row::minus));
    }

    private Rewritten rewritten(Tally tally, long oldest, Describer describer) {
        Pair pair = store.get(tally.key, tally.seen);
        Value last = Value.of(pair, values);
        if (last.problem() != null) {
            problems.add(last.problem());
        }
        List<String> authors = new ArrayList<>();
        for (int i = 0; i < DESCRIBED_WRITES && pair != null && pair.version() > 1; i++) {
            Pair before =
                    pair.revision() > oldest ? store.get(tally.key, pair.revision() - 1) : null;
            authors.add(describer.describe(new KeyChange(before, pair), null).author().name());
            pair = before;
        }
        authors.removeIf(String::isEmpty);
        ObjectNode object = last.object();
        if (authors.isEmpty() && object != null) {
            object.at("/metadata/managedFields")
                    .valueStream()
                    .max(Comparator.comparing(entry -> Ref.text(entry, "/time")))
                    .ifPresent(entry -> authors.add(Ref.text(entry, "/manager")));
        }
        return new Rewritten(
                KeyText.of(tally.key),
                tally.writes,
                tally.version,
                tally.history,
                authors.stream()
                        .distinct()
                        .sorted(
                                Comparator.comparingInt(
                                        name -> -Collections.frequency(authors, name)))
                        .limit(MAX_AUTHORS)
                        .toList());
    }
}
