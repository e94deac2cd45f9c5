package io.jarnetes.etcd.storage.mvcc.kv;

import io.jarnetes.text.GoQuote;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One key at one revision, with the fields of {@code mvccpb.KeyValue}. The arrays are shared and
 * must never be modified. {@link KeyValueCodec} encodes it.
 *
 * @param key the key
 * @param createRevision the main revision that created the key in its present lifetime; 0 for a
 *     tombstone
 * @param modRevision the main revision of this change
 * @param version the number of puts in the present lifetime, from 1; 0 for a tombstone
 * @param value the value; empty for a tombstone, and if only keys were requested
 * @param lease the lease it is attached to, or 0
 */
public record KeyValue(
        byte[] key, long createRevision, long modRevision, long version, byte[] value, long lease) {
    public static final byte[] NO_BYTES = new byte[0];

    /** The pair of a delete event: only the key and the revision that deleted it. */
    public static KeyValue tombstone(byte[] key, long modRevision) {
        return new KeyValue(key, 0, modRevision, 0, NO_BYTES, 0);
    }

    /** Whether this change created the key. */
    public boolean created() {
        return createRevision == modRevision && version == 1;
    }

    /** Bytes in quotes, for messages. */
    public static String printable(byte[] bytes) {
        return GoQuote.of(bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyValue that
                && createRevision == that.createRevision
                && modRevision == that.modRevision
                && version == that.version
                && lease == that.lease
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(modRevision) * 31 + Arrays.hashCode(key);
    }

    @Override
    public String toString() {
        return printable(key)
                + "="
                + printable(value)
                + " create "
                + createRevision
                + " mod "
                + modRevision
                + " version "
                + version
                + " lease "
                + lease;
    }
}
