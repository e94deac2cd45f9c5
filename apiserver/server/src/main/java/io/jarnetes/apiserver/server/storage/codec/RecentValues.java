package io.jarnetes.apiserver.server.storage.codec;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.zip.CRC32C;

/**
 * Recognises most of the values that this server has just encoded. They come back through etcd's
 * watch, and need no check of their syntax.
 */
public final class RecentValues {
    private static final int SLOTS = 512;

    private final AtomicLongArray fingerprints = new AtomicLongArray(SLOTS);

    /**
     * Tells values apart by length and checksum. It doesn't resist somebody who can write to etcd.
     */
    public static long fingerprint(byte[] value) {
        CRC32C crc = new CRC32C();
        crc.update(value);
        return (value.length + 1L) << Integer.SIZE | crc.getValue();
    }

    /** Remembers a value in place of an older one, and returns it. */
    byte[] add(byte[] value) {
        long fingerprint = fingerprint(value);
        fingerprints.set(Math.floorMod(fingerprint, SLOTS), fingerprint);
        return value;
    }

    boolean contains(byte[] value) {
        long fingerprint = fingerprint(value);
        return fingerprints.get(Math.floorMod(fingerprint, SLOTS)) == fingerprint;
    }
}
