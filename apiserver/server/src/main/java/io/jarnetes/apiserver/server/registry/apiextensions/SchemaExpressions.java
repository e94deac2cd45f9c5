package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.cel.ExpressionException;
import io.jarnetes.apiserver.server.cel.Expressions;
import io.jarnetes.apiserver.server.cel.compile.Checked;
import io.jarnetes.apiserver.server.cel.types.DeclaredType;
import io.jarnetes.apiserver.server.cel.types.SchemaTypes;
import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code x-kubernetes-validations} of a definition's schema: that they compile, and that their
 * cost is limited for every possible object.
 */
final class SchemaExpressions {

    private static final String FIELD = "x-kubernetes-validations";
    private static final String SELF = "self";
    private static final String OLD_SELF = "oldSelf";

    /** The highest cost of one rule for all values in an object. */
    private static final long RULE_LIMIT = 10_000_000;

    /** The highest cost of all rules of a schema. */
    private static final long SCHEMA_LIMIT = 100_000_000;

    /** Errors don't name rules that contribute less than this. */
    private static final long WORTH_NAMING = SCHEMA_LIMIT / 100;

    private static final int MOST_NAMED = 4;

    /**
     * The position of a schema.
     *
     * @param times how many values of it an object can have; {@link Long#MAX_VALUE} if nothing
     *     limits them
     * @param lost the path of the outermost part in which an update can't match new values with old
     *     ones; empty for none
     */
    private record Place(String path, long times, String lost, boolean resource) {

        Place child(String step, JsonNode schema, long factor, boolean correlates) {
            return new Place(
                    path + step,
                    times == Long.MAX_VALUE || factor == Long.MAX_VALUE
                            ? Long.MAX_VALUE
                            : product(times, factor),
                    lost.isEmpty() && !correlates ? path : lost,
                    schema.path("x-kubernetes-embedded-resource").asBoolean(false));
        }
    }

    private record Expensive(String path, long cost) {}

    private final FieldErrors errors;
    private final List<Expensive> expensive = new ArrayList<>();
    private long total;

    private SchemaExpressions(FieldErrors errors) {
        this.errors = errors;
    }

    /** Checks the expressions of a schema that has no other errors. */
    static void check(JsonNode schema, String at, FieldErrors errors) {
        SchemaExpressions check = new SchemaExpressions(errors);
        check.visit(schema, new Place(at, 1, "", true));
        check.total(at);
    }

    private void total(String at) {
        if (total <= SCHEMA_LIMIT) {
            return;
        }
        expensive.stream()
                .sorted(Comparator.comparingLong(Expensive::cost).reversed())
                .limit(MOST_NAMED)
                .forEach(each ->
                        errors.forbidden(
                                each.path(),
                                "contributed to estimated rule cost total exceeding cost limit for"
                                        + " entire OpenAPIv3 schema"));
        errors.forbidden(
                at,
                exceeds(
                        "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3"
                                + " schema",
                        total,
                        SCHEMA_LIMIT));
    }

    private void visit(JsonNode schema, Place place) {
        JsonNode values = schema.path("additionalProperties");
        if (values.isObject()) {
            long most = limit(schema, "maxProperties");
            visit(values, place.child(".additionalProperties", values, most, true));
        }
        for (Map.Entry<String, JsonNode> each : schema.path("properties").properties()) {
            String step = ".properties[" + each.getKey() + "]";
            visit(each.getValue(), place.child(step, each.getValue(), 1, true));
        }
        JsonNode items = schema.path("items");
        if (items.isObject()) {
            boolean keys = Trees.text(schema, "x-kubernetes-list-type").equals("map");
            visit(items, place.child(".items", items, limit(schema, "maxItems"), keys));
        }
        if (!schema.path(FIELD).isEmpty()) {
            rules(schema, place);
        }
    }

    private static long limit(JsonNode schema, String name) {
        return schema.has(name) ? Math.max(0, schema.path(name).asLong(0)) : Long.MAX_VALUE;
    }

    private static long product(long a, long b) {
        return Math.multiplyHigh(a, b) != 0 || a * b < 0 ? Long.MAX_VALUE : a * b;
    }

