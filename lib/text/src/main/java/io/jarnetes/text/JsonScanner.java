package io.jarnetes.text;

import java.util.Arrays;
import java.util.Optional;

/**
 * Finds where a JSON value ends, like Go's {@code encoding/json} does before it decodes a text.
 * Errors for invalid JSON have Go's words.
 */
public final class JsonScanner {
    public static final int MAX_DEPTH = 10_000;

    private final byte[] text;
    private int at;
    private byte[] open = new byte[16];
    private int depth;
    private boolean fresh;

    private JsonScanner(byte[] text, int from) {
        this.text = text;
        this.at = from;
    }

    /** The index of the first byte at or after {@code from} that isn't white space. */
    public static int skipSpace(byte[] text, int from) {
        int at = from;
        while (at < text.length && isSpace(text[at])) {
            at++;
        }
        return at;
    }

    private static boolean isSpace(byte b) {
        return b == ' ' || b == '\n' || b == '\r' || b == '\t';
    }

    /**
     * The index after the value that begins at {@code from}. Like Go's {@code Decoder}, this
     * doesn't check the text after it.
     */
    public static int end(byte[] text, int from) throws BadJsonException {
        JsonScanner scanner = new JsonScanner(text, from);
        scanner.value();
        while (scanner.depth > 0) {
            scanner.next();
        }
        return scanner.at;
    }

    /** Why Go's {@code Unmarshal} would refuse the text; empty if it is exactly one value. */
    public static Optional<String> complaint(byte[] text) {
        // Go ends the text with a space, and names it if a number or a word is cut short.
        byte[] ended = Arrays.copyOf(text, text.length + 1);
        ended[text.length] = ' ';
        try {
            int rest = skipSpace(ended, end(ended, 0));
            return rest == ended.length
                    ? Optional.empty()
                    : Optional.of(invalid(ended[rest], "after top-level value"));
        } catch (BadJsonException e) {
            return Optional.ofNullable(
                    e.isIncomplete() ? "unexpected end of JSON input" : e.getMessage());
        }
    }

    /**
     * Reads a scalar, or the beginning of an object or array, whose contents {@link #next} reads.
     */
    private void value() throws BadJsonException {
        int first = peek();
        switch (first) {
            case '{', '[' -> open(first);
            case '"' -> string();
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            default -> {
                if (first != '-' && !isDigit(first)) {
                    throw unexpected("looking for beginning of value");
                }
                number();
            }
        }
    }

    private void open(int bracket) throws BadJsonException {
        if (depth == MAX_DEPTH) {
            throw unexpected("exceeded max depth");
        }
        if (depth == open.length) {
            open = Arrays.copyOf(open, 2 * depth);
        }
        open[depth++] = (byte) bracket;
        at++;
        fresh = true;
    }

    /** Continues in the innermost object or array with its next element or its end. */
    private void next() throws BadJsonException {
        boolean object = open[depth - 1] == '{';
        int next = peek();
        boolean first = fresh;
        fresh = false;
        if (next == (object ? '}' : ']')) {
            at++;
            depth--;
            return;
        }
        if (!first) {
            if (next != ',') {
                throw unexpected(object ? "after object key:value pair" : "after array element");
            }
            at++;
        }
        if (object) {
            name();
        }
        value();
    }

    private void name() throws BadJsonException {
        if (peek() != '"') {
            throw unexpected("looking for beginning of object key string");
        }
        string();
        if (peek() != ':') {
            throw unexpected("after object key");
        }
        at++;
    }

    private void string() throws BadJsonException {
        at++;
        while (byteHere() != '"') {
            if (byteHere() == '\\') {
                at++;
                escape();
            } else if ((text[at] & 0xff) < ' ') {
                throw unexpected("in string literal");
            } else {
                at++;
            }
        }
        at++;
    }

    private void escape() throws BadJsonException {
        int kind = byteHere();
        if (kind == 'u') {
            for (int i = 0; i < 4; i++) {
                at++;
                if (Character.digit(byteHere(), 16) < 0) {
                    throw unexpected("in \\u hexadecimal character escape");
                }
            }
        } else if ("bfnrt\\/\"".indexOf(kind) < 0) {
            throw unexpected("in string escape code");
        }
        at++;
    }

    private void number() throws BadJsonException {
        if (text[at] == '-') {
            at++;
            if (!isDigit(byteHere())) {
                throw unexpected("in numeric literal");
            }
        }
        if (text[at] == '0') {
            at++;
        } else {
            digits();
        }
        if (at < text.length && text[at] == '.') {
            at++;
            if (!isDigit(byteHere())) {
                throw unexpected("after decimal point in numeric literal");
            }
            digits();
        }
        if (at < text.length && (text[at] == 'e' || text[at] == 'E')) {
            at++;
            if (byteHere() == '+' || byteHere() == '-') {
                at++;
            }
            if (!isDigit(byteHere())) {
                throw unexpected("in exponent of numeric literal");
            }
            digits();
        }
    }

    private void digits() {
        while (at < text.length && isDigit(text[at])) {
            at++;
        }
    }

    private static boolean isDigit(int b) {
        return b >= '0' && b <= '9';
    }

    private void literal(String word) throws BadJsonException {
        for (int i = 0; i < word.length(); i++) {
            if (byteHere() != word.charAt(i)) {
                throw unexpected("in literal " + word + " (expecting '" + word.charAt(i) + "')");
            }
            at++;
        }
    }

    private int peek() throws BadJsonException {
        at = skipSpace(text, at);
        return byteHere();
    }

    private int byteHere() throws BadJsonException {
        if (at >= text.length) {
            throw BadJsonException.incomplete();
        }
        return text[at];
    }

    private BadJsonException unexpected(String where) {
        return new BadJsonException(invalid(text[at], where));
    }

    private static String invalid(byte found, String where) {
        return "invalid character " + GoQuote.rune(found & 0xff) + " " + where;
    }
}
