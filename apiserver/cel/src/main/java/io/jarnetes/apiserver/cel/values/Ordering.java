package io.jarnetes.apiserver.cel.values;

import com.google.protobuf.ByteString;
import io.jarnetes.text.GoTimestamp;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;

/** The order of values. */
public final class Ordering {

    private Ordering() {}

    /**
     * Less than, equal to or greater than 0, as {@code compareTo}.
     *
     * @throws EvaluationException for values that have no order
     */
    public static int compare(Object left, Object right) throws EvaluationException {
        if (Equality.isNumber(left) && Equality.isNumber(right)) {
            return numbers(left, right);
        }
        return switch (left) {
            case Boolean mine when right instanceof Boolean other -> mine.compareTo(other);
            case String mine when right instanceof String other -> texts(mine, other);
            case ByteString mine when right instanceof ByteString other ->
                    ByteString.unsignedLexicographicalComparator().compare(mine, other);
            case GoTimestamp mine when right instanceof GoTimestamp other ->
                    mine.instant().compareTo(other.instant());
            case Duration mine when right instanceof Duration other -> mine.compareTo(other);
            default -> throw EvaluationException.noSuchOverload();
        };
    }

    /** Compares by code points, which is also the order of UTF-8. */
    public static int texts(String left, String right) {
        int shorter = Math.min(left.length(), right.length());
        for (int i = 0; i < shorter; i++) {
            if (left.charAt(i) != right.charAt(i)) {
                return Integer.compare(left.codePointAt(i), right.codePointAt(i));
            }
        }
        return Integer.compare(left.length(), right.length());
    }

    /** Compares any two numbers; NaN is greater than all others, as in Java. */
    static int numbers(Object left, Object right) {
        if (left instanceof Long mine && right instanceof Long other) {
            return mine.compareTo(other);
        }
        if (left instanceof Double || right instanceof Double) {
            double mine = real(left);
            double other = real(right);
            if (Double.isNaN(mine) || Double.isNaN(other)) {
                // NaN isn't equal to anything, not even to itself.
                return Double.isNaN(mine) ? 1 : -1;
            }
            // As upstream, this rounds a large integer to a double first.
            return mine == other ? 0 : Double.compare(mine, other);
        }
        return exact(left).compareTo(exact(right));
    }

    static double real(Object number) {
        return number instanceof Uint uint ? uint.toDouble() : ((Number) number).doubleValue();
    }

    private static BigDecimal exact(Object number) {
        return switch (number) {
            case Uint value -> new BigDecimal(new BigInteger(value.toString()));
            default -> BigDecimal.valueOf(((Number) number).longValue());
        };
    }
}
