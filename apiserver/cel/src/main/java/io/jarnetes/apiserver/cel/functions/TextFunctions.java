package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.DYN;
import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.cel.functions.Library.STRINGS;

import com.google.common.base.CharMatcher;
import dev.cel.common.types.ListType;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Sizes;
import io.jarnetes.apiserver.cel.values.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Searching, cutting and joining texts. Positions count code points, as everywhere in CEL. */
final class TextFunctions {

    /** Unicode's white space, which unlike Java's includes the spaces that don't break. */
    private static final CharMatcher SPACE = CharMatcher.whitespace();

    private TextFunctions() {}

    static void addTo(Library library) {
        library.body("contains", a -> text(a, 0).contains(text(a, 1)), STRING, STRING)
                .body("startsWith", a -> text(a, 0).startsWith(text(a, 1)), STRING, STRING)
                .body("endsWith", a -> text(a, 0).endsWith(text(a, 1)), STRING, STRING);
        changes(library);
        positions(library);

        library.member("join", "list_join", STRING, a -> join((List<?>) a[0], ""), STRINGS)
                .member(
                        "join",
                        "list_join_string",
                        STRING,
                        a -> join((List<?>) a[0], text(a, 1)),
                        STRINGS,
                        STRING)
                .member(
                        "format",
                        "string_format",
                        STRING,
                        a -> Formatting.format(text(a, 0), (List<?>) a[1]),
                        STRING,
                        ListType.create(DYN))
                .global("strings.quote", "strings_quote", STRING, a -> quote(text(a, 0)), STRING)
                .global(
                        "jsonpatch.escapeKey",
                        "string_jsonpatch_escapeKey_string",
                        STRING,
                        a -> text(a, 0).replace("~", "~0").replace("/", "~1"),
                        STRING);
    }

    static String text(Object[] arguments, int index) {
        return (String) arguments[index];
    }

    private static long number(Object[] arguments, int index) {
        return (Long) arguments[index];
    }

    private static void changes(Library library) {
        library.member(
                        "lowerAscii",
                        "string_lower_ascii",
                        STRING,
                        a -> ascii(text(a, 0), false),
                        STRING)
                .member(
                        "upperAscii",
                        "string_upper_ascii",
                        STRING,
                        a -> ascii(text(a, 0), true),
                        STRING)
                .member("trim", "string_trim", STRING, a -> SPACE.trimFrom(text(a, 0)), STRING)
                .member(
                        "replace",
                        "string_replace_string_string",
                        STRING,
                        a -> replace(text(a, 0), text(a, 1), text(a, 2), -1),
                        STRING,
                        STRING,
                        STRING)
                .member(
                        "replace",
                        "string_replace_string_string_int",
                        STRING,
                        a -> replace(text(a, 0), text(a, 1), text(a, 2), (Long) a[3]),
                        STRING,
                        STRING,
                        STRING,
                        INT)
                .member(
                        "split",
                        "string_split_string",
                        STRINGS,
                        a -> split(text(a, 0), text(a, 1), -1),
                        STRING,
                        STRING)
                .member(
                        "split",
                        "string_split_string_int",
                        STRINGS,
                        a -> split(text(a, 0), text(a, 1), (Long) a[2]),
                        STRING,
                        STRING,
                        INT);
    }

