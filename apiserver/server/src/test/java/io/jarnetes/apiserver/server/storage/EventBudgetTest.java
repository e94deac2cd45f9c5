package io.jarnetes.apiserver.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class EventBudgetTest {

    private static final byte[] MEBIBYTE = new byte[1 << 20];
    private static final Selection ALL = Selection.all("/");

    private final EventBudget budget = new EventBudget(8 << 20);
    private final CacheWatcher watcher =
            new CacheWatcher(
                    ALL,
                    true,
                    Collections.emptyIterator(),
                    null,
                    0,
                    budget.shareBytes(),
                    () -> 99,
                    closed -> {});

    private static CacheEvent event(long revision, byte[] json) {
        return CacheEvent.put(new StoredObject("/a", revision, json), null);
    }

    private EventHistory historyOfTen() {
        EventHistory history = new EventHistory(budget);
        for (int revision = 1; revision <= 10; revision++) {
            history.add(event(revision, MEBIBYTE), 0);
        }
        return history;
    }

    @Test
    void historiesShareOneBudget() {
        EventHistory first = historyOfTen();
        assertThat(historyOfTen().since(6, ALL)).hasSize(4);
        EventHistory third = historyOfTen();

        assertThatThrownBy(() -> first.since(5, ALL)).hasMessage("too old resource version: 5 (6)");
        assertThatThrownBy(() -> third.since(8, ALL)).hasMessage("too old resource version: 8 (9)");
        first.clear();
        assertThat(historyOfTen().since(7, ALL)).hasSize(3);
    }

    @Test
    void compactedEventsAreDroppedExceptTheLastHundred() {
        EventHistory history = new EventHistory(budget);
        for (int revision = 1; revision <= 300; revision++) {
            history.add(event(revision, new byte[2]), 0);
        }
        history.forgetBefore(150);
        assertThat(history.since(149, ALL)).hasSize(151);
        assertThatThrownBy(() -> history.since(148, ALL)).hasMessageContaining("148 (149)");
        history.forgetBefore(300);
        assertThat(history.since(200, ALL)).hasSize(100);
        assertThatThrownBy(() -> history.since(199, ALL)).hasMessageContaining("199 (200)");
    }

    @Test
    void aHistoryGrowsAndShrinksWithItsResourceAndTakesOldStatesAlong() {
        EventHistory history = new EventHistory(budget);
        history.keep(new View(SortedSnapshot.empty(), SortedSnapshot.empty(), 1, null));
        for (int revision = 1; revision <= 5_000; revision++) {
            history.add(event(revision, new byte[2]), 100_000);
        }
        assertThat(history.since(0, ALL)).hasSize(5_000);
        assertThat(history.kept(1)).isNotNull();

        history.add(event(5_001, new byte[2]), 10);
        assertThatThrownBy(() -> history.since(0, ALL)).hasMessageContaining("0 (905)");
        assertThat(history.kept(1)).isNull();
    }

    @Test
    void aReleasedResourceIsForgotten() {
        try (TestStorage test = new TestStorage(new FakeEtcdKv(), Encryption.none())) {
            assertThat(test.storage().lister("", "secrets")).isSameAs(test.secrets().lister());
            test.storage().release(test.secrets());
            assertThat(test.storage().lister("", "secrets")).isNull();
        }
    }

    @Test
    void idleHistoriesLeaveRoomForShortOnes() {
        EventBudget full = new EventBudget(80 << 20);
        full.add(90 << 20);
        assertThat(full.isExceededBy(10 << 20)).isFalse();
        assertThat(full.isExceededBy(11 << 20)).isTrue();
        full.add(11 << 20);
        assertThat(full.isExceededBy(2 << 20)).isTrue();
    }

    @Test
    void aCacheThatIsNotLoadedKeepsOnlyItsShare() {
        FakeEtcdKv kv = new FakeEtcdKv();
        EarlyEvents early = new EarlyEvents();
        for (int i = 0; i < 10; i++) {
            kv.put("/a", MEBIBYTE, 0);
            early.add(
                    List.of(
                            new EtcdKv.Event(
                                    false, Objects.requireNonNull(kv.get("/a").kv()), null)));
        }

        early.trim(budget.shareBytes());

        assertThat(early.origin()).isEqualTo(kv.revision() - 4);
        assertThat(early.take()).hasSize(4);
    }

    @Test
    void onlyUnreadEventsCountAgainstAWatch() throws Exception {
        for (int revision = 1; revision <= 10; revision++) {
            watcher.offer(event(revision, MEBIBYTE));
            assertThat(watcher.next(Duration.ZERO))
                    .singleElement()
                    .isInstanceOf(WatchEvent.Change.class);
        }
        for (int revision = 11; revision <= 15; revision++) {
            watcher.offer(event(revision, MEBIBYTE));
        }
        assertExpired();
    }

    @Test
    void aWatchThatOverflowsWithinARevisionCannotBeResumed() throws Exception {
        for (int i = 0; i <= CacheWatcher.CAPACITY; i++) {
            watcher.offer(event(7, new byte[1]));
        }
        assertExpired();
    }

    private void assertExpired() throws InterruptedException {
        assertThat(watcher.next(Duration.ZERO))
                .singleElement()
                .isInstanceOfSatisfying(
                        WatchEvent.Failure.class,
                        failure ->
                                assertThat(failure.cause().kind())
                                        .isEqualTo(StorageException.Kind.EXPIRED));
        assertThat(watcher.lastBookmark()).isEmpty();
    }

    @Test
    void aDeletionHoldsOneCopyAndItsSizeIsRemembered() {
        FakeEtcdKv kv = new FakeEtcdKv();
        try (TestStorage test = new TestStorage(kv, Encryption.none())) {
            test.create("a");
            StoredObject object = test.list().getFirst();
            CacheEvent event = CacheEvent.deleted(object, 9);
            assertThat(event.previous()).isSameAs(event.plain().object());

            kv.delete(object.key());
            assertThat(test.list()).isEmpty();
            assertThat(test.secrets().cacher().largestBytes()).isEqualTo(object.json().length);
        }
    }
}
