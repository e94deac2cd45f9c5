package io.jarnetes.etcd.access.client;

import com.google.protobuf.ByteString;

/**
 * The range of keys of a command.
 *
 * @param end the first key after the range; empty for a single key, a zero byte for all keys from
 *     {@code key} on
 */
public record KeyRange(String key, String end) {
    private static final String ZERO = "\0";

    public static KeyRange of(String key) {
        return new KeyRange(key, "");
    }

    public static KeyRange prefix(String key) {
        return key.isEmpty() ? from(key) : new KeyRange(key, endOfPrefix(key));
    }

    public static KeyRange from(String key) {
        return new KeyRange(key.isEmpty() ? ZERO : key, ZERO);
    }

    /** The first key after all keys with this prefix. */
    public static String endOfPrefix(String prefix) {
        for (int last = prefix.length() - 1; last >= 0; last--) {
            if (prefix.charAt(last) < 0xff) {
                return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
            }
        }
        return ZERO;
    }

    public ByteString keyBytes() {
        return Bytes.raw(key);
    }

    public ByteString endBytes() {
        return Bytes.raw(end);
    }
}
