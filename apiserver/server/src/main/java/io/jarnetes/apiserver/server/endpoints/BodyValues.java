package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.text.JsonScanner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Estimates how many values a body has, before it is decoded. Two bytes such as {@code {}} become a
 * hundred in a tree, and a write copies its tree several times. The decoders themselves have no
 * such limit, because they also read what is stored already.
 */
final class BodyValues {

    private static final int MIN_COUNTED_BYTES = 8 * 1024;
    private static final int VALUE_BYTES = 512;
    private static final long MAX_VALUES = Runtime.getRuntime().maxMemory() / 4 / VALUE_BYTES;

    /** The decoder lets up to 99 % of the values come from aliases. */
    private static final int ALIAS_FACTOR = 100;

    private static final byte[] PROTOBUF = {'k', '8', 's', 0};
    private static final int VARINT = 0;
    private static final int DELIMITED = 2;

    /** By protobuf's wire type; -1 for those that don't exist. */
    private static final int[] FIXED_BYTES = {0, 8, 0, 0, 0, 4, -1, -1};

    private BodyValues() {}

    /**
     * Waits for the memory that the body's trees will take.
     *
     * @throws ApiException 413 if that is more than a quarter of the heap, 429
     */
    static void reserve(byte[] body, ApiResponse response) {
        boolean aliased = mayHaveAliases(body);
        if (body.length < MIN_COUNTED_BYTES && !aliased) {
            return;
        }
        long values = count(body);
        if (values > MAX_VALUES) {
            throw ApiException.requestEntityTooLarge(
                    "the body has about %d values, and the server's heap allows %d"
                            .formatted(values, MAX_VALUES));
        }
        response.reserve(values * VALUE_BYTES * (aliased ? ALIAS_FACTOR : 1));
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
