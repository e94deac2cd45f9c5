package io.jarnetes.etcd.storage.mvcc.index;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds a key's history by hashing: open addressing, one writer at a time, readers without locks. A
 * used place isn't given to another key until the table is rebuilt, so that a concurrent reader
 * can't miss a key.
 */
final class KeyTable {
    private static final VarHandle PLACES = MethodHandles.arrayElementVarHandle(KeyHistory[].class);
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long MIX = 0x9e3779b97f4a7c15L;
    private static final int FIRST_PLACES = 1024;

    // Part of every hash, so that nobody can choose keys that all collide.
    private final long seed;
    private volatile @Nullable KeyHistory[] places = new KeyHistory[FIRST_PLACES];
    // The number of used places, including those of removed keys.
    private int taken;
    private int size;

    KeyTable(long seed) {
        this.seed = seed;
    }

    int hash(byte[] key) {
        long hash = seed ^ key.length;
        int at = 0;
        for (; at + Long.BYTES <= key.length; at += Long.BYTES) {
            hash = mix(hash ^ (long) WORDS.get(key, at));
        }
        long rest = 0;
        for (; at < key.length; at++) {
            rest = rest << Byte.SIZE | (key[at] & 0xff);
        }
        hash = mix(hash ^ rest);
        return (int) (hash >>> Integer.SIZE);
    }

    private static long mix(long value) {
        return Math.multiplyHigh(value, MIX) ^ (value * MIX);
    }

    /** The history of a key, or null. */
    @Nullable KeyHistory get(byte[] key, int hash) {
        @Nullable KeyHistory[] now = places;
        int mask = now.length - 1;
        for (int at = hash & mask; ; at = (at + 1) & mask) {
            KeyHistory found = (KeyHistory) PLACES.getAcquire(now, at);
            if (found == null) {
                return null;
            }
            if (found.hash() == hash && !found.removed() && Arrays.equals(found.key(), key)) {
                return found;
            }
        }
    }

    /** Adds a history whose key isn't in the table. Only for the writer. */
    void add(KeyHistory history) {
        @Nullable KeyHistory[] now = places;
        // At least three places in ten stay empty, which keeps searches short.
        if ((taken + 1) * 10L > now.length * 7L) {
            now = rebuild(now);
        }
        place(now, history);
        taken++;
        size++;
    }

    private static void place(@Nullable KeyHistory[] places, KeyHistory history) {
        int mask = places.length - 1;
        int at = history.hash() & mask;
        while (places[at] != null) {
            at = (at + 1) & mask;
        }
        PLACES.setRelease(places, at, history);
    }

    private @Nullable KeyHistory[] rebuild(@Nullable KeyHistory[] old) {
        int length = FIRST_PLACES;
        while (size * 10L > length * 4L) {
            length *= 2;
        }
        @Nullable KeyHistory[] fresh = new KeyHistory[length];
        taken = 0;
        for (KeyHistory history : old) {
            if (history != null && !history.removed()) {
                place(fresh, history);
                taken++;
            }
        }
        places = fresh;
        return fresh;
    }

    /** Stops counting a history that is marked as removed. Only for the writer. */
    void noteRemoved() {
        size--;
        // A removed history stays in memory for as long as it has its place.
        if (taken > FIRST_PLACES && size < taken / 2) {
            rebuild(places);
        }
    }

    /** All histories, in no particular order. Only for the writer. */
    KeyHistory[] all() {
        KeyHistory[] found = new KeyHistory[size];
        int count = 0;
        for (KeyHistory history : places) {
            if (history != null && !history.removed()) {
                found[count++] = history;
            }
        }
        return count == found.length ? found : Arrays.copyOf(found, count);
    }
}
