package io.jarnetes.backup.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.access.client.ValuePages;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
    /** A key exists from the revision of its pair on. */
    private final NavigableMap<String, Pair> stored = new TreeMap<>();

    private int requests;
    private boolean onlySingleKeys;

    private long bytes;

    private final StoreReader store =
            (StoreReader)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {StoreReader.class},
                            (_, _, args) -> get((String) args[0], (long) args[1]));

    private final ReadAhead reader = new ReadAhead(store, this::page);

    private @Nullable Pair get(String key, long revision) {
        requests++;
        Pair pair = stored.get(key);
        return pair != null && pair.revision() <= revision ? pair : null;
    }

    private List<Pair> page(String prefix, String from, long revision, int limit) {
        if (onlySingleKeys) {
            throw new ReadException("etcdserver: permission denied");
        }
        List<Pair> page =
                stored.tailMap(from).values().stream()
                        .filter(pair ->
                                pair.key().startsWith(prefix) && pair.revision() <= revision)
                        .limit(limit)
                        .toList();
        requests++;
        bytes += page.stream().mapToLong(Pair::valueBytes).sum();
        return page;
    }

    private void put(String key, byte[] value, long revision) {
        stored.put(key, new Pair(key, value, revision, revision, 1, 0));
    }

    @Test
    void aFolderThatIsReadInOrderTakesFewRequestsHoweverOften() {
        for (int i = 1000; i < 3000; i += 2) {
            put("/roles/shop/" + i, new byte[100], 1);
        }
        for (int pass = 0; pass < 3; pass++) {
            for (int i = 1000; i < 3000; i++) {
                String key = "/roles/shop/" + i;
                assertThat(reader.get(key, 5)).isSameAs(stored.get(key));
            }
        }
        // In a small heap, pages are shorter.
        assertThat(requests).isLessThan(6 + 1000 / ValuePages.size(200));
    }

    @Test
    void largeValuesAreReadOnceAndHardlyAhead() {
        byte[] release = new byte[500_000];
        for (int i = 100; i < 300; i++) {
            put("/secrets/shop/" + i, release, 1);
        }
        for (int i = 100; i < 200; i++) {
            assertThat(reader.get("/secrets/shop/" + i, 1)).isNotNull();
        }
        assertThat(bytes).isLessThanOrEqualTo(102L * release.length);
    }

    /** The values are large, so that pages are short, and the memory's bound is reached. */
    @Test
    void theAnswersAreThoseOfTheStoreInAnyOrder() {
        Random random = new Random(1);
        byte[] large = new byte[300_000];
        for (int i = 0; i < 600; i++) {
            put(randomKey(random), large, 1 + random.nextInt(3));
        }
        for (int i = 0; i < 20_000; i++) {
            String key = randomKey(random);
            long revision = 1 + random.nextInt(3);
            assertThat(reader.get(key, revision)).as(key).isSameAs(store.get(key, revision));
        }
    }

    private static String randomKey(Random random) {
        return random.ints(1 + random.nextInt(7), 0, 3)
                .collect(
                        StringBuilder::new,
                        (key, i) -> key.append("/ab".charAt(i)),
                        StringBuilder::append)
                .toString();
    }

    @Test
    void aUserWithoutPermissionForTheFolderStillGetsItsKeys() {
        onlySingleKeys = true;
        put("/a/1", new byte[1], 1);
        put("/a/2", new byte[1], 1);
        stored.forEach((key, pair) -> assertThat(reader.get(key, 1)).isSameAs(pair));
    }
}
