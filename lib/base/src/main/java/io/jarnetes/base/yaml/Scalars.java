package io.jarnetes.base.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.text.GoBase64;
import java.math.BigInteger;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the text of a scalar into its value. */
final class Scalars {

    private static final String PREFIX = "tag:yaml.org,2002:";
    private static final BigInteger MAX_UNSIGNED = BigInteger.ONE.shiftLeft(Long.SIZE);

    private static final Map<String, Object> WORDS =
            Map.ofEntries(
                    Map.entry("y", true),
                    Map.entry("Y", true),
                    Map.entry("yes", true),
                    Map.entry("Yes", true),
                    Map.entry("YES", true),
                    Map.entry("true", true),
                    Map.entry("True", true),
                    Map.entry("TRUE", true),
                    Map.entry("on", true),
                    Map.entry("On", true),
                    Map.entry("ON", true),
                    Map.entry("n", false),
                    Map.entry("N", false),
                    Map.entry("no", false),
                    Map.entry("No", false),
                    Map.entry("NO", false),
                    Map.entry("false", false),
                    Map.entry("False", false),
                    Map.entry("FALSE", false),
                    Map.entry("off", false),
                    Map.entry("Off", false),
                    Map.entry("OFF", false),
                    Map.entry(".nan", Double.NaN),
                    Map.entry(".NaN", Double.NaN),
                    Map.entry(".NAN", Double.NaN));

    private static final Pattern INFINITY = Pattern.compile("([-+]?)\\.(?:inf|Inf|INF)");
    private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");
    private static final Pattern FLOAT =
            Pattern.compile("[-+]?(?:\\.[0-9]+|[0-9]+(?:\\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?");

    private static final Pattern PARTED = Pattern.compile("(?<![0-9])_|_(?![0-9])");

    private static final Pattern TIMESTAMP =
            Pattern.compile(
                    "\\d{4}-(0?[1-9]|1[0-2])-(0?[1-9]|[12]\\d|3[01])"
                            + "(?:[Tt]([01]?\\d|2[0-3]):[0-5]?\\d:[0-5]?\\d(?:\\.\\d+)?"
                            + "(?:Z|[-+]\\d\\d:\\d\\d)"
                            + "| ([01]?\\d|2[0-3]):[0-5]?\\d:[0-5]?\\d(?:\\.\\d+)?)?");

    /** Longer numbers don't fit into 64 bits, and converting them takes quadratic time. */
    private static final Pattern WHOLE =
            Pattern.compile(
                    "([-+]?)(?:0[xX]0*([0-9a-fA-F]{1,16})|0[bB]0*([01]{1,64})"
                            + "|0[oO]?0*([0-7]{1,22})|(0|[1-9][0-9]{0,19}))");

    private Scalars() {}

    static @Nullable Object value(YamlNode.Scalar scalar) throws YamlException {
        String text = scalar.text();
        if (scalar.tag().isEmpty()) {
            return scalar.plain() ? plain(text) : text;
        }
        String tag =
                scalar.tag().startsWith(PREFIX)
                        ? "!!" + scalar.tag().substring(PREFIX.length())
                        : scalar.tag();
        return switch (tag) {
            case "!!binary" -> binary(text);
            case "!!bool", "!!int", "!!float", "!!null", "!!timestamp" -> tagged(tag, text);
            default -> text;
        };
    }

    private static String binary(String text) throws YamlException {
        try {
            return new String(GoBase64.decode(text), UTF_8);
        } catch (IllegalArgumentException e) {
            throw YamlException.of("!!binary value contains invalid base64 data");
        }
    }

    private static @Nullable Object tagged(String tag, String text) throws YamlException {
        boolean timestamp = tag.equals("!!timestamp") && TIMESTAMP.matcher(text).matches();
        Object value = timestamp ? text : plain(text);
        String found = timestamp ? tag : tagOf(value);
        if (tag.equals("!!float") && value instanceof Long whole) {
            return whole.doubleValue();
        }
        if (!found.equals(tag)) {
            throw YamlException.of("cannot decode " + found + " `" + text + "` as a " + tag);
        }
        return value;
    }

    private static String tagOf(@Nullable Object value) {
        return switch (value) {
            case null -> "!!null";
            case Boolean flag -> "!!bool";
            case Double real -> "!!float";
            case String text -> "!!str";
            default -> "!!int";
        };
    }

    /** The value of a plain scalar, whose type only its text tells. */
    static @Nullable Object plain(String text) {
        if (text.length() <= 5) {
            if (NULL.matcher(text).matches()) {
                return null;
            }
            Object word = WORDS.get(text);
            if (word != null) {
                return word;
            }
            Matcher infinity = INFINITY.matcher(text);
            if (infinity.matches()) {
                return infinity.group(1).equals("-")
                        ? Double.NEGATIVE_INFINITY
                        : Double.POSITIVE_INFINITY;
            }
        }
        char first = text.charAt(0);
        boolean number = first >= '0' && first <= '9' || first == '-' || first == '+';
        if (first == '.') {
            // In a number that begins with the point, underscores may only stand between digits.
            boolean parted = PARTED.matcher(text).find();
            return parted ? text : real(text.replace("_", "")) instanceof Double r ? r : text;
        }
        return number ? number(text) : text;
    }

    private static Object number(String text) {
        String digits = text.replace("_", "");
        Object whole = whole(digits);
        if (whole != null) {
            return whole;
        }
        if (FLOAT.matcher(digits).matches()) {
            return real(digits) instanceof Double real ? real : text;
        }
        if (digits.startsWith("0b+") || digits.startsWith("0b-")) {
            // Go reads the digits after the prefix as a number that may have a sign of its own.
            Object signed = whole(digits.charAt(2) + "0b" + digits.substring(3));
            return signed == null ? text : signed;
        }
        return text;
    }

    /** A Long, a BigInteger that fits an unsigned 64-bit number, or null. */
    private static @Nullable Object whole(String digits) {
        Matcher parts = WHOLE.matcher(digits);
        if (!parts.matches()) {
            return null;
        }
        BigInteger size =
                parts.group(2) != null
                        ? new BigInteger(parts.group(2), 16)
                        : parts.group(3) != null
                                ? new BigInteger(parts.group(3), 2)
                                : parts.group(4) != null
                                        ? new BigInteger(parts.group(4), 8)
                                        : new BigInteger(parts.group(5));
        BigInteger value = parts.group(1).equals("-") ? size.negate() : size;
        if (value.bitLength() < Long.SIZE) {
            return value.longValue();
        }
        boolean unsigned = parts.group(1).isEmpty() && value.compareTo(MAX_UNSIGNED) < 0;
        return unsigned ? value : null;
    }

    private static Object real(String text) {
        if (!FLOAT.matcher(text).matches()) {
            return text;
        }
        double value = Double.parseDouble(text);
        return Double.isInfinite(value) ? text : (Object) value;
    }
}
