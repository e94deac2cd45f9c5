package io.jarnetes.apiserver.server.readonly;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.text.GoQuote;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds at the start what can't be shown. It always finds the keys that no resource has, and the
 * resources whose first object can't be decrypted. Decoding everything would delay the first
 * request, so that is done only in a small cluster; in a large one, each read reports its own.
 */
final class Survey {
    private static final int SMALL_KEYS = 2000;
    private static final long SMALL_BYTES = 8 << 20;

    /** API servers keep these for themselves. */
    private static final Set<String> INTERNAL =
            Set.of("ranges", "masterleases", "peerserverleases", "health");

    private static final String COMPACTION_KEY = "compact_rev_key";

    private final FrozenKeys keys;
    private final FrozenResources resources;
    private final StoredValues values;
    private final Problems problems;
    private final Map<String, ResourceDefinition> byPrefix = new HashMap<>();
    private final Set<String> used = new LinkedHashSet<>();
    private long count;
    private long bytes;

    Survey(FrozenKeys keys, FrozenResources resources, StoredValues values, Problems problems) {
        this.keys = keys;
        this.resources = resources;
        this.values = values;
        this.problems = problems;
        resources.all().all().forEach(each -> byPrefix.putIfAbsent(resources.prefix(each), each));
    }

    void run() {
        keys.keys(this::place);
        byPrefix.forEach((prefix, resource) -> {
            if (!used.contains(prefix)) {
                return;
            }
            FrozenStore store = resources.store(resource);
            if (count <= SMALL_KEYS && bytes < SMALL_BYTES) {
                store.each(problems, object -> (bytes += object.json().length) < SMALL_BYTES);
            } else {
                keys.entries(prefix, "", entry -> !isDecrypted(store, entry));
            }
        });
    }

    private void place(String key) {
        count++;
        int start = keys.prefix().length();
        if (!key.startsWith(keys.prefix())) {
            // No client can write the empty key. It is the mark of a restore with --bump-revision.
            if (!key.isEmpty() && !key.equals(COMPACTION_KEY)) {
                problems.leftOut("keys", key, "they lie outside of " + GoQuote.of(keys.prefix()));
            }
            return;
        }
        // A resource's prefix has one part, or two, as that of a custom resource.
        int first = key.indexOf('/', start);
        int second = first < 0 ? -1 : key.indexOf('/', first + 1);
        for (int slash : new int[] {first, second}) {
            String prefix = key.substring(0, slash + 1);
            if (byPrefix.containsKey(prefix)) {
                used.add(prefix);
                return;
            }
        }
        String folder = first < 0 ? key.substring(start) : key.substring(start, first);
        if (!INTERNAL.contains(folder)) {
            problems.leftOut(
                    "keys in " + GoQuote.of(folder),
                    key,
                    "their kind is neither built into this version nor served by a CRD in the data");
        }
    }

    private boolean isDecrypted(FrozenStore store, FrozenKeys.Entry entry) {
        try {
            values.decrypt(entry.key(), entry.value());
            return true;
        } catch (StorageException e) {
            problems.leftOut(
                    store.resource().toString(), entry.key(), String.valueOf(e.getMessage()));
            return false;
        }
    }
}
