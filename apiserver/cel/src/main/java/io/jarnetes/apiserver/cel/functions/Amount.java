package io.jarnetes.apiserver.cel.functions;

import io.jarnetes.apiserver.cel.values.Opaque;
import io.jarnetes.kubemodel.Quantity;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A quantity in an expression. Amounts are equal by value, but upstream's conversions also depend
 * on how it holds the number: {@code 1000m} and {@code 1.5Gi} aren't integers.
 *
 * @param value with the scale that upstream has
 * @param compact see {@link Quantity#isCompact}
 */
record Amount(BigDecimal value, boolean compact) implements Opaque {
    static final String TYPE = "kubernetes.Quantity";
    private static final int NANO_DIGITS = 9;

    static Amount of(long value) {
        return new Amount(BigDecimal.valueOf(value), true);
    }

    /**
     * @throws NumberFormatException with upstream's text
     */
    static Amount parse(String text) {
        BigDecimal value = Quantity.parse(text).value();
        boolean compact = Quantity.isCompact(text);
        boolean capped =
                text.endsWith("i") && value.abs().equals(BigDecimal.valueOf(Long.MAX_VALUE));
        return new Amount(compact || capped ? value : value.setScale(NANO_DIGITS), compact);
    }

    @Override
    public String typeName() {
        return TYPE;
    }

    Amount plus(Amount other) {
        boolean both = compact && other.compact;
        if (both && (value.signum() == 0 || other.value.signum() == 0)) {
            return other.value.signum() == 0 ? this : other;
        }
        BigDecimal sum = value.add(other.value);
        int scale = sum.scale();
        return new Amount(
                sum, both && fits(sum, scale) && fits(value, scale) && fits(other.value, scale));
    }

    Amount negated() {
        return new Amount(value.negate(), compact);
    }

    boolean isInteger() {
        return compact && value.scale() <= 0 && fits(value, 0);
    }

    private static boolean fits(BigDecimal number, int scale) {
        return number.setScale(scale).unscaledValue().bitLength() < Long.SIZE;
    }

    /** Rounds in the same steps as Go, whose powers of ten are products of two constants. */
    double approximate() {
        int exponent = -value.scale();
        double coarse = Double.parseDouble("1e" + exponent / 32 * 32);
        double fine = Double.parseDouble("1e" + Math.abs(exponent % 32));
        return value.unscaledValue().doubleValue() * (exponent < 0 ? coarse / fine : coarse * fine);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Amount amount && value.compareTo(amount.value) == 0;
    }

    @Override
    public int hashCode() {
        return Double.hashCode(value.doubleValue());
    }
}
