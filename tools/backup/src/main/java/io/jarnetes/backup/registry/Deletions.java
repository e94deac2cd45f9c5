package io.jarnetes.backup.registry;

import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the last deletion of each key in the history. */
public final class Deletions {
    /** A few keys are looked up one by one, which spares a running etcd a replay of all writes. */
    private static final int SINGLE_LOOKUPS = 3;

    private final Registry registry;
    private @Nullable Map<String, Long> all;
    private boolean denied;
    private int lookups;

    Deletions(Registry registry) {
        this.registry = registry;
    }

    /** The revision; 0 if the history has no deletion of this key. */
    public long last(String key) {
        lookups++;
        if ((all != null || lookups > SINGLE_LOOKUPS) && !isDenied()) {
            return all().getOrDefault(key, 0L);
        }
        return registry.writes(key).stream()
                .filter(Pair::deleted)
                .mapToLong(Pair::revision)
                .max()
                .orElse(0);
    }

    /** The revisions, ordered by key; empty if {@link #isDenied}. */
    public Map<String, Long> all() {
        if (all == null) {
            all = read();
        }
        return all;
    }

    /** Whether etcd's user lacks the permission to watch all keys. */
    public boolean isDenied() {
        return all().isEmpty() && denied;
    }

    private Map<String, Long> read() {
        Map<String, Long> found = new TreeMap<>();
        try {
            registry.store()
                    .replay(
                            registry.oldest(),
                            registry.newest(),
                            write -> {
                                if (write.after().deleted()) {
                                    found.put(write.after().key(), write.after().revision());
                                }
                            });
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
            denied = true;
        }
        return found;
    }
}
