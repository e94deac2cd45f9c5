package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import io.jarnetes.text.BadJsonException;
import io.jarnetes.text.JsonQuote;
import io.jarnetes.text.JsonScanner;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a message from JSON by the rules of Go's protojson: fields by either name, numbers as
 * strings too, both alphabets of base64, unknown fields and enum names ignored. {@link JsonScanner}
 * must have checked that the text is valid JSON.
 */
final class JsonRequests {
    /**
     * The deepest nesting of messages. Java's protobuf library refuses deeper ones, so they could
     * never be applied.
     */
    private static final int MAX_DEPTH = 100;

    /** No integer field has more digits than this. */
    private static final int MAX_DIGITS = 20;

    private static final Pattern NUMBER =
            Pattern.compile(
                    "(?<sign>-?)(?<whole>0|[1-9][0-9]*)(\\.(?<part>[0-9]+))?"
                            + "([eE](?<exponent>[-+]?[0-9]{1,9}))?");

    /** An element takes hundreds of bytes in memory, even if its JSON has only two. */
    private static final int MAX_ELEMENTS = 100_000;

    private final byte[] text;
    private final int start;
    private int at;
    private int elements;

    private JsonRequests(byte[] text, int start) {
        this.text = text;
        this.start = start;
        this.at = start;
    }

    /**
     * @param start where the value begins; errors count their position from here
     */
    static DynamicMessage parse(Descriptor type, byte[] text, int start) throws BadJsonException {
        return new JsonRequests(text, start).message(type, 0);
    }

    private DynamicMessage message(Descriptor type, int depth) throws BadJsonException {
        if (depth > MAX_DEPTH) {
            throw new BadJsonException("proto: exceeded max recursion depth");
        }
        if (peek() != '{') {
            throw unexpectedToken();
        }
        at++;
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        Set<FieldDescriptor> seen = new HashSet<>();
        while (peek() != '}') {
            if (text[at] == ',') {
                at++;
                peek();
            }
            int nameAt = at;
            String name = string();
            String raw = raw(nameAt);
            peek();
            at++;
            FieldDescriptor field = field(type, name);
            if (field == null) {
                skip();
                continue;
            }
            if (!seen.add(field)) {
                throw error(nameAt, "duplicate field " + raw);
            }
            if (peek() == 'n') {
                skip();
                continue;
            }
            OneofDescriptor oneof = field.getContainingOneof();
            if (oneof != null && message.hasOneof(oneof)) {
                throw error(
                        nameAt,
                        "error parsing "
                                + raw
                                + ", oneof "
                                + oneof.getFullName()
                                + " is already set");
            }
            field(message, field, depth);
        }
        at++;
        return message.build();
    }

    /** The field by either of its names; null if there is none. */
    static @Nullable FieldDescriptor field(Descriptor type, String name) {
        FieldDescriptor field = type.findFieldByName(name);
        if (field == null) {
            for (FieldDescriptor other : type.getFields()) {
                if (other.getJsonName().equals(name)) {
                    return other;
                }
            }
        }
        return field;
    }

    private void field(DynamicMessage.Builder message, FieldDescriptor field, int depth)
            throws BadJsonException {
        if (!field.isRepeated()) {
            Object value = value(field, depth);
            if (value != null) {
                message.setField(field, value);
            }
            return;
        }
        if (peek() != '[') {
            throw unexpectedToken();
        }
        at++;
        while (peek() != ']') {
            if (++elements > MAX_ELEMENTS) {
                throw new BadJsonException(
                        "the lists of a request may have at most " + MAX_ELEMENTS + " elements");
            }
            if (text[at] == ',') {
                at++;
            }
            Object value = value(field, depth);
            if (value != null) {
                message.addRepeatedField(field, value);
            }
        }
        at++;
    }

    /** Reads a value; returns null for an unknown name of an enum. */
    private @Nullable Object value(FieldDescriptor field, int depth) throws BadJsonException {
        int first = peek();
        int from = at;
        Object value =
                switch (field.getJavaType()) {
                    case MESSAGE -> message(field.getMessageType(), depth + 1);
                    case BOOLEAN -> first == 't' || first == 'f' ? bool() : null;
                    case INT, LONG -> integer(field);
                    case STRING -> first == '"' ? string() : null;
                    case BYTE_STRING -> first == '"' ? bytes() : null;
                    case ENUM -> {
                        if (first == '"') {
                            // An unknown name counts as a missing field.
                            yield enumValue(field, string());
                        }
                        Long number = number(32, true);
                        yield number == null
                                ? null
                                : field.getEnumType()
                                        .findValueByNumberCreatingIfUnknown(number.intValue());
                    }
                    case FLOAT, DOUBLE ->
                            throw new IllegalStateException("etcd has no field like " + field);
                };
        if (value == null
                && !(field.getJavaType() == FieldDescriptor.JavaType.ENUM && first == '"')) {
            at = from;
            skip();
            boolean scalar = text[from] != '{' && text[from] != '[';
            String shown = scalar ? raw(from) : String.valueOf((char) text[from]);
            throw error(
                    from,
                    "invalid value for "
                            + field.getType().name().toLowerCase(java.util.Locale.ROOT)
                            + " field "
                            + field.getJsonName()
                            + ": "
                            + shown);
        }
        return value;
    }

