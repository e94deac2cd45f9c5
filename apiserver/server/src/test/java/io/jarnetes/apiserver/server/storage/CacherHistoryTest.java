package io.jarnetes.apiserver.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.Lister.Match;
import io.jarnetes.apiserver.server.storage.Lister.Query;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.Eventually;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the watch cache with a very simple model, which keeps the whole state after each
 * revision of a random history. Every list and watch, at any revision and with any selector, must
 * agree with the model.
 */
@Timeout(60)
class CacherHistoryTest {

    private static final List<String> SPACES = List.of("a", "b");
    private static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "ConfigMap");

    /** The state of an object: when it was written, and whether the selector matches it. */
    private record State(long revision, boolean taken) {}

    private final FakeEtcdKv kv = new FakeEtcdKv();
    private final Storage storage =
            new Storage(
                    kv,
                    TreeCodec.of(Schema.builtIn()),
                    object -> {},
                    Storage.Settings.plain(),
                    new Supervisor(Log.none(), failure -> {}),
                    Log.none());
    private final TreeMap<Long, TreeMap<String, State>> model = new TreeMap<>();
    private String prefix = "";
    private Lister lister = start();

    private Lister start() {
        storage.start();
        model.put(kv.revision(), new TreeMap<>());
        return resource("configmaps");
    }

    private Lister resource(String name) {
        prefix = "/registry/" + name + "/";
        return storage.resource("", name, name, KIND, KIND, VersionConverter.SAME_SHAPE).lister();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private void write(String key, boolean taken) {
        String[] words = key.substring(prefix.length()).split("/");
        String json =
                "{\"kind\":\"ConfigMap\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\""
                        + words[1]
                        + "\",\"namespace\":\""
                        + words[0]
                        + "\",\"labels\":{\"in\":\""
                        + taken
                        + "\"}}}\n";
        long revision = kv.put(key, json.getBytes(StandardCharsets.UTF_8), 0);
        TreeMap<String, State> state = new TreeMap<>(model.lastEntry().getValue());
        state.put(key, new State(revision, taken));
        model.put(revision, state);
    }

    private void delete(String key) {
        TreeMap<String, State> state = new TreeMap<>(model.lastEntry().getValue());
        if (state.remove(key) != null) {
            kv.delete(key);
            model.put(kv.revision(), state);
        }
    }

    private void history(Random random, int changes) {
        for (int i = 0; i < changes; i++) {
            String key =
                    prefix
                            + SPACES.get(random.nextInt(2))
                            + "/c"
                            + (char) ('a' + random.nextInt(9));
            if (random.nextInt(4) == 0) {
                delete(key);
            } else {
                write(key, random.nextBoolean());
            }
            if (random.nextInt(8) == 0) {
                // A key of another resource, for a revision without an event for this one.
                kv.put("/registry/secrets/a/x" + i, new byte[] {'{', '}'}, 0);
            }
        }
    }

    private Selection selection(Random random) {
        Predicate<StoredObject> taken =
                random.nextBoolean() ? object -> "true".equals(object.labels().get("in")) : null;
        // Some selections name a field by which their watches are indexed, as those of kubelets do.
        Selection.Field field =
                taken != null && random.nextBoolean()
                        ? new Selection.Field(
                                object -> object.labels().getOrDefault("in", ""), "true")
                        : null;
        return switch (random.nextInt(3)) {
            case 0 -> new Selection(prefix, false, taken, field);
            case 1 ->
                    new Selection(
                            prefix + SPACES.get(random.nextInt(2)) + "/", false, taken, field);
            default -> new Selection(prefix + "a/ca", true, taken);
        };
    }

    private static boolean wants(Selection selection, String key, State state) {
        boolean within =
                selection.exactKey()
                        ? key.equals(selection.keyPrefix())
                        : key.startsWith(selection.keyPrefix());
        return within && (selection.filter() == null || state.taken());
    }

    /** The expected list at a revision: each key with the revision of its object. */
    private NavigableMap<String, Long> wanted(Selection selection, long revision) {
        TreeMap<String, Long> wanted = new TreeMap<>();
        model.floorEntry(revision)
                .getValue()
                .forEach((key, state) -> {
                    if (wants(selection, key, state)) {
                        wanted.put(key, state.revision());
                    }
                });
        return wanted;
    }

    @Test
    void anAnnouncementBringsEveryWatchToTheLastChange() throws InterruptedException {
        long since = kv.revision();
        try (ObjectWatch a = lister.watch(Selection.all(prefix + "a/"), since, true, null);
                ObjectWatch b = lister.watch(Selection.all(prefix + "b/"), since, true, null)) {
            write(prefix + "a/x", true);
            long changed = kv.revision();
            kv.put("/registry/secrets/a/x", new byte[] {'{', '}'}, 0);
            assertThat(storage.announceChanges()).containsEntry("/configmaps", changed);
            assertThat(storage.announceChanges()).containsEntry("/configmaps", changed);
            assertThat(a.next(Duration.ZERO)).singleElement().isInstanceOf(WatchEvent.Change.class);
            assertThat(b.next(Duration.ZERO))
                    .containsExactly(new WatchEvent.Bookmark(changed, false));
        }
    }

    @Test
    void anAnnouncementOutlastsAnOutageOfEtcd() {
        write(prefix + "a/x", true);
        kv.away(true);
        assertThatThrownBy(() -> lister.announceChanges(() -> false)).hasMessage("etcd is away");
        long last =
                lister.announceChanges(() -> {
                    kv.away(false);
                    return true;
                });
        assertThat(last).isEqualTo(kv.revision());
    }

    private long anyRevision(Random random) {
        long first = model.firstKey();
        return first + random.nextLong(kv.revision() - first + 1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void pagesOfAListShowTheStateAtItsRevision(long seed) {
        Random random = new Random(seed);
        history(random, 150);
        for (int i = 0; i < 40; i++) {
            Selection selection = selection(random);
            boolean past = random.nextBoolean();
            long revision = past ? Math.max(2, anyRevision(random)) : kv.revision();
            Query first =
                    new Query(
                            past ? revision : -1,
                            past ? Match.EXACT : Match.UNSET,
                            1 + random.nextInt(6),
                            "");
            // Writes between two pages must not be visible in the list.
            Runnable between = () -> history(random, random.nextInt(3));
            assertThat(pages(selection, first, revision, between))
                    .as("seed %s, list %s at %s of %s", seed, i, revision, selection)
                    .isEqualTo(wanted(selection, revision));
        }
    }

    private NavigableMap<String, Long> pages(
            Selection selection, Query first, long revision, Runnable between) {
        TreeMap<String, Long> found = new TreeMap<>();
        Query query = first;
        while (true) {
            Listing page = lister.list(selection, query);
            assertThat(page.resourceVersion()).isEqualTo(Long.toString(revision));
            assertThat((long) page.items().size()).isLessThanOrEqualTo(query.limit());
            for (StoredObject each : page.items()) {
                assertThat(found.isEmpty() || found.lastKey().compareTo(each.key()) < 0).isTrue();
                found.put(each.key(), each.revision());
            }
            if (page.continueToken().isEmpty()) {
                assertThat(page.remainingItemCount()).isNull();
                return found;
            }
            if (selection.filter() == null && !selection.exactKey()) {
                long left = wanted(selection, revision).size() - found.size();
                assertThat(page.remainingItemCount()).isEqualTo(left);
            }
            between.run();
            query = new Query(-1, Match.UNSET, query.limit(), page.continueToken());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32})
    void watchEventsLeadFromOneStateToTheNext(long seed) throws Exception {
        Random random = new Random(seed);
        history(random, 60);
        List<Watched> watches = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            Selection selection = selection(random);
            long since = Math.max(2, anyRevision(random));
            boolean fromState = random.nextInt(3) == 0;
            ObjectWatch stream =
                    fromState
                            ? lister.watch(selection, -1, true, true)
                            : lister.watch(selection, since, false, null);
            NavigableMap<String, Long> start =
                    fromState ? new TreeMap<>() : wanted(selection, since);
            watches.add(new Watched(selection, stream, new TreeMap<>(start)));
            history(random, random.nextInt(40));
        }
        for (Watched each : watches) {
            each.readUntil(wanted(each.selection, kv.revision()), "seed " + seed);
            each.stream.close();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {41, 42, 43, 44, 45, 46})
    void eventsAgreeWithTheModelWithoutACache(long seed) throws Exception {
        lister = resource("events");
        watchEventsLeadFromOneStateToTheNext(seed);
        storage.loadCaches();
        pagesOfAListShowTheStateAtItsRevision(seed);
        Eventually.until("the count", () -> lister.count() == model.lastEntry().getValue().size());
        assertThat(kv.watches()).as("only the feed's watch is left").isOne();
    }

    @Test
    void aListByAnIndexedFieldVisitsOnlyItsOwnObjects() {
        List<StoredObject> visited = new ArrayList<>();
        Selection indexed =
                new Selection(
                        prefix,
                        false,
                        visited::add,
                        new Selection.Field(
                                object -> object.labels().getOrDefault("in", ""), "true"));
        for (int seed = 0; seed < 3; seed++) {
            history(new Random(seed), 100);
            visited.clear();
            lister.list(indexed, new Query(-1, Match.UNSET, 0, ""));
            assertThat(visited)
                    .map(StoredObject::key)
                    .containsExactlyElementsOf(wanted(indexed, kv.revision()).keySet());
        }
    }

    /** A watch, and the state that its reader knows. */
    private record Watched(Selection selection, ObjectWatch stream, TreeMap<String, Long> known) {

        void readUntil(NavigableMap<String, Long> end, String what) throws InterruptedException {
            long last = 0;
            while (!known.equals(end)) {
                List<WatchEvent> events = stream.next(Duration.ofSeconds(20));
                assertThat(events).as("%s: %s is not yet %s", what, known, end).isNotEmpty();
                boolean initial = last == 0 && known.isEmpty();
                for (WatchEvent each : events) {
                    if (each instanceof WatchEvent.Change change) {
                        assertThat(initial || change.object().revision() > last)
                                .as("%s: %s after %s", what, change, last)
                                .isTrue();
                        last = Math.max(last, change.object().revision());
                        apply(change, what);
                    }
                }
            }
        }

        private void apply(WatchEvent.Change change, String what) {
            String key = change.object().key();
            WatchEvent.Type type =
                    known.containsKey(key) ? WatchEvent.Type.MODIFIED : WatchEvent.Type.ADDED;
            if (change.type() == WatchEvent.Type.DELETED) {
                assertThat(known.remove(key)).as("%s: %s deleted", what, key).isNotNull();
            } else {
                assertThat(change.type()).as("%s: %s", what, change.object()).isEqualTo(type);
                known.put(key, change.object().revision());
            }
        }
    }

    @Test
    void anExpiredPageReturnsANewContinueToken() {
        history(new Random(7), 100);
        long old = model.firstKey() + 60;
        Listing first = lister.list(Selection.all(prefix), new Query(old, Match.EXACT, 2, ""));
        kv.compact(kv.revision());
        Query next = new Query(-1, Match.UNSET, 2, first.continueToken());
        assertThatThrownBy(() -> lister.list(Selection.all(prefix), next))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        e -> {
                            assertThat(e.kind()).isEqualTo(StorageException.Kind.EXPIRED);
                            Query rest = new Query(-1, Match.UNSET, 0, e.continueToken());
                            List<String> keys =
                                    lister.list(Selection.all(prefix), rest).items().stream()
                                            .map(StoredObject::key)
                                            .toList();
                            String last = first.items().getLast().key();
                            assertThat(keys)
                                    .containsExactlyElementsOf(
                                            wanted(Selection.all(prefix), kv.revision())
                                                    .tailMap(last, false)
                                                    .keySet());
                        });
    }

    @Test
    void aSlowWatchIsClosedAfterItsBufferedEvents() throws Exception {
        history(new Random(3), 5);
        ObjectWatch slow = lister.watch(Selection.all(prefix), kv.revision(), true, null);
        Selection probe = new Selection(prefix + "b/probe", true, null);
        ObjectWatch probed = lister.watch(probe, kv.revision(), false, null);
        for (int i = 0; i <= CacheWatcher.CAPACITY; i++) {
            write(prefix + "a/slow", i % 2 == 0);
        }
        // When this event arrives, all earlier ones have been offered to every watch.
        write(prefix + "b/probe", true);
        assertThat(probed.next(Duration.ofSeconds(20))).hasSize(1);
        int told = 0;
        long last = 0;
        for (List<WatchEvent> events = slow.next(Duration.ofSeconds(20));
                !events.isEmpty();
                events = slow.next(Duration.ofSeconds(20))) {
            for (WatchEvent each : events) {
                long revision = ((WatchEvent.Change) each).object().revision();
                assertThat(revision).isGreaterThan(last);
                last = revision;
                told++;
            }
        }
        assertThat(told).isEqualTo(CacheWatcher.CAPACITY);
        assertThat(slow.ended()).isTrue();
        assertThat(slow.lastBookmark()).isEmpty();
        // A client that returns with the last version that it has seen misses nothing.
        try (ObjectWatch again = lister.watch(Selection.all(prefix), last, false, null)) {
            List<WatchEvent> events = again.next(Duration.ofSeconds(20));
            assertThat(((WatchEvent.Change) events.getFirst()).object().revision())
                    .isEqualTo(last + 1);
        }
    }
}
