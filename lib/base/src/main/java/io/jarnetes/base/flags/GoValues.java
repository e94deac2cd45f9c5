package io.jarnetes.base.flags;

import java.util.LinkedHashMap;
import java.util.Map;

/** Values as Go's strconv reads them, with its error texts. */
public final class GoValues {

    private GoValues() {}

    public static boolean bool(String word) {
        return switch (word) {
            case "1", "t", "T", "TRUE", "true", "True" -> true;
            case "0", "f", "F", "FALSE", "false", "False" -> false;
            default -> throw syntax("ParseBool", word);
        };
    }

    static long integer(String word, int bits) {
        String digits = word.replace("_", "");
        boolean negative = digits.startsWith("-");
        String bare = negative || digits.startsWith("+") ? digits.substring(1) : digits;
        int radix = 10;
        if (bare.startsWith("0x") || bare.startsWith("0X")) {
            radix = 16;
            bare = bare.substring(2);
        }
        if (!bare.matches(radix == 16 ? "[0-9a-fA-F]+" : "[0-9]+")) {
            throw syntax("ParseInt", word);
        }
        java.math.BigInteger value = new java.math.BigInteger((negative ? "-" : "") + bare, radix);
        if (value.bitLength() >= bits) {
            throw new IllegalArgumentException(
                    "strconv.ParseInt: parsing \"" + word + "\": value out of range");
        }
        return value.longValueExact();
    }

    static long unsigned(String word) {
        if (!word.matches("[0-9]+")) {
            throw syntax("ParseUint", word);
        }
        try {
            return Long.parseUnsignedLong(word);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "strconv.ParseUint: parsing \"" + word + "\": value out of range", e);
        }
    }

    static double number(String word) {
        try {
            return Double.parseDouble(word);
        } catch (NumberFormatException e) {
            throw syntax("ParseFloat", word);
        }
    }

    static Map<String, String> pairs(String word) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : word.split(",")) {
            if (pair.isEmpty()) {
                continue;
            }
            int at = pair.indexOf('=');
            if (at < 0) {
                throw new IllegalArgumentException("malformed pair, expect string=string");
            }
            pairs.put(pair.substring(0, at).strip(), pair.substring(at + 1).strip());
        }
        return pairs;
    }

    private static IllegalArgumentException syntax(String function, String word) {
        return new IllegalArgumentException(
                "strconv." + function + ": parsing \"" + word + "\": invalid syntax");
    }
}
