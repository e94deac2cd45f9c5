package io.jarnetes.apiserver.cel.functions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Null;
import io.jarnetes.apiserver.cel.values.Ordering;
import io.jarnetes.apiserver.cel.values.Sizes;
import io.jarnetes.apiserver.cel.values.TypeValue;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.apiserver.cel.values.Uint;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;
import io.jarnetes.text.GoTimestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The function {@code format}: {@code "%s has %d".format([name, count])}. */
public final class Formatting {

    /** Makes the text for one clause, such as {@code %.2f}. */
    @FunctionalInterface
    public interface Printer {
        /**
         * Prints an argument.
         *
         * @throws EvaluationException if it doesn't fit the verb
         */
        String print(char verb, long precision, int argument) throws EvaluationException;
    }

    private static final int DEFAULT_PRECISION = 6;
    private static final int MAX_PRECISION = 999;
    private static final String VERBS = "sdfebxXo";
    private static final Pattern CLAUSE = Pattern.compile("(?s)%(?:\\.([0-9]*))?(.?)");
    private static final String BAD_PRECISION =
            "could not parse formatting clause: error while parsing precision: ";

    private Formatting() {}

    static String format(String pattern, List<?> arguments) throws EvaluationException {
        Sizes.checkWhole(arguments);
        return interpolate(
                pattern,
                arguments.size(),
                (verb, precision, index) -> print(verb, precision, arguments.get(index)));
    }

    /**
     * Replaces the clauses of a pattern.
     *
     * @throws EvaluationException if one is malformed or has no argument
     */
    public static String interpolate(String pattern, int arguments, Printer printer)
            throws EvaluationException {
        StringBuilder text = new StringBuilder();
        Matcher clause = CLAUSE.matcher(pattern);
        int next = 0;
        while (clause.find()) {
            clause.appendReplacement(text, "");
            if (clause.group().equals("%%")) {
                text.append('%');
            } else if (next < arguments) {
                text.append(clause(clause.group(1), clause.group(2), next++, printer));
            } else {
                throw new EvaluationException("index " + next + " out of range");
            }
            Sizes.checkCharacters(text.length());
        }
        return clause.appendTail(text).toString();
    }

    private static long precision(String digits) throws EvaluationException {
        try {
            return GoStrconv.atoi(digits);
        } catch (NumberFormatException e) {
            throw new EvaluationException(
                    BAD_PRECISION
                            + "error while converting precision to integer: "
                            + e.getMessage());
        }
    }

    private static String clause(@Nullable String digits, String letter, int index, Printer printer)
            throws EvaluationException {
        if (letter.isEmpty()) {
            throw new EvaluationException(
                    digits == null
                            ? "unexpected end of string"
                            : BAD_PRECISION + "could not find end of precision specifier");
        }
        long precision = digits == null ? DEFAULT_PRECISION : precision(digits);
        char verb = (char) Byte.toUnsignedInt(letter.getBytes(UTF_8)[0]);
        if (VERBS.indexOf(verb) < 0) {
            throw new EvaluationException(
                    "could not parse formatting clause: unrecognized formatting clause \""
                            + verb
                            + '"');
        }
        return printer.print(verb, precision, index);
    }

    private static String print(char verb, long precision, Object value)
            throws EvaluationException {
        if (precision > MAX_PRECISION) {
            // The result would have that many digits, and could fill the memory.
            throw new EvaluationException("precision " + precision + " is too large");
        }
        return switch (verb) {
            case 'd' -> decimal(value);
            case 'f' -> DoubleClauses.fixed(real(value, verb), (int) precision);
            case 'e' -> DoubleClauses.scientific(real(value, verb), (int) precision);
            case 'b' -> binary(value);
            case 'x' -> hex(value);
            case 'X' -> hex(value).toUpperCase(Locale.ROOT);
            case 'o' -> octal(value);
            default -> shown(value);
        };
    }

