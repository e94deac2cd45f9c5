package io.jarnetes.etcd.storage.mvcc.index;

import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All histories in key order, in leaves of a few hundred. One writer at a time replaces whole
 * leaves. Readers need no lock: the leaves that they hold never change, and keys that are added
 * later belong to later revisions than theirs.
 */
final class OrderedKeys {
    private static final int MAX_LEAF = 256;
    private static final int BUILT_LEAF = 192;
    private static final KeyHistory[] NOTHING = new KeyHistory[0];

    /**
     * How many keys of a leaf exist, at {@code sinceMain} and all later revisions. Each page of a
     * list counts all keys after it, so counting them one by one would take quadratic time. With
     * tallies, the store reads 500,000 keys in pages of 500 in 2 s.
     */
    private record Tally(int alive, long sinceMain) {}

    private static final class Leaf {
        private volatile KeyHistory[] histories;

        // Only the apply thread writes it, before readers can ask for the revision.
        private volatile Tally tally;

        /**
         * @param main no key was created or deleted after this revision
         */
        Leaf(KeyHistory[] histories, long main) {
            this.histories = histories;
            this.tally = new Tally(existing(histories, 0, histories.length, main), main);
        }

        void changed(int alive, long main) {
            tally = new Tally(tally.alive() + alive, main);
        }
    }

    /** Receives the part of a leaf that lies within a range; returns whether it wants more. */
    @FunctionalInterface
    private interface PartVisitor {
        boolean visit(Leaf leaf, KeyHistory[] histories, int from, int to);
    }

    /**
     * The leaves; immutable.
     *
     * @param bounds the lower bound of each leaf: its keys aren't below it, and all keys of earlier
     *     leaves are. The first leaf's bound isn't used
     */
    private record Directory(Leaf[] leaves, byte[][] bounds) {
        /** The leaf that a key belongs to. */
        int find(byte[] key) {
            int low = 1;
            int high = bounds.length;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (Arrays.compareUnsigned(bounds[middle], key) <= 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low - 1;
        }

        /** A copy with one leaf replaced by others. */
        Directory with(int at, Leaf... instead) {
            int length = leaves.length + instead.length - 1;
            Leaf[] newLeaves = new Leaf[length];
            byte[][] newBounds = new byte[length][];
            System.arraycopy(leaves, 0, newLeaves, 0, at);
            System.arraycopy(bounds, 0, newBounds, 0, at);
            for (int i = 0; i < instead.length; i++) {
                newLeaves[at + i] = instead[i];
                newBounds[at + i] = i == 0 ? bounds[at] : instead[i].histories[0].key();
            }
            int rest = leaves.length - at - 1;
            System.arraycopy(leaves, at + 1, newLeaves, at + instead.length, rest);
            System.arraycopy(bounds, at + 1, newBounds, at + instead.length, rest);
            return new Directory(newLeaves, newBounds);
        }
    }

    private volatile Directory directory =
            new Directory(new Leaf[] {new Leaf(NOTHING, 0)}, new byte[][] {new byte[0]});

    /** Replaces everything with these histories, whose newest revision is {@code main}. */
    void build(KeyHistory[] histories, long main) {
        KeySort.sort(histories);
        int count = Math.max(1, Math.ceilDiv(histories.length, BUILT_LEAF));
        Leaf[] leaves = new Leaf[count];
        byte[][] bounds = new byte[count][];
        for (int i = 0; i < count; i++) {
            int from = i * BUILT_LEAF;
            int to = Math.min(histories.length, from + BUILT_LEAF);
            leaves[i] = new Leaf(Arrays.copyOfRange(histories, from, to), main);
            bounds[i] = from < to ? histories[from].key() : new byte[0];
        }
        directory = new Directory(leaves, bounds);
    }

