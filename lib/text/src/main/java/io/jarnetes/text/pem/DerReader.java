package io.jarnetes.text.pem;

import java.util.Arrays;

/**
 * Reads one DER value after another (ITU-T X.690), as far as keys and extensions of certificates
 * need it: tags of one byte, definite lengths.
 *
 * <p>All methods throw {@link IllegalArgumentException} when the bytes aren't such values.
 */
public final class DerReader {

    public static final int INTEGER = 0x02;
    public static final int BIT_STRING = 0x03;
    public static final int OCTET_STRING = 0x04;
    public static final int SEQUENCE = 0x30;

    private final byte[] data;
    private final int end;
    private int at;

    public DerReader(byte[] data) {
        this(data, 0, data.length);
    }

    private DerReader(byte[] data, int from, int end) {
        this.data = data;
        this.at = from;
        this.end = end;
    }

    public boolean hasNext() {
        return at < end;
    }

    /** Whether a value with this tag comes next. */
    public boolean isNext(int tag) {
        return at < end && (data[at] & 0xff) == tag;
    }

    /** The tag of the next value, which stays the next one. */
    public int tag() {
        return unsigned(at);
    }

    /** The content of the next value. */
    public DerReader next() {
        int from = at + 2;
        int length = unsigned(at + 1);
        if (length >= 0x80) {
            int bytes = length - 0x80;
            length = 0;
            for (int i = 0; i < bytes && length >= 0; i++) {
                length = length << 8 | unsigned(from + i);
            }
            from += bytes;
        }
        if (length < 0 || length > end - from) {
            throw new IllegalArgumentException("a DER value is longer than the data around it");
        }
        at = from + length;
        return new DerReader(data, from, at);
    }

    /** The content of the next value, which must have this tag. */
    public DerReader next(int tag) {
        if (!isNext(tag)) {
            throw new IllegalArgumentException(
                    "expected a DER value with tag 0x%02x".formatted(tag));
        }
        return next();
    }

    /** The next value with its tag and length, which is what a signature covers. */
    public byte[] nextEncoded() {
        int from = at;
        return Arrays.copyOfRange(data, from, next().end);
    }

    /** All bytes that are left. */
    public byte[] bytes() {
        return Arrays.copyOfRange(data, at, end);
    }

    private int unsigned(int index) {
        if (index >= end) {
            throw new IllegalArgumentException("the DER data ends within a value");
        }
        return data[index] & 0xff;
    }
}
