package io.jarnetes.text;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads numbers and booleans with the error texts of Go's strconv. Every {@code parse} method, and
 * {@link #atoi}, throws {@link NumberFormatException} with that text.
 */
public final class GoStrconv {
    private static final String SYNTAX = "invalid syntax";
    private static final String RANGE = "value out of range";
    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

    private GoStrconv() {}

    public static boolean parseBool(String text) {
        if (!isBool(text)) {
            throw error("ParseBool", text, SYNTAX);
        }
        return isTrue(text);
    }

    /** Whether {@link #parseBool} accepts the text. */
    public static boolean isBool(String text) {
        return TRUE.contains(text) || FALSE.contains(text);
    }

    /** Like {@link #parseBool}, for callers that take an invalid text as false. */
    public static boolean isTrue(String text) {
        return TRUE.contains(text);
    }

    /** A signed decimal number of 64 bits. */
    public static long atoi(String text) {
        return signed("Atoi", text, text, 10);
    }

    /** A signed number of 64 bits. */
    public static long parseInt(String text, int radix) {
        return signed("ParseInt", text, text, radix);
    }

    /**
     * A signed number that may have underscores and the prefix {@code 0x}. Unlike in Go, a leading
     * zero doesn't make it octal.
     *
     * @param bits the size of the type that it must fit, at most 64
     */
    public static long parseIntLiteral(String text, int bits) {
        String number = text.replace("_", "");
        int sign = signLength(number);
        boolean hex =
                number.regionMatches(true, sign, "0x", 0, 2) && isDigits(number, sign + 2, 16);
        if (hex) {
            number = number.substring(0, sign) + number.substring(sign + 2);
        }
        long value = signed("ParseInt", text, number, hex ? 16 : 10);
        long most = Long.MAX_VALUE >> (Long.SIZE - bits);
        if (value > most || value < -most - 1) {
            throw error("ParseInt", text, RANGE);
        }
        return value;
    }

    /** An unsigned number of 64 bits; from 2^63 on, the result is negative. */
    public static long parseUint(String text, int radix) {
        if (!isDigits(text, 0, radix)) {
            throw error("ParseUint", text, SYNTAX);
        }
        try {
            return Long.parseUnsignedLong(text, radix);
        } catch (NumberFormatException e) {
            throw error("ParseUint", text, RANGE);
        }
    }

    /**
     * A decimal or hexadecimal number, {@code Inf}, {@code Infinity} or {@code NaN}, in any case.
     */
    public static double parseFloat(String text) {
        if (FloatSyntax.WORD.matcher(text).matches()) {
            double infinity =
                    text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
            return text.equalsIgnoreCase("nan") ? Double.NaN : infinity;
        }
        if (!FloatSyntax.NUMBER.matcher(text).matches()) {
            throw error("ParseFloat", text, SYNTAX);
        }
        double value = Double.parseDouble(text.replace("_", ""));
        if (Double.isInfinite(value)) {
            throw error("ParseFloat", text, RANGE);
        }
        return value;
    }

    /** A class of its own, so that programs don't compile these patterns at their start. */
    private static final class FloatSyntax {
        static final Pattern WORD = Pattern.compile("(?i)nan|[+-]?inf(inity)?");

        /**
         * D and H stand for decimal and hexadecimal digits, with single underscores between them.
         */
        static final Pattern NUMBER =
                Pattern.compile(
                        "(?i)[+-]?((D(\\.D?)?|\\.D)(e[+-]?D)?|0x(_?H(\\.H?)?|\\.H)p[+-]?D)"
                                .replace("D", "(?:\\d(?:_?\\d)*+)")
                                .replace("H", "(?:[0-9a-f](?:_?[0-9a-f])*+)"));
    }

    /** Go's text for what a function such as {@code Atoi} can't read as a number. */
    public static String syntaxError(String function, String text) {
        return message(function, text, SYNTAX);
    }

    private static long signed(String function, String shown, String number, int radix) {
        if (!isDigits(number, signLength(number), radix)) {
            throw error(function, shown, SYNTAX);
        }
        try {
            return Long.parseLong(number, radix);
        } catch (NumberFormatException e) {
            throw error(function, shown, RANGE);
        }
    }

    private static int signLength(String text) {
        return text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    }

    /** Java's parsers accept the digits of all scripts, and Go's only those of ASCII. */
    private static boolean isDigits(String text, int from, int radix) {
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) > 'z' || Character.digit(text.charAt(i), radix) < 0) {
                return false;
            }
        }
        return from < text.length();
    }

    private static NumberFormatException error(String function, String text, String why) {
        return new NumberFormatException(message(function, text, why));
    }

    private static String message(String function, String text, String why) {
        return "strconv." + function + ": parsing " + GoQuote.of(text) + ": " + why;
    }
}
