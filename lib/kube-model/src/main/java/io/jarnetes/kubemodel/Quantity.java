package io.jarnetes.kubemodel;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * An amount of a resource, by the rules of k8s.io/apimachinery/pkg/api/resource.
 *
 * @param value exact, rounded up to a billionth
 * @param format how it was written, which decides how it is written back
 * @param text the canonical form, or what was given where that is accepted as canonical
 */
public record Quantity(BigDecimal value, Format format, String text)
        implements Comparable<Quantity> {
    private static final String WRONG_FORM =
            "quantities must match the regular expression"
                    + " '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
    private static final String WRONG_SUFFIX = "unable to parse quantity's suffix";
    private static final String SUFFIX_LETTERS = "eEinumkKMGTP";
    private static final Map<String, Integer> DECIMAL =
            Map.of(
                    "n", -9, "u", -6, "m", -3, "", 0, "k", 3, "M", 6, "G", 9, "T", 12, "P", 15, "E",
                    18);
    private static final Map<String, Integer> BINARY =
            Map.of("Ki", 10, "Mi", 20, "Gi", 30, "Ti", 40, "Pi", 50, "Ei", 60);
    private static final BigInteger KIBI = BigInteger.valueOf(1024);
    private static final BigDecimal MAX_BINARY = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final int NANO_DIGITS = 9;
    private static final int MAX_INT64_DIGITS = 18;

    /** Converting digits takes quadratic time. Sums with the largest exponent have half as many. */
    private static final int MAX_DIGITS = 20_000;

    /** The family of suffixes. */
    public enum Format {
        DECIMAL_SI,
        BINARY_SI,
        DECIMAL_EXPONENT
    }

    /** Zero. */
    public static final Quantity ZERO = new Quantity(BigDecimal.ZERO, Format.DECIMAL_SI, "0");

    /** A whole number in decimal form. */
    public static Quantity of(long value) {
        return of(BigDecimal.valueOf(value), Format.DECIMAL_SI);
    }

    /** The value in its canonical form, rounded up to a billionth. */
    public static Quantity of(BigDecimal value, Format format) {
        BigDecimal kept =
                value.scale() > NANO_DIGITS ? value.setScale(NANO_DIGITS, RoundingMode.UP) : value;
        return new Quantity(kept, format, canonical(kept, format));
    }

    /** The quantity at a path of an accepted object; zero where there is none. */
    public static Quantity at(JsonNode tree, String... path) {
        String text = Trees.scalar(tree, path);
        try {
            return text.isEmpty() ? ZERO : parse(text);
        } catch (NumberFormatException e) {
            return ZERO;
        }
    }

    /**
     * Reads {@code 100m}, {@code 1.5Gi}, {@code 1e3}.
     *
     * @throws NumberFormatException with upstream's text
     */
    public static Quantity parse(String given) {
        Scan scan = new Scan(given);
        BigDecimal value = scan.value();
        if (scan.keeps()) {
            return new Quantity(value, scan.format, given);
        }
        if (scan.format == Format.BINARY_SI) {
            value = value.min(MAX_BINARY).max(MAX_BINARY.negate());
        }
        if (scan.format == Format.DECIMAL_EXPONENT) {
            // The canonical form moves zeros into the exponent, and must be readable too.
            exponent("e" + Math.max(0, -value.stripTrailingZeros().scale() / 3 * 3));
        }
        return of(value, scan.format);
    }

    /**
     * Whether upstream holds a valid text's number in 64 bits and a scale, not as a big decimal.
     */
    public static boolean isCompact(String text) {
        return new Scan(text).isCompact();
    }

    /**
     * Accepts at most four digits, which are enough for any amount: sums with larger exponents
     * could need gigabytes.
     */
    private static int exponent(String suffix) {
        if (!suffix.matches("[eE][+-]?0*[0-9]{1,4}")) {
            throw new NumberFormatException(WRONG_SUFFIX);
        }
        return Integer.parseInt(suffix.substring(1));
    }

    private static String canonical(BigDecimal value, Format given) {
        if (value.signum() == 0) {
            return "0";
        }
        boolean binary =
                given == Format.BINARY_SI
                        && value.abs().compareTo(new BigDecimal(KIBI)) >= 0
                        && value.stripTrailingZeros().scale() <= 0;
        return binary
                ? binary(value.toBigIntegerExact())
                : decimal(value, given == Format.BINARY_SI ? Format.DECIMAL_SI : given);
    }

    private static String binary(BigInteger value) {
        BigInteger rest = value;
        int exponent = 0;
        while (rest.mod(KIBI).signum() == 0) {
            rest = rest.divide(KIBI);
            exponent += 10;
        }
        return rest + suffix(BINARY, exponent);
    }

    private static String decimal(BigDecimal value, Format format) {
        BigDecimal stripped = value.stripTrailingZeros();
        int exponent = Math.floorDiv(-stripped.scale(), 3) * 3;
        BigInteger digits = stripped.scaleByPowerOfTen(-exponent).toBigIntegerExact();
        if (format == Format.DECIMAL_EXPONENT) {
            return exponent == 0 ? digits.toString() : digits + "e" + exponent;
        }
        return digits + suffix(DECIMAL, exponent);
    }

    private static String suffix(Map<String, Integer> suffixes, int exponent) {
        return suffixes.entrySet().stream()
                .filter(e -> e.getValue() == exponent)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    /** The sum, in this one's format. */
    public Quantity plus(Quantity other) {
        return of(value.add(other.value), value.signum() == 0 ? other.format : format);
    }

    /** The difference, in this one's format. */
    public Quantity minus(Quantity other) {
        return of(value.subtract(other.value), value.signum() == 0 ? other.format : format);
    }

    /** In whole units, rounded away from zero as upstream does. */
    public long longValue() {
        return value.setScale(0, RoundingMode.UP).longValue();
    }

    /** In thousandths, rounded away from zero as upstream does. */
    public long milliValue() {
        return value.scaleByPowerOfTen(3).setScale(0, RoundingMode.UP).longValue();
    }

    /** Whether it is a whole number after rounding up to thousandths, as upstream rounds it. */
    public boolean isWhole() {
        return value.scale() <= 0
                || value.setScale(3, RoundingMode.UP).remainder(BigDecimal.ONE).signum() == 0;
    }

    @Override
    public int compareTo(Quantity other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return text;
    }

    /** The parts of a quantity's text. */
    private static final class Scan {
        private final String text;
        private final boolean negative;
        private final String num;
        private final String denom;
        private final String suffix;
        private final Format format;
        private final int exponent;
        private int at;

        Scan(String text) {
            this.text = text;
            if (text.isEmpty()) {
                throw new NumberFormatException(WRONG_FORM);
            }
            negative = text.charAt(0) == '-';
            if (negative || text.charAt(0) == '+') {
                at++;
            }
            while (at < text.length() && text.charAt(at) == '0') {
                at++;
            }
            String digits = digits();
            num = digits.isEmpty() ? "0" : digits;
            if (at < text.length() && text.charAt(at) == '.') {
                at++;
                denom = digits();
            } else {
                denom = "";
            }
            suffix = rest();
            format =
                    DECIMAL.containsKey(suffix)
                            ? Format.DECIMAL_SI
                            : BINARY.containsKey(suffix)
                                    ? Format.BINARY_SI
                                    : Format.DECIMAL_EXPONENT;
            Integer known = (format == Format.BINARY_SI ? BINARY : DECIMAL).get(suffix);
            exponent = known != null ? known : exponent(suffix);
        }

        private String rest() {
            int start = at;
            while (at < text.length() && SUFFIX_LETTERS.indexOf(text.charAt(at)) >= 0) {
                at++;
            }
            if (at < text.length() && "+-".indexOf(text.charAt(at)) >= 0) {
                at++;
            }
            digits();
            if (at < text.length()) {
                throw new NumberFormatException(WRONG_FORM);
            }
            return text.substring(start);
        }

        private String digits() {
            int start = at;
            while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
                at++;
            }
            return text.substring(start, at);
        }

        BigDecimal value() {
            boolean noDigits =
                    num.equals("0")
                            && denom.isEmpty()
                            && text.lastIndexOf('0', text.length() - suffix.length() - 1) < 0;
            if ((noDigits && !isCompact()) || num.length() + denom.length() > MAX_DIGITS) {
                throw new NumberFormatException("unable to parse numeric part of quantity");
            }
            BigDecimal size = new BigDecimal(new BigInteger(num + denom), denom.length());
            BigDecimal number = negative ? size.negate() : size;
            return format == Format.BINARY_SI
                    ? number.multiply(BigDecimal.valueOf(1L << exponent))
                    : number.scaleByPowerOfTen(exponent);
        }

        boolean isCompact() {
            return format == Format.BINARY_SI
                    ? denom.isEmpty() && num.length() + exponent * 3 / 10 < 15
                    : num.length() + denom.length() <= MAX_INT64_DIGITS
                            && exponent - denom.length() >= -NANO_DIGITS;
        }

        /** Whether Go takes the text as canonical without looking closer. */
        boolean keeps() {
            if (!isCompact()) {
                return false;
            }
            String shifted = num + denom;
            return format == Format.BINARY_SI
                    ? (Long.parseLong(shifted) & 7) != 0
                    : (exponent - denom.length()) % 3 == 0
                            && !shifted.endsWith("000")
                            && shifted.charAt(0) != '0';
        }
    }
}
