package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.text.JsonScanner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * An estimate of how many values a document has, made before it is decoded. Two bytes such as
 * {@code {}} become a hundred in a tree, and a write copies its tree several times. The decoders
 * themselves have no such limit, because they also read what is stored already.
 *
 * @param written the values in the text
 * @param aliased whether it may be YAML that repeats them by aliases
 */
public record ValueCount(long written, boolean aliased) {

    /** The memory of one value, with its copies. */
    public static final int VALUE_BYTES = 512;

    /** The values that fit into a quarter of the heap. */
    public static final long MAX_VALUES = Runtime.getRuntime().maxMemory() / 4 / VALUE_BYTES;

    private static final int MIN_COUNTED_BYTES = 8 * 1024;

    /** The decoder lets up to 99 % of the values come from aliases. */
    private static final int ALIAS_FACTOR = 100;

    private static final byte[] PROTOBUF = {'k', '8', 's', 0};
    private static final int VARINT = 0;
    private static final int DELIMITED = 2;

    /** By protobuf's wire type; -1 for those that don't exist. */
    private static final int[] FIXED_BYTES = {0, 8, 0, 0, 0, 4, -1, -1};

    /** Counts JSON, YAML or protobuf. A short document without aliases counts as empty. */
    public static ValueCount of(byte[] body) {
        boolean aliased = mayHaveAliases(body);
        return new ValueCount(
                body.length < MIN_COUNTED_BYTES && !aliased ? 0 : count(body), aliased);
    }

    /** The most values that the tree can have. */
    public long expanded() {
        return written * (aliased ? ALIAS_FACTOR : 1);
    }

    private static boolean isProtobuf(byte[] body) {
        return Arrays.equals(
                body, 0, Math.min(body.length, PROTOBUF.length), PROTOBUF, 0, PROTOBUF.length);
    }

    /** Whether it may be YAML in which an alias begins like an earlier anchor. */
    private static boolean mayHaveAliases(byte[] body) {
        if (body.length == 0 || isProtobuf(body)) {
            return false;
        }
        BitSet anchors = new BitSet();
        for (int i = 0; i + 1 < body.length; i++) {
            int next = Byte.toUnsignedInt(body[i + 1]);
            if (body[i] == '&' && next > ' ') {
                anchors.set(next);
            } else if (body[i] == '*' && anchors.get(next)) {
                return !JsonScanner.complaint(body).isEmpty();
            }
        }
        return false;
    }

    private static long count(byte[] body) {
        if (isProtobuf(body)) {
            return fields(ByteBuffer.wrap(body).position(PROTOBUF.length), 0);
        }
        // In YAML, only a parser can tell where a text ends. So the separators in texts count too.
        long values = 0;
        for (byte b : body) {
            values += b == ',' || b == '[' || b == '{' || b == '-' || b == '?' || b == ':' ? 1 : 0;
        }
        return values > MAX_VALUES / 16 && JsonScanner.complaint(body).isEmpty()
                ? inJson(body)
                : values;
    }

    private static long inJson(byte[] body) {
        long values = 0;
        boolean inText = false;
        for (int i = 0; i < body.length; i++) {
            switch (body[i]) {
                case '\\' -> i++;
                case '"' -> inText = !inText;
                case ',', '[', '{' -> values += inText ? 0 : 1;
                default -> {}
            }
        }
        return values;
    }

    /**
     * Counts texts and messages. Without the schema, each is tried as a message, and a text ends
     * that attempt somewhere. Protobuf's own reader would throw each time, which is too slow.
     */
    private static long fields(ByteBuffer in, int depth) {
        long values = 0;
        while (in.hasRemaining() && depth <= Nesting.MAX_DEPTH) {
            int type = varint(in) & 7;
            int number = type == VARINT || type == DELIMITED ? varint(in) : 0;
            int length = type == DELIMITED ? number : FIXED_BYTES[type];
            if (length < 0 || length > in.remaining()) {
                break;
            }
            if (type == DELIMITED) {
                values += 1 + fields(in.slice(in.position(), length), depth + 1);
            }
            in.position(in.position() + length);
        }
        return values;
    }

    private static int varint(ByteBuffer in) {
        int value = 0;
        byte next = -1;
        for (int shift = 0; next < 0 && in.hasRemaining(); shift += 7) {
            next = in.get();
            value |= shift < Integer.SIZE ? (next & 0x7f) << shift : 0;
        }
        return value;
    }
}
