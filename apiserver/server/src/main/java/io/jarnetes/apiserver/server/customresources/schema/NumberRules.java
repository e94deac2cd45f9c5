package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.text.GoFloat;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Limits of numbers: {@code minimum}, {@code maximum}, {@code multipleOf} and the formats. For a
 * number that is written as an integer, upstream cuts the fractions off the limits.
 */
record NumberRules(JsonNode value, String path, Consumer<FieldError> errors) {

    private static final double MAX_EXACT_INTEGER = 0x1p53 - 1;
    private static final double TOLERANCE = 1e-9;

    /** Whether a double counts as an integer. Upstream forgives a little too much, but no less. */
    static boolean isWhole(double number) {
        double whole = Math.floor(number);
        return Math.abs(number) <= MAX_EXACT_INTEGER
                && (number == whole
                        || (whole > 0 && (number - whole) / (number + whole) < TOLERANCE));
    }

    void check(StructuralSchema schema) {
        ValueRules rules = schema.rules();
        String type = schema.intOrString() ? "" : schema.type();
        range("Checked", value.doubleValue(), value.isIntegralNumber(), type, rules.format());
        // A limit that doesn't fit the type makes every value invalid.
        range("MultipleOf", rules.multipleOf(), false, type, rules.format());
        range("Minimum boundary", rules.minimum(), false, type, rules.format());
        range("Maximum boundary", rules.maximum(), false, type, rules.format());
        if (rules.multipleOf() != null) {
            multiple(rules.multipleOf());
        }
        limit(rules.minimum(), rules.exclusiveMinimum(), -1, "greater");
        limit(rules.maximum(), rules.exclusiveMaximum(), 1, "less");
    }

    private void range(
            String what, @Nullable Double given, boolean integral, String type, String format) {
        if (given == null) {
            return;
        }
        double number = given;
        boolean fits =
                switch (format) {
                    case "int32" -> number == (int) number;
                    case "float" -> Float.isFinite((float) number);
                    default ->
                            !type.equals("integer")
                                    || integral
                                    || (number == Math.rint(number) && Math.abs(number) < 0x1p63);
                };
        if (!fits) {
            String detail = format.isEmpty() ? "(default format)" : "with format " + format;
            errors.accept(
                    FieldError.invalid(
                            "",
                            "",
                            "%s value must be of type %s %s in %s"
                                    .formatted(what, type, detail, path)));
        }
    }

    /**
     * @param outside the sign of a comparison with the limit for values beyond it
     */
    private void limit(@Nullable Double limit, boolean exclusive, int outside, String word) {
        if (limit == null) {
            return;
        }
        int side =
                value.isIntegralNumber()
                        ? Long.compare(value.longValue(), limit.longValue())
                        : (int) Math.signum(value.doubleValue() - limit);
        if (side == outside || (exclusive && side == 0)) {
            String relation = word + (exclusive ? " than " : " than or equal to ");
            errors.accept(SchemaErrors.inBody(path, value, "should be " + relation + text(limit)));
        }
    }

    private void multiple(double factor) {
        boolean integer = value.isIntegralNumber();
        if (integer ? factor < 1 : factor <= 0) {
            String detail = "factor MultipleOf declared for " + path + " must be positive: ";
            errors.accept(
                    new FieldError(
                            FieldError.Type.INVALID, path, text(factor), detail + text(factor)));
            return;
        }
        double times = factor < 1 ? 1 / factor * value.doubleValue() : value.doubleValue() / factor;
        if (integer ? value.longValue() % (long) factor != 0 : !isWhole(times)) {
            errors.accept(
                    SchemaErrors.inBody(path, value, "should be a multiple of " + text(factor)));
        }
    }

    private String text(double limit) {
        return value.isIntegralNumber() ? Long.toString((long) limit) : GoFloat.of(limit);
    }
}
