package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON into maps, lists, strings, {@link BigDecimal}s, booleans and null. It is for
 * short-lived commands, which shouldn't wait for Jackson to load.
 */
public final class JsonReader {
    private static final int MAX_DEPTH = 500;

    private final byte[] text;
    private int at;

    private JsonReader(byte[] text) {
        this.text = text;
    }

    /**
     * The value of a text. The text and the strings in its value have a char for each byte.
     *
     * @throws IllegalArgumentException if it isn't JSON
     */
    public static @Nullable Object read(String bytes) {
        byte[] text = bytes.getBytes(ISO_8859_1);
        Optional<String> complaint = JsonScanner.complaint(text);
        if (complaint.isPresent()) {
            throw new IllegalArgumentException(complaint.get());
        }
        try {
            return new JsonReader(text).value(1);
        } catch (BadJsonException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private @Nullable Object value(int depth) throws BadJsonException {
        if (depth > MAX_DEPTH) {
            throw new BadJsonException("the JSON has more than " + MAX_DEPTH + " levels");
        }
        if (take('{')) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            while (!take('}')) {
                fields.put(String.valueOf(scalar()), value(depth + 1));
            }
            return fields;
        }
        if (take('[')) {
            List<@Nullable Object> items = new ArrayList<>();
            while (!take(']')) {
                items.add(value(depth + 1));
            }
            return items;
        }
        return scalar();
    }

    /** The text is valid, so commas and colons say nothing new, and are skipped like spaces. */
    private boolean take(char bracket) {
        while (text[at] <= ' ' || text[at] == ',' || text[at] == ':') {
            at++;
        }
        boolean there = text[at] == bracket;
        at += there ? 1 : 0;
        return there;
    }

    private @Nullable Object scalar() throws BadJsonException {
        int from = at;
        at = JsonScanner.end(text, from);
        return switch (text[from]) {
            case '"' -> Utf8.encode(JsonQuote.unquote(text, from, at));
            case 't' -> true;
            case 'f' -> false;
            case 'n' -> null;
            default -> number(new String(text, from, at - from, ISO_8859_1));
        };
    }

    private static BigDecimal number(String literal) {
        try {
            return new BigDecimal(literal);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("the number " + literal + " is out of range", e);
        }
    }
}
