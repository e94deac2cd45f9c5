package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as Go's package {@code time} reads and writes them: {@code 1h2m3.5s}. */
public final class GoDuration {
    /** A whole number, a fraction and a unit, each of which may be empty. */
    private static final Pattern PART = Pattern.compile("([0-9]*)\\.?([0-9]*)([^0-9.]*)");

    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final String INVALID = "invalid duration";

    private GoDuration() {}

    /**
     * Go's {@code time.ParseDuration}. The nanoseconds of the result fit into a long.
     *
     * @throws IllegalArgumentException with Go's message
     */
    public static Duration parse(String text) {
        int sign = text.startsWith("-") ? -1 : 1;
        String parts = sign < 0 || text.startsWith("+") ? text.substring(1) : text;
        if (parts.equals("0")) {
            return Duration.ZERO;
        }
        Matcher part = PART.matcher(parts);
        long nanos = 0;
        try {
            do {
                if (!part.find() || (part.group(1).isEmpty() && part.group(2).isEmpty())) {
                    throw refusal(INVALID, text);
                }
                long whole = Long.parseLong((sign < 0 ? "-0" : "0") + part.group(1));
                long unit = unitNanos(part.group(3), text);
                nanos = Math.addExact(nanos, Math.multiplyExact(whole, unit));
                nanos = Math.addExact(nanos, sign * fractionNanos(part.group(2), unit));
            } while (part.end() < parts.length());
        } catch (ArithmeticException | NumberFormatException overflow) {
            throw refusal(INVALID, text);
        }
        return Duration.ofNanos(nanos);
    }

    private static long unitNanos(String unit, String text) {
        return switch (unit) {
            case "ns" -> 1;
            case "us", "µs", "μs" -> 1_000; // the micro sign, and the Greek letter
            case "ms" -> 1_000_000;
            case "s" -> SECOND_NANOS;
            case "m" -> 60 * SECOND_NANOS;
            case "h" -> 3600 * SECOND_NANOS;
            case "" -> throw refusal("missing unit in duration", text);
            default -> throw refusal("unknown unit " + shown(unit) + " in duration", text);
        };
    }

    /** Go takes the digits that fit into 63 bits, and rounds as floating point does. */
    private static long fractionNanos(String digits, long unit) {
        long numerator = 0;
        double denominator = 1;
        for (int i = 0; i < digits.length() && numerator < Long.MAX_VALUE / 10; i++) {
            numerator = numerator * 10 + (digits.charAt(i) - '0');
            denominator *= 10;
        }
        return (long) (numerator * (unit / denominator));
    }

    private static IllegalArgumentException refusal(String why, String text) {
        return new IllegalArgumentException("time: " + why + " " + shown(text));
    }

    /** Unlike {@code %q}, these messages show line breaks and all beyond ASCII as bytes. */
    static String shown(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (byte b : text.getBytes(UTF_8)) {
            if (b < ' ') {
                out.append("\\x").append(HexFormat.of().toHexDigits(b));
            } else {
                out.append(b == '"' || b == '\\' ? "\\" : "").append((char) b);
            }
        }
        return out.append('"').toString();
    }

    /** Go's {@code Duration.Seconds}, {@code Minutes} or {@code Hours}, with their rounding. */
    public static double in(Duration value, Duration unit) {
        long whole = value.dividedBy(unit);
        return whole + (double) (value.toNanos() % unit.toNanos()) / unit.toNanos();
    }

    /** Go's {@code Duration.String}: {@code 0s}, {@code 250ms}, {@code 1.5s}, {@code 2m0s}. */
    public static String format(Duration value) {
        if (value.isNegative()) {
            return "-" + format(value.negated());
        }
        int nanos = value.toNanosPart();
        if (value.toSeconds() == 0 && nanos > 0) {
            if (nanos < 1_000) {
                return nanos + "ns";
            }
            return nanos < 1_000_000 ? decimal(nanos, 3) + "µs" : decimal(nanos, 6) + "ms";
        }
        String hours = value.toHours() > 0 ? value.toHours() + "h" : "";
        String minutes = value.toMinutes() > 0 ? value.toMinutesPart() + "m" : "";
        return hours + minutes + decimal(value.toSecondsPart() * SECOND_NANOS + nanos, 9) + "s";
    }

    private static String decimal(long nanos, int places) {
        return BigDecimal.valueOf(nanos, places).stripTrailingZeros().toPlainString();
    }
}
