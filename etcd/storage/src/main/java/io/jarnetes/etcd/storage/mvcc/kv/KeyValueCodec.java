package io.jarnetes.etcd.storage.mvcc.kv;

import io.jarnetes.etcd.storage.backend.BadPairException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * The bytes of {@code mvccpb.KeyValue}: key 1, create_revision 2, mod_revision 3, version 4, value
 * 5, lease 6, with zeros and empties left out. Members compare hashes of these bytes, so they must
 * be exactly those that upstream writes. Encoded by hand for speed, because every change and every
 * read comes through here.
 */
public final class KeyValueCodec {
    private static final int KEY_TAG = 0x0a;
    private static final int CREATE_TAG = 0x10;
    private static final int MOD_TAG = 0x18;
    private static final int VERSION_TAG = 0x20;
    private static final int VALUE_TAG = 0x2a;
    private static final int LEASE_TAG = 0x30;
    private static final int WIRE_VARINT = 0;
    private static final int WIRE_FIXED64 = 1;
    private static final int WIRE_BYTES = 2;
    private static final int WIRE_FIXED32 = 5;

    private KeyValueCodec() {}

    public static byte[] encode(KeyValue kv) {
        byte[] out =
                new byte
                        [bytesSize(kv.key())
                                + numberSize(kv.createRevision())
                                + numberSize(kv.modRevision())
                                + numberSize(kv.version())
                                + bytesSize(kv.value())
                                + numberSize(kv.lease())];
        int at = writeBytes(out, 0, KEY_TAG, kv.key());
        at = writeNumber(out, at, CREATE_TAG, kv.createRevision());
        at = writeNumber(out, at, MOD_TAG, kv.modRevision());
        at = writeNumber(out, at, VERSION_TAG, kv.version());
        at = writeBytes(out, at, VALUE_TAG, kv.value());
        writeNumber(out, at, LEASE_TAG, kv.lease());
        return out;
    }

    /** The bytes of a tombstone, which contain only the key. */
    public static byte[] encodeTombstone(byte[] key) {
        byte[] out = new byte[bytesSize(key)];
        writeBytes(out, 0, KEY_TAG, key);
        return out;
    }

    /** Decodes a pair into a copy; see {@link #read}. */
    public static KeyValue decode(MemorySegment bytes) {
        return read(bytes).keyValue();
    }

    /**
     * Decodes a pair in place, without a copy. No bytes at all are an empty pair, which {@code
     * --bump-revision} leaves behind.
     *
     * @throws BadPairException if the bytes aren't a valid pair
     */
    public static StoredKeyValue read(MemorySegment bytes) {
        Input in = new Input(bytes);
        int keyAt = 0;
        int keyLength = 0;
        int valueAt = 0;
        int valueLength = 0;
        long create = 0;
        long mod = 0;
        long version = 0;
        long lease = 0;
        while (in.more()) {
            int tag = (int) in.number();
            switch (tag) {
                case KEY_TAG -> {
                    keyLength = in.length();
                    keyAt = in.jump(keyLength);
                }
                case CREATE_TAG -> create = in.number();
                case MOD_TAG -> mod = in.number();
                case VERSION_TAG -> version = in.number();
                case VALUE_TAG -> {
                    valueLength = in.length();
                    valueAt = in.jump(valueLength);
                }
                case LEASE_TAG -> lease = in.number();
                default -> in.skip(tag);
            }
        }
        return new StoredKeyValue(
                bytes, keyAt, keyLength, create, mod, version, valueAt, valueLength, lease);
    }

    /** A copy of only the key. */
    public static byte[] decodeKey(MemorySegment bytes) {
        MemorySegment key = key(bytes);
        return StoredKeyValue.copy(key, 0, (int) key.byteSize());
    }

    /** Only the key, which is the first field that etcd writes. */
    public static MemorySegment key(MemorySegment bytes) {
        Input in = new Input(bytes);
        while (in.more()) {
            int tag = (int) in.number();
            if (tag == KEY_TAG) {
                int length = in.length();
                return bytes.asSlice(in.jump(length), length);
            }
            in.skip(tag);
        }
        return bytes.asSlice(0, 0);
    }

    /** Whether a pair has only the bytes that etcd writes, and no unknown or repeated fields. */
    public static boolean isExact(StoredKeyValue kv) {
        int size =
                fieldSize((int) kv.key().byteSize())
                        + numberSize(kv.createRevision())
                        + numberSize(kv.modRevision())
                        + numberSize(kv.version())
                        + fieldSize((int) kv.value().byteSize())
                        + numberSize(kv.lease());
        return size == kv.bytes().byteSize();
    }

    private static int bytesSize(byte[] bytes) {
        return fieldSize(bytes.length);
    }

    private static int fieldSize(int length) {
        return length == 0 ? 0 : 1 + varintSize(length) + length;
    }

    private static int numberSize(long number) {
        return number == 0 ? 0 : 1 + varintSize(number);
    }

    private static int varintSize(long number) {
        return (Long.SIZE - Long.numberOfLeadingZeros(number | 1) + 6) / 7;
    }

    private static int writeBytes(byte[] out, int at, int tag, byte[] bytes) {
        if (bytes.length == 0) {
            return at;
        }
        out[at] = (byte) tag;
        int from = writeVarint(out, at + 1, bytes.length);
        System.arraycopy(bytes, 0, out, from, bytes.length);
        return from + bytes.length;
    }

    private static int writeNumber(byte[] out, int at, int tag, long number) {
        if (number == 0) {
            return at;
        }
        out[at] = (byte) tag;
        return writeVarint(out, at + 1, number);
    }

    private static int writeVarint(byte[] out, int from, long number) {
        int at = from;
        long rest = number;
        while ((rest & ~0x7fL) != 0) {
            out[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        out[at++] = (byte) rest;
        return at;
    }

    private static final class Input {
        private final MemorySegment bytes;
        private final int size;
        private int at;

        Input(MemorySegment bytes) {
            this.bytes = bytes;
            this.size = (int) bytes.byteSize();
        }

        boolean more() {
            return at < size;
        }

        long number() {
            long result = 0;
            for (int shift = 0; shift < Long.SIZE; shift += 7) {
                if (at >= size) {
                    throw damaged();
                }
                byte b = bytes.get(ValueLayout.JAVA_BYTE, at++);
                result |= (long) (b & 0x7f) << shift;
                if (b >= 0) {
                    return result;
                }
            }
            throw damaged();
        }

        int length() {
            long length = number();
            if (length < 0 || length > size - at) {
                throw damaged();
            }
            return (int) length;
        }

        void skip(int tag) {
            switch (tag & 7) {
                case WIRE_VARINT -> number();
                case WIRE_FIXED64 -> jump(Long.BYTES);
                case WIRE_BYTES -> jump(length());
                case WIRE_FIXED32 -> jump(Integer.BYTES);
                default -> throw damaged();
            }
        }

        /** Skips this many bytes and returns the position where they begin. */
        int jump(int length) {
            if (length > size - at) {
                throw damaged();
            }
            int from = at;
            at += length;
            return from;
        }

        private BadPairException damaged() {
            return new BadPairException(
                    "has a value of %d bytes that isn't an mvccpb.KeyValue: damaged at byte %d"
                            .formatted(size, at));
        }
    }
}
