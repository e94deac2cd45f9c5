package io.jarnetes.apiserver.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.Lister.Match;
import io.jarnetes.apiserver.server.storage.Lister.Query;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.etcd.EtcdFeed;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.Eventually;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests caches that nobody has used yet, and values in etcd that aren't objects. */
@Timeout(60)
class CacheStartTest {

    private static final String PREFIX = "/registry/configmaps/";
    private static final Selection ALL = Selection.all(PREFIX);
    private static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "ConfigMap");

    private final FakeEtcdKv kv = new FakeEtcdKv();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Supervisor supervisor = new Supervisor(Log.none(), failure::complete);
    private final Storage storage =
            new Storage(
                    kv,
                    TreeCodec.of(Schema.builtIn()),
                    object -> {},
                    Storage.Settings.plain(),
                    supervisor,
                    Log.none());
    private final ResourceStorage resource =
            storage.resource(
                    "", "configmaps", "configmaps", KIND, KIND, VersionConverter.SAME_SHAPE);

    @AfterEach
    void close() {
        storage.close();
    }

    private long write(String name) {
        String json =
                "{\"kind\":\"ConfigMap\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\""
                        + name
                        + "\",\"namespace\":\"a\"}}\n";
        return kv.put(PREFIX + "a/" + name, json.getBytes(StandardCharsets.UTF_8), 0);
    }

    private void spoil(String name) {
        kv.put(PREFIX + "a/" + name, "hello".getBytes(StandardCharsets.UTF_8), 0);
    }

    private List<String> list(long resourceVersion) {
        return resource
                .lister()
                .list(ALL, new Query(resourceVersion, Match.UNSET, 0, ""))
                .items()
                .stream()
                .map(object -> object.key().substring(PREFIX.length()))
                .toList();
    }

    /** The next {@code count} changes, each with type and key. */
    private static List<String> changes(ObjectWatch stream, int count) throws Exception {
        List<String> seen = new ArrayList<>();
        while (seen.size() < count) {
            for (WatchEvent event : stream.next(Duration.ofSeconds(10))) {
                WatchEvent.Change change = (WatchEvent.Change) event;
                seen.add(change.type() + " " + change.object().key().substring(PREFIX.length()));
            }
        }
        return seen;
    }

    @Test
    void aFirstWatchCanStartAtAnEarlierRevision() throws Exception {
        write("old");
        storage.start();
        long answered = write("x");
        write("y");
        kv.delete(PREFIX + "a/old");
        try (ObjectWatch stream = resource.lister().watch(ALL, answered, false, null)) {
            assertThat(changes(stream, 2)).containsExactly("ADDED a/y", "DELETED a/old");
        }
        assertThat(list(-1)).containsExactly("a/x", "a/y");
    }

    @Test
    void aLoadedCacheServesCompactedRevisions() throws Exception {
        storage.start();
        long answered = write("x");
        storage.loadCaches();
        Eventually.until("the cache to be there", () -> resource.cacher().ready());
        write("y");
        kv.compact(kv.revision());
        try (ObjectWatch stream = resource.lister().watch(ALL, answered, false, null)) {
            assertThat(changes(stream, 1)).containsExactly("ADDED a/y");
        }
    }

    @Test
    void theCachesOfANewEtcdNeedNothingButItsEvents() throws Exception {
        storage.start();
        long answered = write("x");
        write("y");
        kv.compact(kv.revision());
        assertThat(list(-1)).containsExactly("a/x", "a/y");
        try (ObjectWatch stream = resource.lister().watch(ALL, answered, false, null)) {
            assertThat(changes(stream, 1)).containsExactly("ADDED a/y");
        }
    }

    @Test
    void aCacheLoadedAfterACompactionLacksOnlyTheHistory() {
        write("old");
        storage.start();
        long answered = write("x");
        write("y");
        kv.compact(kv.revision());
        assertThat(list(-1)).containsExactly("a/old", "a/x", "a/y");
        assertThatThrownBy(() -> resource.lister().watch(ALL, answered, false, null))
                .hasMessageContaining("too old resource version");
    }

    @Test
    void listsFromTheCacheDontNeedEtcd() {
        write("x");
        storage.start();
        storage.loadCaches();
        Eventually.until("the cache to be there", () -> resource.cacher().ready());
        kv.away(true);
        assertThat(list(0)).containsExactly("a/x");
    }

    @Test
    void aBrokenWatchReloadsTheCache() {
        storage.start();
        storage.loadCaches();
        Eventually.until("the cache to be there", () -> resource.cacher().ready());
        write("x");
        kv.breakWatches();
        write("y");
        Eventually.until(
                "the cache to have the changes since the break",
                () -> resource.cacher().ready() && list(0).equals(List.of("a/x", "a/y")));
    }

    /** A reader that waits while the cache is dropped must not see it empty. */
    @Test
    void readersNeverSeeAHalfLoadedCache() throws Exception {
        write("x");
        storage.start();
        list(0);
        CompletableFuture<List<String>> seen = new CompletableFuture<>();
        Thread reader = new Thread(() -> seen.complete(list(kv.revision() + 1)));
        reader.start();
        Eventually.until(
                "the reader to wait", () -> reader.getState() == Thread.State.TIMED_WAITING);
        kv.breakWatches();
        write("y");
        assertThat(seen.get(10, TimeUnit.SECONDS)).containsExactly("a/x", "a/y");
    }

    /** A state that was read before the new watch began lacks the changes between the two. */
    @Test
    void aStateReadBetweenTwoWatchesIsNotUsed() throws Exception {
        write("x");
        storage.start();
        list(0);
        kv.holdRevision(true);
        kv.breakWatches();
        Eventually.until("the cache to be dropped", () -> !resource.cacher().ready());
        int before = kv.ranges();
        CompletableFuture<List<String>> seen = CompletableFuture.supplyAsync(() -> list(0));
        Eventually.until("the reader to have read", () -> kv.ranges() > before);
        write("y");
        kv.holdRevision(false);
        assertThat(seen.get(10, TimeUnit.SECONDS)).containsExactly("a/x", "a/y");
    }

    @Test
    void aBrokenValueIsReportedAndAffectsNoOthers() throws Exception {
        write("x");
        spoil("bad");
        storage.start();
        assertThatThrownBy(() -> list(-1))
                .hasMessageContaining("unable to decode key \"/registry/configmaps/a/bad\": ");
        assertThatThrownBy(() -> resource.get(PREFIX + "a/bad"))
                .hasMessageContaining("/registry/configmaps/a/bad");
        try (ObjectWatch stream = resource.lister().watch(ALL, -1, false, true)) {
            assertThat(changes(stream, 1)).containsExactly("ADDED a/x");
            write("y");
            write("bad");
            assertThat(changes(stream, 2)).containsExactly("ADDED a/y", "ADDED a/bad");
        }
        assertThat(list(-1)).containsExactly("a/bad", "a/x", "a/y");
    }

    @Test
    void aValueThatBecomesBrokenIsNotReportedAsDeleted() throws Exception {
        write("x");
        storage.start();
        long now = kv.revision();
        try (ObjectWatch stream = resource.lister().watch(ALL, now, false, null)) {
            spoil("x");
            Eventually.until("the cache to see it", () -> resource.cacher().broken(PREFIX + "a/x"));
            assertThatThrownBy(() -> list(0)).hasMessageContaining("a/x");
            assertThatThrownBy(() -> resource.cached(PREFIX + "a/x")).hasMessageContaining("a/x");
            write("x");
            kv.delete(PREFIX + "a/x");
            assertThat(changes(stream, 2)).containsExactly("MODIFIED a/x", "DELETED a/x");
        }
    }

    @Test
    void anErrorInTheFeedEndsTheServer() throws Exception {
        Error error = new OutOfMemoryError("Java heap space");
        EtcdFeed feed = new EtcdFeed(kv, "/registry/", supervisor, () -> {}, Log.none());
        feed.attach(
                PREFIX,
                new EtcdFeed.Sink() {
                    @Override
                    public boolean mayHaveUnreadable() {
                        return false;
                    }

                    @Override
                    public void onBegin(long revision) {}

                    @Override
                    public void onEvents(List<EtcdKv.Event> events) {
                        throw error;
                    }

                    @Override
                    public void onReset() {}
                });
        feed.start();
        write("x");
        assertThat(failure.get(10, TimeUnit.SECONDS)).isSameAs(error);
        feed.close();
    }

    @Test
    void aSampleIsSpreadOverTheKeys() {
        try (TestStorage storage = new TestStorage(new FakeEtcdKv(), Encryption.none())) {
            for (int i = 0; i < 9; i++) {
                storage.create("s" + i);
            }
            List<StoredObject> all = storage.list();
            assertThat(storage.secrets().lister().sample(3))
                    .containsExactly(all.get(0), all.get(3), all.get(6));
        }
    }
}