    private void rules(JsonNode schema, Place place) {
        DeclaredType type = SchemaTypes.of(schema, place.resource()).orElse(null);
        if (type == null) {
            errors.add(
                    new FieldError(
                            FieldError.Type.INTERNAL,
                            place.path() + "." + FIELD,
                            null,
                            "internal error: failed to construct type information for"
                                    + " x-kubernetes-validations rules: unable to convert structural"
                                    + " schema to CEL declarations"));
            return;
        }
        Map<String, DeclaredType> variables = Map.of(SELF, type, OLD_SELF, type);
        int index = 0;
        for (JsonNode rule : schema.path(FIELD)) {
            boolean optional = Trees.flag(rule, "optionalOldSelf");
            Expressions language =
                    optional ? Expressions.over(variables, OLD_SELF) : Expressions.over(variables);
            rule(rule, language, type, place, place.path() + "." + FIELD + "[" + index++ + "]");
        }
    }

    private void rule(
            JsonNode rule, Expressions language, DeclaredType type, Place place, String at) {
        String text = Trees.text(rule, "rule");
        boolean old = false;
        try {
            Checked checked = language.check(text);
            if (!checked.typeName().equals("bool")) {
                errors.invalid(at + ".rule", shown(rule), "cel expression must evaluate to a bool");
                return;
            }
            old = checked.uses(OLD_SELF);
            long times =
                    place.times() == Long.MAX_VALUE
                            ? DeclaredType.MAX_REQUEST_BYTES / (type.minSize() + 1)
                            : place.times();
            cost(at + ".rule", "estimated rule cost", product(checked.maxCost(type), times));
        } catch (ExpressionException e) {
            errors.invalid(at + ".rule", shown(rule), e.getMessage());
            return;
        }
        message(rule, language, type, at);
        if (old && !place.lost().isEmpty()) {
            errors.invalid(
                    at + ".rule",
                    text,
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                            + place.lost());
        } else if (!old && rule.has("optionalOldSelf")) {
            errors.invalid(
                    at + ".optionalOldSelf",
                    rule.get("optionalOldSelf"),
                    "may not be set if oldSelf is not used in rule");
        }
    }

    private void message(JsonNode rule, Expressions language, DeclaredType type, String at) {
        String text = Trees.text(rule, "messageExpression");
        if (text.isEmpty()) {
            return;
        }
        String place = at + ".messageExpression";
        try {
            Checked checked = language.check(text);
            if (checked.typeName().equals("string")) {
                cost(place, "estimated messageExpression cost", checked.maxCost(type));
            } else {
                errors.invalid(place, shown(rule), "messageExpression must evaluate to a string");
            }
        } catch (ExpressionException e) {
            String why = e.getMessage().replaceFirst("^program ", "");
            errors.invalid(place, shown(rule), "messageExpression " + why);
        }
    }

    private void cost(String at, String what, long cost) {
        if (cost > RULE_LIMIT) {
            errors.forbidden(at, exceeds(what, cost, RULE_LIMIT));
        }
        total = total + cost < 0 ? Long.MAX_VALUE : total + cost;
        if (cost >= WORTH_NAMING) {
            expensive.add(new Expensive(at, cost));
        }
    }

    private static String exceeds(String what, long cost, long limit) {
        double factor = (double) cost / limit;
        String times =
                factor > 100
                        ? "more than 100x"
                        : String.format(Locale.ROOT, factor < 1.5 ? "%fx" : "%.1fx", factor);
        return what
                + " exceeds budget by factor of "
                + times
                + " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength"
                + " where arrays, maps, and strings are declared)";
    }

    /** A rule as upstream's internal type prints it. */
    static JsonNode shown(JsonNode rule) {
        ObjectNode shown = Trees.object();
        shown.put("Rule", Trees.text(rule, "rule"));
        shown.put("Message", Trees.text(rule, "message"));
        shown.put("MessageExpression", Trees.text(rule, "messageExpression"));
        shown.set("Reason", rule.get("reason"));
        shown.put("FieldPath", Trees.text(rule, "fieldPath"));
        shown.set("OptionalOldSelf", rule.get("optionalOldSelf"));
        return shown;
    }
}
