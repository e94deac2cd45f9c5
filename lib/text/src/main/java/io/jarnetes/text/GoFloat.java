package io.jarnetes.text;

import java.math.BigDecimal;
import java.math.MathContext;

/** Numbers as Go writes them: with the fewest digits that identify the value. */
public final class GoFloat {
    private GoFloat() {}

    /** Go's {@code %v} and {@code %g}: with an exponent below 1e-04, and from 1e+06 on. */
    public static String of(double value) {
        return format(value, -4, 6, 2);
    }

    /** Like {@link #of}, but large numbers have no exponent before 1e+21. */
    public static String wide(double value) {
        return format(value, -4, 21, 2);
    }

    /** A finite number in encoding/json: with an exponent below 1e-6, and from 1e+21 on. */
    public static String json(double value) {
        return format(value, -6, 21, 1);
    }

    private static String format(double value, int plainFrom, int plainBelow, int exponentDigits) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
        }
        String sign = Double.doubleToRawLongBits(value) < 0 ? "-" : "";
        BigDecimal size = shortest(Math.abs(value)).stripTrailingZeros();
        int exponent = size.precision() - size.scale() - 1;
        if (exponent >= plainFrom && exponent < plainBelow) {
            return sign + size.toPlainString();
        }
        String digits = Integer.toString(Math.abs(exponent));
        return sign
                + size.scaleByPowerOfTen(-exponent).toPlainString()
                + (exponent < 0 ? "e-" : "e+")
                + (digits.length() < exponentDigits ? "0" : "")
                + digits;
    }

    /** Java writes at least two digits, although one is enough for some of the smallest numbers. */
    private static BigDecimal shortest(double size) {
        BigDecimal digits = BigDecimal.valueOf(size);
        if (size >= Double.MIN_NORMAL) {
            return digits;
        }
        BigDecimal one = new BigDecimal(size, new MathContext(1));
        return one.doubleValue() == size ? one : digits;
    }
}