    private static @Nullable EnumValueDescriptor enumValue(FieldDescriptor field, String name) {
        return field.getEnumType().findValueByName(name);
    }

    private Boolean bool() {
        boolean value = text[at] == 't';
        skip();
        return value;
    }

    private @Nullable Object integer(FieldDescriptor field) {
        boolean signed =
                switch (field.getType()) {
                    case UINT32, UINT64, FIXED32, FIXED64 -> false;
                    default -> true;
                };
        boolean isInt = field.getJavaType() == FieldDescriptor.JavaType.INT;
        Long number = number(isInt ? 32 : 64, signed);
        if (number == null) {
            return null;
        }
        return isInt ? (Object) number.intValue() : number;
    }

    /** Reads an integer; returns null if there is a fraction or the value doesn't fit. */
    private @Nullable Long number(int bits, boolean signed) {
        String digits;
        if (text[at] == '"') {
            digits = string();
        } else {
            int from = at;
            skip();
            digits = raw(from);
        }
        BigInteger whole = whole(digits);
        if (whole == null) {
            return null;
        }
        boolean fits =
                signed
                        ? whole.bitLength() < bits
                        : whole.signum() >= 0 && whole.bitLength() <= bits;
        return fits ? whole.longValue() : null;
    }

    /**
     * Returns the number if it has no fraction and isn't far too large for any field. The limit is
     * needed because Java's BigDecimal would take minutes for a million digits.
     */
    private static @Nullable BigInteger whole(String number) {
        Matcher parts = NUMBER.matcher(number);
        if (!parts.matches()) {
            return null;
        }
        String digits = parts.group("whole") + Objects.requireNonNullElse(parts.group("part"), "");
        String exponent = parts.group("exponent");
        long point =
                parts.group("whole").length() + (exponent == null ? 0 : Long.parseLong(exponent));
        int from = 0;
        int to = digits.length();
        while (from < to && digits.charAt(from) == '0') {
            from++;
        }
        while (from < to && digits.charAt(to - 1) == '0') {
            to--;
        }
        if (from == to) {
            return BigInteger.ZERO;
        }
        if (point < to || point - from > MAX_DIGITS) {
            return null;
        }
        String significant = digits.substring(from, to) + "0".repeat((int) (point - to));
        return new BigInteger(parts.group("sign") + significant);
    }

    private @Nullable ByteString bytes() {
        int from = at;
        skip();
        byte[] encoded = Arrays.copyOfRange(text, from + 1, at - 1);
        boolean url = false;
        for (byte b : encoded) {
            if (b == '\\') {
                at = from;
                // Go's decoder skips line ends, which only an escape can bring here.
                encoded = string().replaceAll("[\r\n]", "").getBytes(StandardCharsets.UTF_8);
                break;
            }
        }
        for (byte b : encoded) {
            url |= b == '-' || b == '_';
        }
        try {
            Base64.Decoder decoder = url ? Base64.getUrlDecoder() : Base64.getDecoder();
            return ByteString.copyFrom(decoder.decode(encoded));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** The string that begins here. */
    private String string() {
        int from = at;
        skip();
        return JsonQuote.unquote(text, from, at);
    }

    /** Skips the value that begins here. */
    private void skip() {
        try {
            at = JsonScanner.end(text, JsonScanner.skipSpace(text, at));
        } catch (BadJsonException e) {
            throw new IllegalStateException("JSON that was checked before can't be parsed", e);
        }
    }

    private byte peek() {
        at = JsonScanner.skipSpace(text, at);
        return text[at];
    }

    private String raw(int from) {
        return new String(text, from, at - from, StandardCharsets.UTF_8);
    }

    private BadJsonException unexpectedToken() {
        int from = at;
        boolean scalar = text[from] != '{' && text[from] != '[';
        if (scalar) {
            skip();
        } else {
            at++;
        }
        return new BadJsonException(
                "proto: syntax error (" + place(from) + "): unexpected token " + raw(from));
    }

    private BadJsonException error(int where, String what) {
        return new BadJsonException("proto: (" + place(where) + "): " + what);
    }

    private String place(int where) {
        String before = new String(text, start, where - start, StandardCharsets.UTF_8);
        int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
        String last = before.substring(before.lastIndexOf('\n') + 1);
        return "line " + line + ":" + (last.codePointCount(0, last.length()) + 1);
    }
}