    /** The first position in a leaf whose key is at least {@code key}. */
    private static int search(KeyHistory[] leaf, byte[] key) {
        int low = 0;
        int high = leaf.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(leaf[middle].key(), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Adds a key that isn't there yet, and was created at {@code main}. Only for the writer. */
    void add(KeyHistory history, long main) {
        Directory now = directory;
        int at = now.find(history.key());
        Leaf leaf = now.leaves()[at];
        KeyHistory[] old = leaf.histories;
        int place = search(old, history.key());
        if (old.length < MAX_LEAF) {
            KeyHistory[] more = new KeyHistory[old.length + 1];
            System.arraycopy(old, 0, more, 0, place);
            more[place] = history;
            System.arraycopy(old, place, more, place + 1, old.length - place);
            leaf.histories = more;
            leaf.changed(1, main);
            return;
        }
        // If keys are added in rising order, the old leaf stays full. Otherwise it is split in the
        // middle, so that both halves have room.
        int split = place == old.length ? old.length : old.length / 2;
        KeyHistory[] left = Arrays.copyOf(old, split);
        if (place == old.length) {
            directory = now.with(at, leaf, new Leaf(new KeyHistory[] {history}, main));
            return;
        }
        KeyHistory[] right = Arrays.copyOfRange(old, split, old.length);
        directory = now.with(at, new Leaf(left, main), new Leaf(right, main));
        add(history, main);
    }

    /**
     * Notes that a key that is here was just deleted, or created again. Only for the apply thread.
     */
    void changed(KeyHistory history, long main) {
        Directory now = directory;
        now.leaves()[now.find(history.key())].changed(history.alive() ? 1 : -1, main);
    }

    /** Removes a history. Only for the writer. */
    void remove(KeyHistory history) {
        Directory now = directory;
        int at = now.find(history.key());
        Leaf leaf = now.leaves()[at];
        KeyHistory[] old = leaf.histories;
        int place = search(old, history.key());
        if (place >= old.length || old[place] != history) {
            throw new IllegalStateException(
                    "the index has lost a key: " + KeyValue.printable(history.key()));
        }
        if (old.length == 1 && now.leaves().length > 1) {
            directory = without(now, at);
            return;
        }
        KeyHistory[] less = new KeyHistory[old.length - 1];
        System.arraycopy(old, 0, less, 0, place);
        System.arraycopy(old, place + 1, less, place, less.length - place);
        leaf.histories = less;
    }

    private static Directory without(Directory now, int at) {
        int length = now.leaves().length - 1;
        Leaf[] leaves = new Leaf[length];
        byte[][] bounds = new byte[length][];
        for (int i = 0; i < length; i++) {
            int from = i < at ? i : i + 1;
            leaves[i] = now.leaves()[from];
            bounds[i] = now.bounds()[from];
        }
        return new Directory(leaves, bounds);
    }

    /** Visits the histories of a range in order until the visitor returns false. */
    void visit(KeyRange range, Predicate<KeyHistory> visitor) {
        visitParts(
                range,
                (_, histories, from, to) -> {
                    for (int at = from; at < to; at++) {
                        if (!visitor.test(histories[at])) {
                            return false;
                        }
                    }
                    return true;
                });
    }

    /** The number of keys of a range that a read at {@code atMain} sees. */
    long count(KeyRange range, long atMain) {
        long[] count = {0};
        visitParts(
                range,
                (leaf, histories, from, to) -> {
                    Tally tally = leaf.tally;
                    boolean known = to - from == histories.length && tally.sinceMain() <= atMain;
                    count[0] += known ? tally.alive() : existing(histories, from, to, atMain);
                    return true;
                });
        return count[0];
    }

    private static int existing(KeyHistory[] histories, int from, int to, long atMain) {
        int count = 0;
        for (int at = from; at < to; at++) {
            if (histories[at].existsAt(atMain)) {
                count++;
            }
        }
        return count;
    }

    private void visitParts(KeyRange range, PartVisitor visitor) {
        byte[] end = range.end();
        if (range.empty() || end == null) {
            return;
        }
        Directory now = directory;
        int first = now.find(range.key());
        for (int i = first; i < now.leaves().length; i++) {
            KeyHistory[] histories = now.leaves()[i].histories;
            int from = i == first ? search(histories, range.key()) : 0;
            int to = histories.length;
            if (endsWithin(now, i, end)) {
                to = search(histories, end);
            }
            if (!visitor.visit(now.leaves()[i], histories, from, to) || to < histories.length) {
                return;
            }
        }
    }

    private static boolean endsWithin(Directory now, int leaf, byte @Nullable [] end) {
        if (end == null || end.length == 0) {
            return false;
        }
        return leaf == now.leaves().length - 1
                || Arrays.compareUnsigned(now.bounds()[leaf + 1], end) >= 0;
    }
}
