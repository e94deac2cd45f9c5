package io.jarnetes.etcd.ctl.text;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.text.JsonQuote;
import java.math.BigInteger;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON like Go's encoding/json does for gogo/protobuf's messages: original names, no zero
 * values, numbers for enums, and a oneof as an object with the name of its Go field.
 */
public final class Json {
    private Json() {}

    /**
     * The JSON of a map, list, message, string, byte string, number, boolean or null, on one line.
     */
    public static String of(@Nullable Object value) {
        StringBuilder text = new StringBuilder();
        write(text, value);
        return text.toString();
    }

    private static void write(StringBuilder text, @Nullable Object value) {
        switch (value) {
            case null -> text.append("null");
            case Message message -> write(text, fields(message));
            case ByteString bytes ->
                    text.append('"')
                            .append(Base64.getEncoder().encodeToString(bytes.toByteArray()))
                            .append('"');
            case Map<?, ?> map -> {
                text.append('{');
                String comma = "";
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    text.append(comma);
                    text.append(JsonQuote.ofBytes(String.valueOf(entry.getKey())));
                    write(text.append(':'), entry.getValue());
                    comma = ",";
                }
                text.append('}');
            }
            case List<?> list -> {
                text.append('[');
                String comma = "";
                for (Object item : list) {
                    write(text.append(comma), item);
                    comma = ",";
                }
                text.append(']');
            }
            case String string -> text.append(JsonQuote.ofBytes(string));
            default -> text.append(value);
        }
    }

    /** The fields of a message that aren't zero, in the order of their declaration. */
    public static Map<String, @Nullable Object> fields(Message message) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean there =
                    field.isRepeated()
                            ? message.getRepeatedFieldCount(field) > 0
                            : message.hasField(field);
            if (there) {
                Object value = value(field, message.getField(field));
                if (field.getRealContainingOneof() == null) {
                    fields.put(field.getName(), value);
                } else {
                    fields.put(
                            goName(field.getContainingOneof().getName()),
                            Map.of(field.getName(), value));
                }
            }
        }
        return fields;
    }

    private static String goName(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static Object value(FieldDescriptor field, Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(item -> value(field, item)).toList();
        }
        return switch (value) {
            case EnumValueDescriptor constant -> constant.getNumber();
            case String text -> Bytes.of(text);
            case Long number when field.getType() == FieldDescriptor.Type.UINT64 ->
                    unsigned(number);
            case Integer number when field.getType() == FieldDescriptor.Type.UINT32 ->
                    Integer.toUnsignedLong(number);
            default -> value;
        };
    }

    /** A number as Go's uint64. */
    public static BigInteger unsigned(long number) {
        return new BigInteger(Long.toUnsignedString(number));
    }
}
