package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.jarnetes.text.JsonQuote;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Writes messages as JSON, from their bytes on the wire: with the names of the .proto files, 64-bit
 * numbers as strings, bytes in base64 and zeros left out, as upstream's gateway does.
 */
final class JsonResponses {
    /** Larger messages are measured first, so that their JSON is in memory only once. */
    private static final int LARGE_BYTES = 1 << 20;

    private final JsonBytes out;
    private final String comma;

    /**
     * @param stream whether this is for a line of a stream, which upstream writes without spaces
     */
    private JsonResponses(JsonBytes out, boolean stream) {
        this.out = out;
        this.comma = stream ? "," : ", ";
    }

    /** A complete response. */
    static byte[] whole(Descriptor type, byte[] message, boolean compact) {
        return write(message.length, compact, json -> json.message(type, message));
    }

    /** A line of a stream. */
    static byte[] line(Descriptor type, byte[] message) {
        return write(
                message.length,
                true,
                json -> {
                    json.ascii("{\"result\":");
                    json.message(type, message);
                    json.ascii("}\n");
                });
    }

    private static byte[] write(
            int messageBytes, boolean compact, Consumer<JsonResponses> content) {
        int size = messageBytes * 3 / 2 + 64;
        if (messageBytes > LARGE_BYTES) {
            JsonBytes counted = new CountedBytes();
            content.accept(new JsonResponses(counted, compact));
            size = counted.size();
        }
        JsonBytes out = new JsonBytes(size);
        content.accept(new JsonResponses(out, compact));
        return out.result();
    }

    /** {@code google.rpc.Status} without details. */
    static String error(int code, String message, boolean stream) {
        JsonBytes out = new JsonBytes(64);
        JsonResponses json = new JsonResponses(out, stream);
        json.ascii("{");
        if (code != 0) {
            json.ascii("\"code\":" + code);
        }
        if (!message.isEmpty()) {
            json.ascii((code == 0 ? "" : json.comma) + "\"message\":");
            json.string(message);
        }
        json.ascii("}");
        return out.toString(StandardCharsets.UTF_8);
    }

    private void ascii(String text) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private void message(Descriptor type, byte[] bytes) {
        try {
            message(type, CodedInputStream.newInstance(bytes));
        } catch (IOException e) {
            throw new IllegalStateException("a message that was just written can't be read", e);
        }
    }

    /**
     * Writes a message. Its fields come in the order of their numbers, and the elements of a list
     * one after the other.
     */
    private void message(Descriptor type, CodedInputStream in) throws IOException {
        ascii("{");
        boolean first = true;
        FieldDescriptor list = null;
        int tag = in.readTag();
        while (tag != 0) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (list != null && field != list) {
                ascii("]");
                list = null;
            }
            if (field == null) {
                in.skipField(tag);
            } else if (field.isRepeated()) {
                if (list == null) {
                    name(first, field);
                    ascii("[");
                } else {
                    ascii(comma);
                }
                list = field;
                first = false;
                value(field, in);
            } else {
                first &= !singular(field, first, in);
            }
            tag = in.readTag();
        }
        ascii(list == null ? "}" : "]}");
    }

    private void name(boolean first, FieldDescriptor field) {
        ascii((first ? "\"" : comma + "\"") + field.getName() + "\":");
    }

    /**
     * Writes a field unless its value is zero, which stands for a missing field; returns whether it
     * was written.
     */
    private boolean singular(FieldDescriptor field, boolean first, CodedInputStream in)
            throws IOException {
        int before = out.size();
        name(first, field);
        boolean zero = value(field, in);
        if (!zero || field.hasPresence()) {
            return true;
        }
        out.truncate(before);
        return false;
    }

    /** Writes a value, and tells whether it is the type's zero. */
    private boolean value(FieldDescriptor field, CodedInputStream in) throws IOException {
        switch (field.getType()) {
            case MESSAGE -> {
                int limit = in.pushLimit(in.readRawVarint32());
                message(field.getMessageType(), in);
                in.popLimit(limit);
                return false;
            }
            case BYTES -> {
                byte[] bytes = in.readByteArray();
                ascii("\"");
                out.writeBytes(Base64.getEncoder().encode(bytes));
                ascii("\"");
                return bytes.length == 0;
            }
            case STRING -> {
                String text = in.readString();
                string(text);
                return text.isEmpty();
            }
            case BOOL -> {
                boolean value = in.readBool();
                ascii(String.valueOf(value));
                return !value;
            }
            case INT64 -> {
                return quoted(in.readInt64(), true);
            }
            case UINT64 -> {
                return quoted(in.readUInt64(), false);
            }
            case INT32 -> {
                int value = in.readInt32();
                ascii(String.valueOf(value));
                return value == 0;
            }
            case UINT32 -> {
                int value = in.readUInt32();
                ascii(Integer.toUnsignedString(value));
                return value == 0;
            }
            case ENUM -> {
                int number = in.readEnum();
                EnumValueDescriptor value = field.getEnumType().findValueByNumber(number);
                ascii(value == null ? String.valueOf(number) : '"' + value.getName() + '"');
                return number == 0;
            }
            default -> throw new IllegalStateException("etcd has no field like " + field);
        }
    }

    private boolean quoted(long value, boolean signed) {
        ascii('"' + (signed ? Long.toString(value) : Long.toUnsignedString(value)) + '"');
        return value == 0;
    }

    private void string(String text) {
        StringBuilder quoted = new StringBuilder(text.length() + 2);
        JsonQuote.appendMinimal(quoted, text);
        ascii(quoted.toString());
    }

    /** An output whose last bytes can be removed again. */
    private static class JsonBytes extends ByteArrayOutputStream {
        JsonBytes(int size) {
            super(size);
        }

        void truncate(int size) {
            count = size;
        }

        byte[] result() {
            return count == buf.length ? buf : toByteArray();
        }
    }

    /** An output that keeps only its size. */
    private static final class CountedBytes extends JsonBytes {
        CountedBytes() {
            super(0);
        }

        @Override
        public void writeBytes(byte[] bytes) {
            count = Math.addExact(count, bytes.length);
        }
    }
}
