package io.jarnetes.etcd.access.reader;

import org.jspecify.annotations.Nullable;

/**
 * A key after one write.
 *
 * @param key with a char for each byte
 * @param value null for a deletion, and where it was left out
 * @param version 0 for a deletion
 * @param lease 0 for none
 */
public record Pair(
        String key,
        byte @Nullable [] value,
        long created,
        long revision,
        long version,
        long lease) {

    public boolean deleted() {
        return version == 0;
    }

    public int valueBytes() {
        return value == null ? 0 : value.length;
    }

    public Pair withoutValue() {
        return new Pair(key, null, created, revision, version, lease);
    }
}