    private static String shown(Object value) throws EvaluationException {
        return switch (value) {
            case List<?> list -> list(list);
            case Map<?, ?> map -> map(map);
            case Null n -> "null";
            case Boolean v -> v.toString();
            case Long v -> v.toString();
            case Uint v -> v.toString();
            case String v -> v;
            case Double v -> Conversions.text(v);
            case ByteString v -> Conversions.text(v);
            case GoTimestamp v -> Conversions.text(v);
            case Duration v -> Conversions.text(v);
            case TypeValue v -> v.toString();
            default -> throw unfit('s', Types.name(value));
        };
    }

    /** The error for an argument whose type the verb doesn't take. */
    public static EvaluationException unfit(char verb, String type) {
        String rule =
                switch (verb) {
                    case 'd' -> "decimal clause can only be used on integers";
                    case 'f' -> "fixed-point clause can only be used on doubles";
                    case 'e' -> "scientific clause can only be used on doubles";
                    case 'b' -> "only integers and bools can be formatted as binary";
                    case 'x', 'X' ->
                            "only integers, byte buffers, and strings can be formatted as hex";
                    case 'o' -> "octal clause can only be used on integers";
                    default ->
                            "string clause can only be used on strings, bools, bytes, ints,"
                                    + " doubles, maps, lists, types, durations, and timestamps";
                };
        return new EvaluationException("error during formatting: " + rule + ", was given " + type);
    }

    private static String list(List<?> list) throws EvaluationException {
        List<String> items = new ArrayList<>();
        for (Object item : list) {
            items.add(inner(item));
        }
        return "[" + String.join(", ", items) + "]";
    }

    private static String map(Map<?, ?> map) throws EvaluationException {
        Map<String, String> sorted = new TreeMap<>(Ordering::texts);
        for (Map.Entry<?, ?> each : map.entrySet()) {
            sorted.put(inner(each.getKey()), inner(each.getValue()));
        }
        List<String> entries = new ArrayList<>();
        sorted.forEach((key, value) -> entries.add(key + ":" + value));
        return "{" + String.join(", ", entries) + "}";
    }

    /** Inside lists and maps, values are written as literals of the language. */
    private static String inner(Object value) throws EvaluationException {
        return switch (value) {
            case String text -> GoQuote.of(text);
            case ByteString bytes -> "b" + GoQuote.of(bytes.toStringUtf8());
            case GoTimestamp time -> "timestamp(" + GoQuote.of(shown(time)) + ")";
            case Duration duration -> "duration(" + GoQuote.of(shown(duration)) + ")";
            case Double number -> DoubleClauses.literal(number);
            default -> shown(value);
        };
    }

    private static String decimal(Object value) throws EvaluationException {
        if (value instanceof Long || value instanceof Uint) {
            return value.toString();
        }
        throw unfit('d', Types.name(value));
    }

    private static double real(Object value, char verb) throws EvaluationException {
        if (value instanceof Double number) {
            return number;
        }
        if (value instanceof String text
                && List.of("NaN", "Infinity", "-Infinity").contains(text)) {
            return Double.parseDouble(text);
        }
        throw unfit(verb, Types.name(value));
    }

    private static String binary(Object value) throws EvaluationException {
        return switch (value) {
            case Long number -> (number < 0 ? "-" : "") + Long.toBinaryString(Math.abs(number));
            case Uint number -> Long.toBinaryString(number.bits());
            case Boolean flag -> flag ? "1" : "0";
            default -> throw unfit('b', Types.name(value));
        };
    }

    private static String hex(Object value) throws EvaluationException {
        return switch (value) {
            case Long number -> (number < 0 ? "-" : "") + Long.toHexString(Math.abs(number));
            case Uint number -> Long.toHexString(number.bits());
            case String text ->
                    HexFormat.of().formatHex(ByteString.copyFromUtf8(text).toByteArray());
            case ByteString bytes -> HexFormat.of().formatHex(bytes.toByteArray());
            default -> throw unfit('x', Types.name(value));
        };
    }

    private static String octal(Object value) throws EvaluationException {
        return switch (value) {
            case Long number -> (number < 0 ? "-" : "") + Long.toOctalString(Math.abs(number));
            case Uint number -> Long.toOctalString(number.bits());
            default -> throw unfit('o', Types.name(value));
        };
    }
}