    private static void positions(Library library) {
        library.member(
                        "charAt",
                        "string_char_at_int",
                        STRING,
                        a -> charAt(text(a, 0), number(a, 1)),
                        STRING,
                        INT)
                .member(
                        "substring",
                        "string_substring_int",
                        STRING,
                        a ->
                                substring(
                                        text(a, 0),
                                        number(a, 1),
                                        Math.max(number(a, 1), length(text(a, 0)))),
                        STRING,
                        INT)
                .member(
                        "substring",
                        "string_substring_int_int",
                        STRING,
                        a -> substring(text(a, 0), number(a, 1), number(a, 2)),
                        STRING,
                        INT,
                        INT)
                .member(
                        "indexOf",
                        "string_index_of_string",
                        INT,
                        a -> indexOf(text(a, 0), text(a, 1), 0),
                        STRING,
                        STRING)
                .member(
                        "indexOf",
                        "string_index_of_string_int",
                        INT,
                        a -> indexOf(text(a, 0), text(a, 1), number(a, 2)),
                        STRING,
                        STRING,
                        INT)
                .member(
                        "lastIndexOf",
                        "string_last_index_of_string",
                        INT,
                        a -> position(text(a, 0), text(a, 0).lastIndexOf(text(a, 1))),
                        STRING,
                        STRING)
                .member(
                        "lastIndexOf",
                        "string_last_index_of_string_int",
                        INT,
                        a -> lastIndexOf(text(a, 0), text(a, 1), number(a, 2)),
                        STRING,
                        STRING,
                        INT);
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** Converts an index of Java to one that counts code points. */
    private static long position(String text, int index) {
        return index < 0 ? -1 : text.codePointCount(0, index);
    }

    private static String charAt(String text, long index) throws EvaluationException {
        int length = length(text);
        check(index, length);
        return index == length ? "" : substring(text, index, index + 1);
    }

    private static void check(long index, int length) throws EvaluationException {
        if (index < 0 || index > length) {
            throw new EvaluationException("index out of range: " + index);
        }
    }

    private static String substring(String text, long from, long to) throws EvaluationException {
        int length = length(text);
        if (from > to) {
            throw new EvaluationException(
                    "invalid substring range. start: " + from + ", end: " + to);
        }
        check(from, length);
        check(to, length);
        int start = text.offsetByCodePoints(0, (int) from);
        return text.substring(start, text.offsetByCodePoints(start, (int) (to - from)));
    }

    private static long indexOf(String text, String wanted, long from) throws EvaluationException {
        if (from < 0) {
            throw new EvaluationException("index out of range: " + from);
        }
        if (wanted.isEmpty()) {
            return Math.min(from, length(text));
        }
        if (from >= length(text)) {
            return -1;
        }
        return position(text, text.indexOf(wanted, text.offsetByCodePoints(0, (int) from)));
    }

    private static long lastIndexOf(String text, String wanted, long from)
            throws EvaluationException {
        if (from < 0) {
            throw new EvaluationException("index out of range: " + from);
        }
        if (wanted.isEmpty()) {
            return Math.min(from, length(text));
        }
        if (from >= length(text)) {
            return -1;
        }
        return position(text, text.lastIndexOf(wanted, text.offsetByCodePoints(0, (int) from)));
    }

    private static String ascii(String text, boolean upper) {
        boolean plain = text.chars().allMatch(each -> each < 0x80);
        if (plain) {
            return upper ? text.toUpperCase(Locale.ROOT) : text.toLowerCase(Locale.ROOT);
        }
        StringBuilder changed = new StringBuilder(text);
        for (int i = 0; i < changed.length(); i++) {
            char each = changed.charAt(i);
            if (each < 0x80) {
                changed.setCharAt(
                        i, upper ? Character.toUpperCase(each) : Character.toLowerCase(each));
            }
        }
        return changed.toString();
    }

    private static String replace(String text, String old, String with, long limit)
            throws EvaluationException {
        StringBuilder replaced = new StringBuilder();
        int at = 0;
        for (long done = 0; limit < 0 || done < limit; done++) {
            int found = old.isEmpty() && done > 0 ? next(text, at) : text.indexOf(old, at);
            if (found < 0) {
                break;
            }
            Sizes.checkCharacters((long) replaced.length() + with.length());
            replaced.append(text, at, found).append(with);
            at = found + old.length();
        }
        return replaced.append(text.substring(at)).toString();
    }

    private static int next(String text, int at) {
        return at < text.length() ? text.offsetByCodePoints(at, 1) : -1;
    }

    private static List<String> split(String text, String separator, long limit)
            throws EvaluationException {
        if (limit == 0) {
            return List.of();
        }
        List<String> parts = new ArrayList<>();
        int at = 0;
        while (limit < 0 || parts.size() < limit - 1) {
            int found =
                    separator.isEmpty()
                            ? next(text, at) >= text.length() ? -1 : next(text, at)
                            : text.indexOf(separator, at);
            if (found < 0) {
                break;
            }
            parts.add(text.substring(at, found));
            Sizes.checkElements(parts.size());
            at = found + separator.length();
        }
        if (!separator.isEmpty() || at < text.length()) {
            parts.add(text.substring(at));
        }
        return parts;
    }

    private static String join(List<?> items, String separator) throws EvaluationException {
        StringBuilder joined = new StringBuilder();
        String before = "";
        for (Object item : items) {
            if (!(item instanceof String text)) {
                Sizes.checkWhole(item);
                throw new EvaluationException("join: invalid input: " + Text.of(item));
            }
            Sizes.checkCharacters((long) joined.length() + before.length() + text.length());
            joined.append(before).append(text);
            before = separator;
        }
        return joined.toString();
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            quoted.append(
                    switch (each) {
                        case 0x07 -> "\\a";
                        case '\b' -> "\\b";
                        case '\f' -> "\\f";
                        case '\n' -> "\\n";
                        case '\r' -> "\\r";
                        case '\t' -> "\\t";
                        case 0x0b -> "\\v";
                        case '\\' -> "\\\\";
                        case '"' -> "\\\"";
                        default -> String.valueOf(each);
                    });
        }
        return quoted.append('"').toString();
    }
}
