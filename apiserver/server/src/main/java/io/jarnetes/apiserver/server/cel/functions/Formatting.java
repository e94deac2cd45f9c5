package io.jarnetes.apiserver.server.cel.functions;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.server.cel.values.EvaluationException;
import io.jarnetes.apiserver.server.cel.values.Null;
import io.jarnetes.apiserver.server.cel.values.TypeValue;
import io.jarnetes.apiserver.server.cel.values.Types;
import io.jarnetes.apiserver.server.cel.values.Uint;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The function {@code format}: {@code "%s has %d".format([name, count])}. */
final class Formatting {

    private static final int DEFAULT_PRECISION = 6;
    private static final int MAX_PRECISION_DIGITS = 3;

    private Formatting() {}

    static String format(String pattern, List<?> arguments) throws EvaluationException {
        StringBuilder text = new StringBuilder();
        int next = 0;
        for (int i = 0; i < pattern.length(); i++) {
            char each = pattern.charAt(i);
            if (each != '%') {
                text.append(each);
                continue;
            }
            i++;
            if (i < pattern.length() && pattern.charAt(i) == '%') {
                text.append('%');
                continue;
            }
            int precision = DEFAULT_PRECISION;
            if (i < pattern.length() && pattern.charAt(i) == '.') {
                int end = i + 1;
                while (end < pattern.length() && Character.isDigit(pattern.charAt(end))) {
                    end++;
                }
                precision = precision(pattern.substring(i + 1, end));
                i = end;
            }
            if (i >= pattern.length()) {
                throw new EvaluationException("unexpected end of string");
            }
            if (next >= arguments.size()) {
                throw new EvaluationException("index " + next + " out of range");
            }
            text.append(clause(pattern.charAt(i), precision, arguments.get(next)));
            next++;
        }
        return text.toString();
    }

    private static int precision(String digits) throws EvaluationException {
        if (digits.length() > MAX_PRECISION_DIGITS) {
            // The result would have as many digits as the precision says, and could fill the
            // memory.
            throw new EvaluationException("precision " + digits + " is too large");
        }
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw new EvaluationException(
                    "error while parsing precision: error while converting precision to integer: "
                            + GoStrconv.syntaxError("Atoi", digits));
        }
    }

    private static String clause(char verb, int precision, Object value)
            throws EvaluationException {
        return switch (verb) {
            case 's' -> shown(value);
            case 'd' -> decimal(value);
            case 'f' -> String.format(Locale.ROOT, "%,." + precision + "f", real(value, "fixed"));
            case 'e' -> scientific(precision, real(value, "scientific"));
            case 'b' -> binary(value);
            case 'x' -> hex(value);
            case 'X' -> hex(value).toUpperCase(Locale.ROOT);
            case 'o' -> octal(value);
            default ->
                    throw new EvaluationException(
                            "could not parse formatting clause: unrecognized formatting clause \""
                                    + verb
                                    + '"');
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
            case Instant v -> Conversions.text(v);
            case Duration v -> Conversions.text(v);
            case TypeValue v -> v.toString();
            default ->
                    throw unfit(
                            "string clause can only be used on strings, bools, bytes, ints, doubles,"
                                    + " maps, lists, types, durations, and timestamps",
                            value);
        };
    }

    private static EvaluationException unfit(String rule, Object value) {
        return new EvaluationException(
                "error during formatting: " + rule + ", was given " + Types.name(value));
    }

    private static String list(List<?> list) throws EvaluationException {
        List<String> items = new ArrayList<>();
        for (Object item : list) {
            items.add(inner(item));
        }
        return "[" + String.join(", ", items) + "]";
    }

    private static String map(Map<?, ?> map) throws EvaluationException {
        Map<String, String> sorted = new TreeMap<>();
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
            case Instant time -> "timestamp(" + GoQuote.of(shown(time)) + ")";
            case Duration duration -> "duration(" + GoQuote.of(shown(duration)) + ")";
            case Double number ->
                    Double.isNaN(number) || Double.isInfinite(number)
                            ? GoQuote.of(number.toString())
                            : String.format(Locale.ROOT, "%." + DEFAULT_PRECISION + "f", number);
            default -> shown(value);
        };
    }

    private static String decimal(Object value) throws EvaluationException {
        if (value instanceof Long || value instanceof Uint) {
            return value.toString();
        }
        throw unfit("decimal clause can only be used on integers", value);
    }

    private static double real(Object value, String clause) throws EvaluationException {
        if (value instanceof Double number) {
            return number;
        }
        String what = clause.equals("fixed") ? "fixed-point" : clause;
        throw unfit(what + " clause can only be used on doubles", value);
    }

    private static String scientific(int precision, double value) {
        return String.format(Locale.ROOT, "%." + precision + "e", value);
    }

    private static String binary(Object value) throws EvaluationException {
        return switch (value) {
            case Long number -> (number < 0 ? "-" : "") + Long.toBinaryString(Math.abs(number));
            case Uint number -> Long.toBinaryString(number.bits());
            case Boolean flag -> flag ? "1" : "0";
            default -> throw unfit("only integers and bools can be formatted as binary", value);
        };
    }

    private static String hex(Object value) throws EvaluationException {
        return switch (value) {
            case Long number -> (number < 0 ? "-" : "") + Long.toHexString(Math.abs(number));
            case Uint number -> Long.toHexString(number.bits());
            case String text ->
                    HexFormat.of().formatHex(ByteString.copyFromUtf8(text).toByteArray());
            case ByteString bytes -> HexFormat.of().formatHex(bytes.toByteArray());
            default ->
                    throw unfit(
                            "only integers, byte buffers, and strings can be formatted as hex",
                            value);
        };
    }

    private static String octal(Object value) throws EvaluationException {
        return switch (value) {
            case Long number -> (number < 0 ? "-" : "") + Long.toOctalString(Math.abs(number));
            case Uint number -> Long.toOctalString(number.bits());
            default -> throw unfit("octal clause can only be used on integers", value);
        };
    }
}
