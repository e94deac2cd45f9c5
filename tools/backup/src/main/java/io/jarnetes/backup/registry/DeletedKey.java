package io.jarnetes.backup.registry;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A key that is gone, and of which the store still has a value.
 *
 * @param key as printable text
 * @param revision the first at which its last value can be read
 * @param salvage of that value
 */
public record DeletedKey(String key, long revision, @Nullable Marks salvage) {

    /**
     * @throws InspectException if there are none
     */
    public static List<DeletedKey> find(Registry registry, Predicate<String> wanted) {
        StoreReader store = registry.store();
        Map<String, DeletedKey> found = new TreeMap<>();
        store.replay(
                registry.oldest(),
                registry.newest(),
                change -> {
                    String key = change.after().key();
                    Pair last = change.before();
                    if (!change.after().deleted()) {
                        found.remove(key);
                    } else if (last != null && wanted.test(key)) {
                        long revision = Math.max(last.revision(), registry.oldest());
                        found.put(
                                key,
                                new DeletedKey(KeyText.of(key), revision, Marks.of(store, last)));
                    }
                });
        if (found.isEmpty()) {
            throw new InspectException("no deleted keys were found" + registry.salvageHint());
        }
        return List.copyOf(found.values());
    }
}
