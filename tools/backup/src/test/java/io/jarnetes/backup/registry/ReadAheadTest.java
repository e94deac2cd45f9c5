package io.jarnetes.backup.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.lang.reflect.Proxy;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
    /** A key exists from the revision of its pair on. */
    private final NavigableMap<String, Pair> stored = new TreeMap<>();

    private int requests;
    private boolean onlySingleKeys;

    @SuppressWarnings("unchecked") // the last parameter of StoreReader.values
    private final StoreReader store =
            (StoreReader)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {StoreReader.class},
                            (_, method, args) -> {
                                requests++;
                                if (method.getName().equals("get")) {
                                    Pair pair = stored.get((String) args[0]);
                                    return pair != null && pair.revision() <= (long) args[1]
                                            ? pair
                                            : null;
                                }
                                values(
                                        (String) args[0],
                                        (String) args[1],
                                        (long) args[2],
                                        (Predicate<Pair>) args[3]);
                                return null;
                            });

    private final ReadAhead reader = new ReadAhead(store, true);

    private void values(String prefix, String from, long revision, Predicate<Pair> taker) {
        if (onlySingleKeys) {
            throw new ReadException("etcdserver: permission denied");
        }
        for (Pair pair : stored.tailMap(from).values()) {
            if (!pair.key().startsWith(prefix)
                    || (pair.revision() <= revision && !taker.test(pair))) {
                return;
            }
        }
    }

    private void put(String key, byte[] value, long revision) {
        stored.put(key, new Pair(key, value, revision, revision, 1, 0));
    }

    @Test
    void aFolderThatIsReadInOrderTakesTwoRequestsHoweverOften() {
        for (int i = 1000; i < 3000; i += 2) {
            put("/roles/shop/" + i, new byte[100], 1);
        }
        for (int pass = 0; pass < 3; pass++) {
            for (int i = 1000; i < 3000; i++) {
                String key = "/roles/shop/" + i;
                assertThat(reader.get(key, 5)).isSameAs(stored.get(key));
            }
        }
        assertThat(requests).isEqualTo(2);
    }

    /** The values are large, so that runs end early, and the memory's bound is reached. */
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
    void aUserWithoutTheRightToTheFolderStillGetsItsKeys() {
        onlySingleKeys = true;
        put("/a/1", new byte[1], 1);
        put("/a/2", new byte[1], 1);
        stored.forEach((key, pair) -> assertThat(reader.get(key, 1)).isSameAs(pair));
    }
}
