package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.compile.Checked;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.types.SchemaTypes;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.registry.validation.Field;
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

    private static final String SELF = "self";
    private static final String OLD_SELF = "oldSelf";

    /** The highest cost of one rule for all values in an object. */
    private static final long RULE_LIMIT = 10_000_000;

    /** The highest cost of all rules of a schema. */
    private static final long SCHEMA_LIMIT = 100_000_000;

    /** Errors don't name rules that contribute less than this. */
    private static final long WORTH_NAMING = SCHEMA_LIMIT / 100;

    private static final int MOST_NAMED = 4;

    private static final String CONTRIBUTED =
            "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3"
                    + " schema";
    private static final String NO_TYPE =
            "internal error: failed to construct type information for x-kubernetes-validations"
                    + " rules: unable to convert structural schema to CEL declarations";

    /**
     * A schema with its position.
     *
     * @param times how many values of it an object can have; {@link Long#MAX_VALUE} if nothing
     *     limits them
     * @param lost the path of the outermost part in which an update can't match new values with old
     *     ones; empty for none
     */
    private record Place(Field schema, long times, String lost, boolean resource) {

        Place child(Field part, long factor, boolean correlates) {
            return new Place(
                    part,
                    times == Long.MAX_VALUE || factor == Long.MAX_VALUE
                            ? Long.MAX_VALUE
                            : product(times, factor),
                    lost.isEmpty() && !correlates ? schema.path() : lost,
                    part.at(Keywords.EMBEDDED).flag());
        }
    }

    private record Expensive(Field expression, long cost) {}

    private final List<Expensive> expensive = new ArrayList<>();
    private long total;

    private SchemaExpressions() {}

    /** Checks the expressions of a schema that has no other errors. */
    static void check(Field schema) {
        SchemaExpressions check = new SchemaExpressions();
        check.visit(new Place(schema, 1, "", true));
        check.total(schema);
    }

    private void total(Field schema) {
        if (total <= SCHEMA_LIMIT) {
            return;
        }
        expensive.stream()
                .sorted(Comparator.comparingLong(Expensive::cost).reversed())
                .limit(MOST_NAMED)
                .forEach(each -> each.expression().forbidden(CONTRIBUTED));
        schema.forbidden(
                exceeds(
                        "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3"
                                + " schema",
                        total,
                        SCHEMA_LIMIT));
    }

    private void visit(Place place) {
        Field schema = place.schema();
        Field values = schema.at(Keywords.ADDITIONAL);
        if (values.value().isObject()) {
            visit(place.child(values, limit(schema.at("maxProperties")), true));
        }
        for (String name : schema.at("properties").value().propertyNames()) {
            visit(place.child(schema.at("properties").key(name), 1, true));
        }
        if (schema.at("items").value().isObject()) {
            boolean keys = schema.at(Keywords.LIST_TYPE).text().equals("map");
            visit(place.child(schema.at("items"), limit(schema.at("maxItems")), keys));
        }
        if (!schema.at(Keywords.RULES).empty()) {
            rules(schema.at(Keywords.RULES), place);
        }
    }

    private static long limit(Field most) {
        return most.set() ? Math.max(0, most.number()) : Long.MAX_VALUE;
    }

    private static long product(long a, long b) {
        return Math.multiplyHigh(a, b) != 0 || a * b < 0 ? Long.MAX_VALUE : a * b;
    }

    private void rules(Field rules, Place place) {
        DeclaredType type = SchemaTypes.of(place.schema().value(), place.resource()).orElse(null);
        if (type == null) {
            rules.errors()
                    .add(new FieldError(FieldError.Type.INTERNAL, rules.path(), null, NO_TYPE));
            return;
        }
        Map<String, DeclaredType> variables = Map.of(SELF, type, OLD_SELF, type);
        for (Field rule : rules.items()) {
            boolean optional = rule.at("optionalOldSelf").flag();
            Expressions language =
                    optional ? Expressions.over(variables, OLD_SELF) : Expressions.over(variables);
            rule(rule, language, type, place);
        }
    }

    private void rule(Field rule, Expressions language, DeclaredType type, Place place) {
        Field expression = rule.at("rule");
        boolean old = false;
        try {
            Checked checked = language.check(expression.text());
            if (!checked.typeName().equals("bool")) {
                expression.invalid(shown(rule.value()), "cel expression must evaluate to a bool");
                return;
            }
            old = checked.uses(OLD_SELF);
            long times =
                    place.times() == Long.MAX_VALUE
                            ? DeclaredType.MAX_REQUEST_BYTES / (type.minSize() + 1)
                            : place.times();
            cost(expression, "estimated rule cost", product(checked.maxCost(type), times));
        } catch (ExpressionException e) {
            expression.invalid(shown(rule.value()), e.getMessage());
            return;
        }
        message(rule, language, type);
        if (old && !place.lost().isEmpty()) {
            expression.invalidText(
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                            + place.lost());
        } else if (!old && rule.at("optionalOldSelf").set()) {
            rule.at("optionalOldSelf").invalid("may not be set if oldSelf is not used in rule");
        }
    }

    private void message(Field rule, Expressions language, DeclaredType type) {
        Field expression = rule.at("messageExpression");
        if (expression.empty()) {
            return;
        }
        try {
            Checked checked = language.check(expression.text());
            if (checked.typeName().equals("string")) {
                cost(expression, "estimated messageExpression cost", checked.maxCost(type));
            } else {
                expression.invalid(
                        shown(rule.value()), "messageExpression must evaluate to a string");
            }
        } catch (ExpressionException e) {
            String why = e.getMessage().replaceFirst("^program ", "");
            expression.invalid(shown(rule.value()), "messageExpression " + why);
        }
    }

    private void cost(Field expression, String what, long cost) {
        if (cost > RULE_LIMIT) {
            expression.forbidden(exceeds(what, cost, RULE_LIMIT));
        }
        total = total + cost < 0 ? Long.MAX_VALUE : total + cost;
        if (cost >= WORTH_NAMING) {
            expensive.add(new Expensive(expression, cost));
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
