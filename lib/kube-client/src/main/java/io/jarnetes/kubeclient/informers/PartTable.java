package io.jarnetes.kubeclient.informers;

import java.lang.ref.WeakReference;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The parts of trees that a program's informers have read recently, so that an equal part needn't
 * be kept again. References are weak: the table keeps nothing of a deleted object alive.
 *
 * <p>It is a set-associative cache that starts small, and grows to at most 2.4 MB. From then on,
 * each set drops its least recently used part.
 *
 * <p>Threads use it without a lock. A race may lose or repeat an entry, which only means less
 * sharing: parts are immutable, have final fields, and are compared before they are returned.
 */
public final class PartTable {
    private static final int WAYS = 8;
    private static final int FIRST_SLOTS = 256;

    /** Enough to still know a node's name and address after a Pod for each of 1,000 other nodes. */
    static final int MAX_SLOTS = 1 << 16;

    private static final class Entry extends WeakReference<Object> {
        final int hash;

        Entry(Object part, int hash) {
            super(part);
            this.hash = hash;
        }
    }

    private volatile @Nullable Entry[] slots = new Entry[FIRST_SLOTS];

    /** The part of this hash and type that matches the content, if there is one. */
    <T, C> @Nullable T find(int hash, Class<T> type, C content, BiPredicate<T, C> matches) {
        @Nullable Entry[] table = slots;
        int first = firstSlot(table, hash);
        for (int at = first; at < first + WAYS; at++) {
            Entry entry = table[at];
            Object part = entry != null && entry.hash == hash ? entry.get() : null;
            if (part != null && type.isInstance(part) && matches.test(type.cast(part), content)) {
                if (at > first) {
                    putFirst(table, first, at, entry);
                }
                return type.cast(part);
            }
        }
        return null;
    }

    /** Remembers a part, and returns it. */
    <T> T add(int hash, T part) {
        Entry entry = new Entry(part, hash);
        @Nullable Entry[] table = slots;
        while (!insert(table, entry)) {
            table = doubled(table);
            slots = table;
        }
        return part;
    }

    /** Returns false if the table should grow first. */
    private static boolean insert(@Nullable Entry[] table, Entry entry) {
        int first = firstSlot(table, entry.hash);
        int last = first + WAYS - 1;
        for (int at = first; at <= last; at++) {
            Entry old = table[at];
            if (old == null || old.refersTo(null) || (at == last && table.length == MAX_SLOTS)) {
                putFirst(table, first, at, entry);
                return true;
            }
        }
        return false;
    }

    private static @Nullable Entry[] doubled(@Nullable Entry[] table) {
        @Nullable Entry[] larger = new Entry[table.length * 2];
        for (int at = table.length - 1; at >= 0; at--) {
            Entry entry = table[at];
            if (entry != null) {
                insert(larger, entry);
            }
        }
        return larger;
    }

    private static void putFirst(
            @Nullable Entry[] table, int first, int replaced, @Nullable Entry entry) {
        System.arraycopy(table, first, table, first + 1, replaced - first);
        table[first] = entry;
    }

    /** Fibonacci hashing spreads the neighbouring hashes of names that end in a number. */
    private static int firstSlot(@Nullable Entry[] table, int hash) {
        return ((hash * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(table.length - 1)) & -WAYS;
    }
}
