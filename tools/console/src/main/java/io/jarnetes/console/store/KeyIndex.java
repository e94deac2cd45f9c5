package io.jarnetes.console.store;

import io.jarnetes.etcd.ctl.reader.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The keys that exist, without values. */
final class KeyIndex {
    /** About 500,000 keys of Kubernetes. */
    private static final long MAX_BYTES = 96 << 20;

    private static final int OVERHEAD_BYTES = 140;

    private final NavigableMap<String, Pair> pairs = new TreeMap<>();
    private long bytes;

    /** The store has more keys than fit. */
    static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FullException(int keys) {
            super(
                    "this etcd has more keys than the "
                            + keys
                            + " that the console can hold; read it with etcdctl");
        }
    }

    void apply(Pair pair) {
        int size = pair.key().length() + OVERHEAD_BYTES;
        if (pair.deleted()) {
            bytes -= pairs.remove(pair.key()) == null ? 0 : size;
        } else if (pairs.put(pair.key(), pair.withoutValue()) == null) {
            bytes += size;
            if (bytes > MAX_BYTES) {
                throw new FullException(pairs.size() - 1);
            }
        }
    }

    int size() {
        return pairs.size();
    }

    /** A copy. */
    List<Pair> below(String prefix) {
        // No key has a char above 0xff.
        List<Pair> found = new ArrayList<>();
        pairs.subMap(prefix, prefix + Character.MAX_VALUE).values().forEach(found::add);
        return found;
    }
}
