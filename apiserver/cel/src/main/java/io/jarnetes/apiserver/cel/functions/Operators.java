package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.A;
import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.BYTES;
import static io.jarnetes.apiserver.cel.functions.Library.DOUBLE;
import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.LIST;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;

import com.google.protobuf.ByteString;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import io.jarnetes.apiserver.cel.values.Equality;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.JoinedList;
import io.jarnetes.apiserver.cel.values.Ordering;
import io.jarnetes.apiserver.cel.values.TypedList;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.apiserver.cel.values.Uint;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** Arithmetic, comparison and membership. */
final class Operators {

    private static final CelType UINT = SimpleType.UINT;
    private static final CelType MAP = MapType.create(A, A);

    private Operators() {}

    static void addTo(Library library) {
        comparison(library, "_<_", order -> order < 0);
        comparison(library, "_<=_", order -> order <= 0);
        comparison(library, "_>_", order -> order > 0);
        comparison(library, "_>=_", order -> order >= 0);
        library.body("_==_", a -> Equality.equal(a[0], a[1]), A, A)
                .body("_!=_", a -> !Equality.equal(a[0], a[1]), A, A)
                .body("!_", a -> !(Boolean) a[0], BOOL)
                .body("@in", a -> contains((List<?>) a[1], a[0]), A, LIST)
                .body("@in", a -> Equality.find((Map<?, ?>) a[1], a[0]) != null, A, MAP);
        for (CelType sized : List.of(STRING, BYTES, LIST, MAP)) {
            library.body("size", a -> Types.size(a[0]), sized);
        }
        whole(library);
        unsigned(library);
        library.body("_+_", a -> (Double) a[0] + (Double) a[1], DOUBLE, DOUBLE)
                .body("_-_", a -> (Double) a[0] - (Double) a[1], DOUBLE, DOUBLE)
                .body("_*_", a -> (Double) a[0] * (Double) a[1], DOUBLE, DOUBLE)
                .body("_/_", a -> (Double) a[0] / (Double) a[1], DOUBLE, DOUBLE)
                .body("-_", a -> -(Double) a[0], DOUBLE)
                .body("_+_", a -> (String) a[0] + a[1], STRING, STRING)
                .body("_+_", a -> ((ByteString) a[0]).concat((ByteString) a[1]), BYTES, BYTES)
                .body("_+_", a -> joined((List<?>) a[0], (List<?>) a[1]), LIST, LIST);
    }

    private static void comparison(Library library, String name, IntPredicate holds) {
        library.body(name, a -> holds.test(ordered(a[0], a[1])), A, A);
    }

    private static int ordered(Object left, Object right) throws EvaluationException {
        if (isNan(left) || isNan(right)) {
            throw new EvaluationException("NaN values cannot be ordered");
        }
        return Ordering.compare(left, right);
    }

    static boolean isNan(Object value) {
        return value instanceof Double number && Double.isNaN(number);
    }

    static boolean contains(List<?> list, Object wanted) {
        for (Object item : list) {
            if (Equality.equal(item, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static List<Object> joined(List<?> left, List<?> right) throws EvaluationException {
        if (left instanceof TypedList typed) {
            return typed.plus(right);
        }
        // Upstream returns the second list itself if the first is empty, so a set stays one.
        return left.isEmpty() && right instanceof TypedList typed
                ? typed
                : JoinedList.of(left, right);
    }

    /** Arithmetic that fails on overflow instead of wrapping around. */
    private interface Exact {
        long apply(long left, long right);
    }

    private static Overload.Body exact(Exact operation) {
        return a -> {
            try {
                return operation.apply((Long) a[0], (Long) a[1]);
            } catch (ArithmeticException e) {
                throw new EvaluationException("integer overflow");
            }
        };
    }

    private static void whole(Library library) {
        library.body("_+_", exact(Math::addExact), INT, INT)
                .body("_-_", exact(Math::subtractExact), INT, INT)
                .body("_*_", exact(Math::multiplyExact), INT, INT)
                .body("_/_", a -> divide((Long) a[0], (Long) a[1]), INT, INT)
                .body("_%_", a -> modulo((Long) a[0], (Long) a[1]), INT, INT)
                .body(
                        "-_",
                        a -> {
                            if ((Long) a[0] == Long.MIN_VALUE) {
                                throw new EvaluationException("integer overflow");
                            }
                            return -(Long) a[0];
                        },
                        INT);
    }

    private static long divide(long left, long right) throws EvaluationException {
        if (right == 0) {
            throw new EvaluationException("division by zero");
        }
        if (left == Long.MIN_VALUE && right == -1) {
            throw new EvaluationException("integer overflow");
        }
        return left / right;
    }

    private static long modulo(long left, long right) throws EvaluationException {
        if (right == 0) {
            throw new EvaluationException("modulus by zero");
        }
        if (left == Long.MIN_VALUE && right == -1) {
            throw new EvaluationException("integer overflow");
        }
        return left % right;
    }

    private static void unsigned(Library library) {
        library.body("_+_", a -> plus(bits(a[0]), bits(a[1])), UINT, UINT)
                .body("_-_", a -> minus(bits(a[0]), bits(a[1])), UINT, UINT)
                .body("_*_", a -> times(bits(a[0]), bits(a[1])), UINT, UINT)
                .body(
                        "_/_",
                        a -> new Uint(Long.divideUnsigned(bits(a[0]), divisor(a[1], "division"))),
                        UINT,
                        UINT)
                .body(
                        "_%_",
                        a -> new Uint(Long.remainderUnsigned(bits(a[0]), divisor(a[1], "modulus"))),
                        UINT,
                        UINT);
    }

    private static long bits(Object value) {
        return ((Uint) value).bits();
    }

    private static long divisor(Object value, String what) throws EvaluationException {
        if (bits(value) == 0) {
            throw new EvaluationException(what + " by zero");
        }
        return bits(value);
    }

    private static Uint plus(long left, long right) throws EvaluationException {
        return fits(Long.compareUnsigned(left + right, left) >= 0, left + right);
    }

    private static Uint minus(long left, long right) throws EvaluationException {
        return fits(Long.compareUnsigned(left, right) >= 0, left - right);
    }

    private static Uint times(long left, long right) throws EvaluationException {
        return fits(Math.unsignedMultiplyHigh(left, right) == 0, left * right);
    }

    private static Uint fits(boolean fits, long result) throws EvaluationException {
        if (!fits) {
            throw new EvaluationException("unsigned integer overflow");
        }
        return new Uint(result);
    }
}
