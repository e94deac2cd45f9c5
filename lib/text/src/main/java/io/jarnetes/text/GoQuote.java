package io.jarnetes.text;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Writes and reads Go's string literals. Upstream's messages show names and values this way. */
public final class GoQuote {
    private static final String ESCAPES = "abfnrtv\\'\"";
    private static final String ESCAPED = "\u0007\b\f\n\r\t\u000b\\'\"";
    private static final int OCTAL_DIGITS = 3;

    private GoQuote() {}

    /** Go's {@code %q}: the text in double quotes, with escapes for unprintable characters. */
    public static String of(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            append(out, text.codePointAt(at), '\'');
        }
        return out.append('"').toString();
    }

    /** Go's {@code %q} of bytes, which needn't be UTF-8. */
    public static String of(byte[] bytes) {
        return of(Utf8.decode(new String(bytes, StandardCharsets.ISO_8859_1)));
    }

    /** Like {@link #of(byte[])}, but argument and result have a char for each byte. */
    public static String ofBytes(String bytes) {
        return Utf8.encode(of(Utf8.decode(bytes)));
    }

    /** Go's {@code %q} of a slice: {@code ["a" "b"]}. */
    public static String list(Collection<String> texts) {
        StringJoiner out = new StringJoiner(" ", "[", "]");
        texts.forEach(text -> out.add(of(text)));
        return out.toString();
    }

    /** Go's {@code %q} of one character, in single quotes. */
    public static String rune(int rune) {
        StringBuilder out = new StringBuilder("'");
        append(out, rune, '"');
        return out.append('\'').toString();
    }

    private static void append(StringBuilder out, int rune, char otherQuote) {
        int escape = rune == otherQuote ? -1 : ESCAPED.indexOf(rune);
        if (escape >= 0) {
            out.append('\\').append(ESCAPES.charAt(escape));
        } else if (isPrintable(rune)) {
            out.appendCodePoint(rune);
        } else if (rune < 0x80 || Utf8.isInvalidByte(rune)) {
            out.append("\\x%02x".formatted(rune & 0xff));
        } else {
            out.append((rune < 0x10000 ? "\\u%04x" : "\\U%08x").formatted(rune));
        }
    }

    /**
     * Go's {@code strconv.IsPrint}: letters, marks, numbers, punctuation, symbols and the space.
     */
    public static boolean isPrintable(int rune) {
        if (rune < 0x7f) {
            return rune >= ' ';
        }
        return switch (Character.getType(rune)) {
            case Character.UNASSIGNED,
                    Character.CONTROL,
                    Character.FORMAT,
                    Character.PRIVATE_USE,
                    Character.SURROGATE,
                    Character.SPACE_SEPARATOR,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    false;
            default -> true;
        };
    }

    /**
     * The position after the closing quote of the literal that begins here; -1 if it isn't closed.
     */
    public static int end(String text, int from) {
        char mark = text.charAt(from);
        for (int i = from + 1; i < text.length(); i++) {
            if (text.charAt(i) == mark) {
                return i + 1;
            }
            if (text.charAt(i) == '\\' && mark == '"') {
                i++;
            }
        }
        return -1;
    }

    /**
     * The bytes that a literal in double quotes or backquotes stands for; null if it is invalid.
     * Both strings have a char for each byte.
     */
    public static @Nullable String unquote(String literal) {
        int last = literal.length() - 1;
        if (last < 1 || literal.charAt(0) != literal.charAt(last)) {
            return null;
        }
        String inside = literal.substring(1, last);
        if (literal.charAt(0) == '`') {
            return inside;
        }
        return literal.charAt(0) == '"' ? unescaped(inside) : null;
    }

    private static @Nullable String unescaped(String text) {
        StringBuilder bytes = new StringBuilder();
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c != '\\') {
                if (c == '"' || c == '\n') {
                    return null;
                }
                bytes.append(c);
                continue;
            }
            if (++at == text.length()) {
                return null;
            }
            char kind = text.charAt(at);
            int plain = kind == '\'' ? -1 : ESCAPES.indexOf(kind);
            if (plain >= 0) {
                bytes.append(ESCAPED.charAt(plain));
                continue;
            }
            int digits =
                    switch (kind) {
                        case 'x' -> 2;
                        case 'u' -> 4;
                        case 'U' -> 8;
                        case '0', '1', '2', '3', '4', '5', '6', '7' -> OCTAL_DIGITS;
                        default -> 0;
                    };
            int from = digits == OCTAL_DIGITS ? at : at + 1;
            if (digits == 0 || from + digits > text.length()) {
                return null;
            }
            long value =
                    number(text.substring(from, from + digits), digits == OCTAL_DIGITS ? 8 : 16);
            boolean isByte = digits <= OCTAL_DIGITS;
            if (value < 0 || value > (isByte ? 0xff : Character.MAX_CODE_POINT)) {
                return null;
            }
            bytes.append(isByte ? "" + (char) value : Utf8.encode(Character.toString((int) value)));
            at = from + digits - 1;
        }
        return bytes.toString();
    }

    private static long number(String digits, int radix) {
        for (int i = 0; i < digits.length(); i++) {
            if (Character.digit(digits.charAt(i), radix) < 0) {
                return -1;
            }
        }
        return Long.parseLong(digits, radix);
    }
}
