package io.jarnetes.console.store;

import io.jarnetes.etcd.access.reader.Pair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The keys that exist, without values, in blocks. A key of Kubernetes takes about 40 bytes. */
final class KeyIndex {
    private static final int BLOCK_KEYS = 32;
    private static final int HEAP_PART = 16;
    private static final Comparator<Pair> BY_KEY = Comparator.comparing(Pair::key);

    /** By their first keys. */
    private final NavigableMap<String, KeyBlock> blocks = new TreeMap<>();

    /** The last keys, which come after all blocks. Loading in order thus packs each key once. */
    private final List<Pair> tail = new ArrayList<>();

    private final long maxBytes;
    private long bytes;
    private int packedKeys;

    /** The store has more keys than fit. */
    static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FullException(int keys) {
            super(
                    "this etcd has more keys than the "
                            + keys
                            + " that the console can hold; raise -Xmx in JAVA_TOOL_OPTIONS, or read it with etcdctl");
        }
    }

    KeyIndex() {
        this(Runtime.getRuntime().maxMemory() / HEAP_PART);
    }

    KeyIndex(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void apply(Pair pair) {
        if (blocks.isEmpty() || (!tail.isEmpty() && BY_KEY.compare(pair, tail.getFirst()) >= 0)) {
            change(tail, pair);
            if (tail.size() > BLOCK_KEYS) {
                pack(tail.subList(0, BLOCK_KEYS));
                tail.subList(0, BLOCK_KEYS).clear();
            }
        } else {
            changeBlock(pair);
        }
        if (bytes > maxBytes) {
            throw new FullException(size() - 1);
        }
    }

    private void changeBlock(Pair pair) {
        String first = Objects.requireNonNullElse(blocks.floorKey(pair.key()), blocks.firstKey());
        List<Pair> pairs = take(first);
        change(pairs, pair);
        String next = blocks.higherKey(first);
        if (next != null && pairs.size() < BLOCK_KEYS / 2) {
            pairs.addAll(take(next));
        }
        int split = pairs.size() > BLOCK_KEYS ? pairs.size() / 2 : 0;
        pack(pairs.subList(0, split));
        pack(pairs.subList(split, pairs.size()));
    }

    private static void change(List<Pair> pairs, Pair pair) {
        int found = Collections.binarySearch(pairs, pair, BY_KEY);
        if (found >= 0) {
            pairs.remove(found);
        }
        if (!pair.deleted()) {
            pairs.add(found >= 0 ? found : -found - 1, pair.withoutValue());
        }
    }

    private List<Pair> take(String first) {
        KeyBlock block = Objects.requireNonNull(blocks.remove(first));
        bytes -= block.heapBytes();
        packedKeys -= block.count();
        return block.unpack();
    }

    private void pack(List<Pair> pairs) {
        if (!pairs.isEmpty()) {
            KeyBlock block = new KeyBlock(pairs);
            blocks.put(block.first(), block);
            bytes += block.heapBytes();
            packedKeys += block.count();
        }
    }

    int size() {
        return packedKeys + tail.size();
    }

    /** The blocks that may have keys with this prefix. Later writes don't change the result. */
    List<KeyBlock> below(String prefix) {
        String from = Objects.requireNonNullElse(blocks.floorKey(prefix), prefix);
        // No key has a char above 0xff.
        List<KeyBlock> found =
                new ArrayList<>(blocks.subMap(from, prefix + Character.MAX_VALUE).values());
        if (!tail.isEmpty()) {
            found.add(new KeyBlock(tail));
        }
        return found;
    }
}
