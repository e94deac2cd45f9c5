package io.jarnetes.apiserver.schema.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.yaml.Nesting;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the CBOR (RFC 8949) that API servers store. They write all lengths in advance, and text as
 * byte strings; real bytes have the tag that asks for base64.
 */
final class CborReader {
    /** The tag "self-described CBOR". */
    private static final byte[] MAGIC = {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7};

    private static final int BASE64_TAG = 22;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ByteBuffer in;

    private CborReader(byte[] value) {
        in = ByteBuffer.wrap(value);
    }

    static boolean isCbor(byte[] value) {
        return Arrays.equals(
                value, 0, Math.min(value.length, MAGIC.length), MAGIC, 0, MAGIC.length);
    }

    static JsonNode read(byte[] value) throws DecodeException {
        try {
            return new CborReader(value).item(0, false);
        } catch (BufferUnderflowException e) {
            throw new DecodeException("cbor: unexpected EOF");
        }
    }

    private JsonNode item(int depth, boolean base64) throws DecodeException {
        if (depth > Nesting.MAX_DEPTH) {
            throw new DecodeException("exceeded max depth");
        }
        int head = Byte.toUnsignedInt(in.get());
        int major = head >> 5;
        if (major == 7) {
            return simple(head & 31);
        }
        long argument = argument(head & 31);
        return switch (major) {
            case 0 -> NODES.numberNode(argument);
            case 1 -> NODES.numberNode(-1 - argument);
            case 2, 3 -> {
                byte[] bytes = new byte[length(argument)];
                in.get(bytes);
                yield NODES.stringNode(
                        base64
                                ? Base64.getEncoder().encodeToString(bytes)
                                : new String(bytes, UTF_8));
            }
            case 4 -> {
                ArrayNode list = NODES.arrayNode();
                for (int left = length(argument); left > 0; left--) {
                    list.add(item(depth + 1, false));
                }
                yield list;
            }
            case 5 -> {
                ObjectNode map = NODES.objectNode();
                for (int left = length(argument); left > 0; left--) {
                    map.set(item(depth + 1, false).asString(""), item(depth + 1, false));
                }
                yield map;
            }
            default -> item(depth + 1, argument == BASE64_TAG);
        };
    }

    private long argument(int size) throws DecodeException {
        long value =
                switch (size) {
                    case 24 -> Byte.toUnsignedLong(in.get());
                    case 25 -> Short.toUnsignedLong(in.getShort());
                    case 26 -> Integer.toUnsignedLong(in.getInt());
                    case 27 -> in.getLong();
                    default -> size < 24 ? size : -1;
                };
        if (value < 0) {
            throw new DecodeException("cbor: a number is too large, or a length is left open");
        }
        return value;
    }

    /** Every element takes at least a byte. */
    private int length(long argument) {
        if (argument > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return (int) argument;
    }

    private JsonNode simple(int kind) throws DecodeException {
        return switch (kind) {
            case 20, 21 -> NODES.booleanNode(kind == 21);
            case 22 -> NODES.nullNode();
            case 25 -> NODES.numberNode((double) Float.float16ToFloat(in.getShort()));
            case 26 -> NODES.numberNode((double) in.getFloat());
            case 27 -> NODES.numberNode(in.getDouble());
            default -> throw new DecodeException("cbor: unknown simple value " + kind);
        };
    }
}
