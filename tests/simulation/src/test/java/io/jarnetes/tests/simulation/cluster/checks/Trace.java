package io.jarnetes.tests.simulation.cluster.checks;

import io.jarnetes.etcd.raft.message.Entry;

/**
 * A hash of everything that happens, in order. Two runs with the same seed must have the same hash.
 * The other hashes of the simulation use the same mixing function.
 */
public final class Trace {
    private long hash;

    public void add(long value) {
        hash = mix(hash, value);
    }

    public long hash() {
        return hash;
    }

    /** Combines a hash with the next value (the finalizer of MurmurHash3). */
    public static long mix(long before, long value) {
        long h = (before ^ value) * 0x9E3779B97F4A7C15L + 0x632BE59BD9B4E019L;
        h = (h ^ (h >>> 33)) * 0xFF51AFD7ED558CCDL;
        h = (h ^ (h >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return h ^ (h >>> 33);
    }

    static long of(byte[] bytes) {
        long h = bytes.length;
        for (byte b : bytes) {
            h = (h ^ b) * 0x100000001B3L;
        }
        return mix(h, bytes.length);
    }

    static long of(Entry entry) {
        long place = mix(entry.index(), entry.term());
        return mix(mix(place, entry.type().ordinal()), of(entry.data()));
    }
}
