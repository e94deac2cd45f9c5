package io.jarnetes.apiserver.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.tests.support.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits and failures of reads without a cache; {@link CacherHistoryTest} has the rest. */
@Timeout(60)
class EtcdListerTest {

    private static final Duration WAIT = Duration.ofSeconds(30);

    private final FakeEtcdKv kv = new FakeEtcdKv();
    private final TestStorage test = new TestStorage(kv, Encryption.none());
    private final ResourceStorage events = test.uncached();
    private final Selection all = Selection.all(events.prefix());

    @AfterEach
    void close() {
        test.close();
    }

    private List<String> create(int count, long bytes) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "e" + (1_000 + kv.revision());
            keys.add(events.key("", name));
            events.create(
                    keys.getLast(),
                    TestStorage.secret(name).put("type", "x".repeat((int) bytes)),
                    0);
        }
        return keys;
    }

    private Listing list(Selection selection, long limit, String token) {
        return events.list(selection, new Lister.Query(-1, Lister.Match.UNSET, limit, token));
    }

    private static List<String> read(ObjectWatch watch, int count) throws InterruptedException {
        List<String> seen = new ArrayList<>();
        while (seen.size() < count) {
            List<WatchEvent> burst = watch.next(WAIT);
            assertThat(burst).isNotEmpty();
            for (WatchEvent event : burst) {
                seen.add(
                        switch (event) {
                            case WatchEvent.Change change -> change.object().key();
                            case WatchEvent.Bookmark _ -> "BOOKMARK";
                            case WatchEvent.Failure failure -> failure.cause().kind().name();
                        });
            }
        }
        return seen;
    }

    @Test
    void aLargeListIsReadAgainAtItsRevision() {
        List<String> keys = create(130, EtcdRange.HELD_BYTES / 110);
        Listing whole = list(all, 0, "");
        Listing page = list(all, 120, "");
        Listing selected =
                list(
                        new Selection(
                                events.prefix(), false, each -> !each.key().equals(keys.getLast())),
                        0,
                        "");
        keys.forEach(kv::delete);

        assertLazy(whole, keys);
        assertLazy(page, keys.subList(0, 120));
        assertLazy(selected, keys.subList(0, 129));
        assertThat(list(all, 0, page.continueToken()).items()).hasSize(10);

        assertThat(whole.withoutExpiredItems()).isSameAs(whole);
        kv.compact(kv.revision());
        assertThat(whole.withoutExpiredItems().items()).isEmpty();
    }

    private static void assertLazy(Listing listing, List<String> keys) {
        assertThat(listing.items())
                .isInstanceOf(LazyItems.class)
                .hasSameSizeAs(keys)
                .map(StoredObject::key)
                .isEqualTo(keys);
    }

    @Test
    void aValueThatAListCouldNotReadIsReportedUntilItIsRepaired() {
        String key = create(1, 1).getFirst();
        byte[] good = Objects.requireNonNull(kv.get(key).kv()).value();
        kv.put(key, new byte[1], 0);
        assertThatThrownBy(() -> List.copyOf(list(all, 0, "").items())).hasMessageContaining(key);
        kv.away(true);
        assertThat(events.lister().unreadable(5)).singleElement().asString().contains(key);
        kv.away(false);

        Lister.Query past = new Lister.Query(kv.revision(), Lister.Match.EXACT, 0, "");
        kv.put(key, good, 0);
        Eventually.until("the repair", () -> events.lister().unreadable(5).isEmpty());
        assertThatThrownBy(() -> events.list(all, past)).hasMessageContaining(key);
        assertThat(events.lister().unreadable(5)).isEmpty();
    }

    @Test
    void aSlowReaderLeavesItsEventsInEtcd() throws InterruptedException {
        try (ObjectWatch watch = events.watch(all, kv.revision(), true, null)) {
            assertThat(watch.next(Duration.ZERO)).isEmpty();
            assertThat(kv.watches()).isEqualTo(2);
            List<String> keys = create(10, EtcdChanges.UNREAD_BYTES / 3);
            assertThat(kv.watches()).isOne();
            assertThat(read(watch, 10)).isEqualTo(keys);
        }
    }

    @Test
    void changesFollowTheInitialEventsAndSkipBrokenValues() throws InterruptedException {
        String old = create(1, 1).getFirst();
        try (ObjectWatch watch = events.watch(all, 0, true, true)) {
            kv.put(events.key("", "broken"), new byte[1], 0);
            String added = create(1, 1).getFirst();
            assertThat(read(watch, 3)).containsExactly(old, "BOOKMARK", added);
        }
    }

    @Test
    void compactingAllHistoryExpiresOpenWatchesAndEveryVersion() throws InterruptedException {
        create(1, 1);
        long last = kv.revision();
        try (ObjectWatch open = events.watch(all, last, true, null)) {
            test.storage().compact();
            assertThat(read(open, 1)).containsExactly("EXPIRED");
            assertThat(open.ended()).isTrue();
        }
        try (ObjectWatch late = events.watch(all, last, true, null)) {
            assertThat(read(late, 1)).containsExactly("EXPIRED");
        }
    }

    @Test
    void aFutureVersionIsRefused() {
        String key = create(1, 1).getFirst();
        assertThat(events.notOlderThan(key, kv.revision())).isNotNull();
        assertThatThrownBy(() -> events.notOlderThan(key, 99))
                .hasMessage("Too large resource version: 99, current: 2");
    }

    @Test
    void partsAllowForTheLargestObject() {
        List<String> keys = create(10, 1);
        long largest = Runtime.getRuntime().maxMemory() / 400;
        EtcdRange range =
                new EtcdRange(
                        kv,
                        each -> new StoredObject(each.key(), 1, each.value()),
                        all,
                        events.prefix(),
                        kv.revision(),
                        largest);
        assertThat(range.page(0).items()).map(StoredObject::key).isEqualTo(keys);
        assertThat(kv.longestRange()).isEqualTo(3);
    }
}
