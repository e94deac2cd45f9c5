package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.DOUBLE;
import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;

import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.math.BigDecimal;

/** Amounts such as {@code quantity("1.5Gi")}. */
final class Quantities {

    private static final CelType QUANTITY = Library.opaque(Amount.TYPE);

    private Quantities() {}

    static void addTo(Library library) {
        library.global(
                        "quantity",
                        "string_to_quantity",
                        QUANTITY,
                        a -> parse((String) a[0]),
                        STRING)
                .global("isQuantity", "is_quantity_string", BOOL, a -> isValid(a[0]), STRING)
                .global("sign", "quantity_sign", INT, a -> (long) value(a[0]).signum(), QUANTITY)
                .member(
                        "isInteger",
                        "quantity_is_integer",
                        BOOL,
                        a -> ((Amount) a[0]).isInteger(),
                        QUANTITY)
                .member("asInteger", "quantity_get_int", INT, a -> integer((Amount) a[0]), QUANTITY)
                .member(
                        "asApproximateFloat",
                        "quantity_get_float",
                        DOUBLE,
                        a -> ((Amount) a[0]).approximate(),
                        QUANTITY)
                .member(
                        "isGreaterThan",
                        "quantity_is_greater_than",
                        BOOL,
                        a -> compare(a) > 0,
                        QUANTITY,
                        QUANTITY)
                .member(
                        "isLessThan",
                        "quantity_is_less_than",
                        BOOL,
                        a -> compare(a) < 0,
                        QUANTITY,
                        QUANTITY)
                .member(
                        "compareTo",
                        "quantity_compare_to",
                        INT,
                        a -> (long) compare(a),
                        QUANTITY,
                        QUANTITY);
        arithmetic(library);
    }

    private static void arithmetic(Library library) {
        library.member(
                        "add",
                        "quantity_add",
                        QUANTITY,
                        a -> ((Amount) a[0]).plus((Amount) a[1]),
                        QUANTITY,
                        QUANTITY)
                .member(
                        "add",
                        "quantity_add_int",
                        QUANTITY,
                        a -> ((Amount) a[0]).plus(Amount.of((Long) a[1])),
                        QUANTITY,
                        INT)
                .member(
                        "sub",
                        "quantity_sub",
                        QUANTITY,
                        a -> ((Amount) a[0]).plus(((Amount) a[1]).negated()),
                        QUANTITY,
                        QUANTITY)
                .member(
                        "sub",
                        "quantity_sub_int",
                        QUANTITY,
                        a -> ((Amount) a[0]).plus(Amount.of((Long) a[1]).negated()),
                        QUANTITY,
                        INT);
    }

    private static BigDecimal value(Object amount) {
        return ((Amount) amount).value();
    }

    private static int compare(Object[] arguments) {
        return value(arguments[0]).compareTo(value(arguments[1]));
    }

    private static Amount parse(String text) throws EvaluationException {
        try {
            return Amount.parse(text);
        } catch (NumberFormatException e) {
            throw new EvaluationException(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isValid(Object text) {
        try {
            parse((String) text);
            return true;
        } catch (EvaluationException e) {
            return false;
        }
    }

    private static long integer(Amount amount) throws EvaluationException {
        if (!amount.isInteger()) {
            throw new EvaluationException("cannot convert value to integer");
        }
        return amount.value().longValueExact();
    }
}
