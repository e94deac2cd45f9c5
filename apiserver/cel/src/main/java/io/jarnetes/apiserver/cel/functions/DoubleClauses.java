package io.jarnetes.apiserver.cel.functions;

import io.jarnetes.text.GoFloat;
import io.jarnetes.text.GoQuote;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.function.Supplier;

/** Doubles in the function {@code format}. Go rounds the exact value, with ties to even. */
final class DoubleClauses {
    private static final int DIGITS = 6;
    private static final String SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

    private DoubleClauses() {}

    /** As an element of a list or map. */
    static String literal(double value) {
        return Double.isFinite(value)
                ? (Math.copySign(1, value) < 0 ? "-" : "") + rounded(value, DIGITS).toPlainString()
                : GoQuote.of(GoFloat.of(value));
    }

    /** {@code %f}, in American typography: {@code 1,234.50}. */
    static String fixed(double value, int precision) {
        return signed(
                value,
                () -> String.format(Locale.US, "%,." + precision + "f", rounded(value, precision)));
    }

    /** {@code %e}, such as {@code 1.234500×10⁰³}. Upstream takes the precision as the width. */
    static String scientific(double value, int width) {
        String text = signed(value, () -> withExponent(value));
        return " ".repeat(Math.max(0, width - text.length())) + text;
    }

    private static String withExponent(double value) {
        BigDecimal size =
                new BigDecimal(Math.abs(value))
                        .round(new MathContext(DIGITS + 1, RoundingMode.HALF_EVEN));
        int exponent = size.precision() - size.scale() - 1;
        StringBuilder text =
                new StringBuilder(
                        size.scaleByPowerOfTen(-exponent).setScale(DIGITS).toPlainString());
        text.append("×10").append(exponent < 0 ? "⁻" : "");
        String.format(Locale.ROOT, "%02d", Math.abs(exponent))
                .chars()
                .forEach(digit -> text.append(SUPERSCRIPTS.charAt(digit - '0')));
        return text.toString();
    }

    private static String signed(double value, Supplier<String> finite) {
        return Double.isNaN(value)
                ? "NaN"
                : (value < 0 ? "-" : "") + (Double.isInfinite(value) ? "∞" : finite.get());
    }

    private static BigDecimal rounded(double value, int precision) {
        return new BigDecimal(Math.abs(value)).setScale(precision, RoundingMode.HALF_EVEN);
    }
}
