package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.Expression;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.ExpressionException.Kind;
import io.jarnetes.apiserver.cel.program.Variables;
import io.jarnetes.apiserver.cel.values.JsonValues;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.text.GoQuote;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Evaluates the rules of a schema for a value and everything in it, as long as the budget lasts.
 */
public final class RuleCheck {

    private static final Set<FieldError.Type> BLOCKING =
            Set.of(
                    FieldError.Type.NOT_SUPPORTED,
                    FieldError.Type.REQUIRED,
                    FieldError.Type.TOO_LONG,
                    FieldError.Type.TOO_MANY,
                    FieldError.Type.TYPE_INVALID);
    private static final int MAX_MESSAGE_BYTES = 5 * 1024;

    private final FieldErrors errors;
    private final Budget budget;

    /** Whether unchanged values only cause warnings. */
    private final boolean ratchets;

    private RuleCheck(FieldErrors errors, Budget budget, boolean ratchets) {
        this.errors = errors;
        this.budget = budget;
        this.ratchets = ratchets;
    }

    /**
     * Checks an object after all other validation. Rules may rely on types, so none is evaluated
     * when a field is missing or has the wrong type.
     */
    public static void validate(
            ObjectNode object,
            @Nullable ObjectNode old,
            StructuralSchema schema,
            FieldErrors errors) {
        if (!schema.hasRules()) {
            return;
        }
        if (errors.all().stream().anyMatch(error -> BLOCKING.contains(error.type()))) {
            errors.invalid(
                    SchemaErrors.NO_FIELD,
                    null,
                    "some validation rules were not checked because the object was invalid; correct"
                            + " the existing errors to complete validation");
            return;
        }
        new RuleCheck(errors, new Budget(Budget.OBJECT), true)
                .visit(new Correlation(object, old, schema), "");
    }

    /** Checks a default without other errors, as an update meets it and as a new object does. */
    static void validateDefault(
            JsonNode value,
            StructuralSchema schema,
            String path,
            Budget budget,
            FieldErrors errors) {
        RuleCheck check = new RuleCheck(errors, budget, false);
        if (schema.rules().validations().lacksType()) {
            check.broken(
                    path,
                    schema,
                    "rule compiler initialization error: failed to convert to declType for CEL"
                            + " validation rules");
            return;
        }
        check.visit(new Correlation(value, value, schema), path);
        if (errors.isEmpty()) {
            check.visit(new Correlation(value, null, schema), path);
        }
    }

    private void visit(@Nullable Correlation place, String path) {
        if (place == null
                || !place.schema().hasRules()
                || place.value().isNull()
                || budget.exceeded()) {
            return;
        }
        StructuralSchema schema = place.schema();
        if (!schema.rules().validations().isEmpty()) {
            evaluate(place, schema, path);
        }
        for (String name : place.value().propertyNames()) {
            visit(place.field(name), SchemaErrors.member(path, name, schema));
        }
        int index = 0;
        for (Correlation item : place.items()) {
            visit(item, path + "[" + index++ + "]");
        }
    }

    private void evaluate(Correlation place, StructuralSchema schema, String path) {
        RuleSet.Program program = schema.rules().validations().program();
        JsonNode old = place.old() instanceof NullNode ? null : place.old();
        Object self = JsonValues.of(place.value(), program.type());
        Object oldSelf = old == null ? null : JsonValues.of(old, program.type());
        for (RuleSet.Compiled rule : program.rules()) {
            if (budget.exceeded()) {
                return;
            }
            boolean optional = rule.rule().optionalOld();
            if (rule.transition() && old == null && !optional) {
                continue;
            }
            Variables variables =
                    name ->
                            name.equals(RuleSet.SELF)
                                    ? self
                                    : optional ? Optional.ofNullable(oldSelf) : oldSelf;
            check(rule, variables, place, schema, path);
        }
    }

    private void check(
            RuleSet.Compiled rule,
            Variables variables,
            Correlation place,
            StructuralSchema schema,
            String path) {
        Expression condition = rule.condition();
        if (condition == null) {
            broken(path, schema, "rule compile error: " + rule.error());
            return;
        }
        try {
            if (Boolean.TRUE.equals(condition.evaluate(variables, budget))) {
                return;
            }
        } catch (ExpressionException e) {
            broken(path, schema, failure(e, rule.rule()));
            if (e.kind() == Kind.CALL_LIMIT) {
                budget.spend(Long.MAX_VALUE);
            }
            return;
        }
        String at = SchemaErrors.child(path, rule.rule().fieldPath());
        String message = message(rule, variables, at, schema);
        if (message == null) {
            return;
        }
        FieldError error = error(rule.rule(), at, place.value(), message);
        if (ratchets && !rule.transition() && place.unchanged()) {
            errors.warn(error.toString());
        } else {
            errors.add(error);
        }
    }

    private static FieldError error(Rule rule, String at, JsonNode value, String message) {
        String path = at.isEmpty() ? SchemaErrors.NO_FIELD : at;
        String shown = value.isContainer() ? null : FieldError.invalid(path, value, "").value();
        return switch (rule.reason()) {
            case REQUIRED, FORBIDDEN -> new FieldError(rule.reason(), path, null, message);
            case DUPLICATE -> new FieldError(rule.reason(), path, shown, "");
            default -> new FieldError(rule.reason(), path, shown, message);
        };
    }

    private void broken(String path, StructuralSchema schema, String why) {
        errors.add(
                new FieldError(
                        FieldError.Type.INVALID,
                        path.isEmpty() ? SchemaErrors.NO_FIELD : path,
                        GoQuote.of(schema.type()),
                        why));
    }

    private static String failure(ExpressionException e, Rule rule) {
        String why = e.getMessage();
        return switch (e.kind()) {
            case BUDGET -> why;
            case CALL_LIMIT ->
                    "'"
                            + why
                            + "': no further validation rules will be run due to call cost exceeds"
                            + " limit for rule: "
                            + rule.shown();
            case NO_OVERLOAD ->
                    "'"
                            + why
                            + "': call arguments did not match a supported operator,"
                            + " function or macro signature for rule: "
                            + rule.shown();
            default -> why + " evaluating rule: " + rule.shown();
        };
    }

    /**
     * The result of the message expression, or the fixed message if it fails or is empty. Null if
     * the budget is exhausted, which is reported.
     */
    private @Nullable String message(
            RuleSet.Compiled rule, Variables variables, String path, StructuralSchema schema) {
        Expression expression = rule.message();
        if (expression == null) {
            return rule.rule().complaint();
        }
        try {
            Object text = expression.evaluate(variables, budget);
            String made = text instanceof String found ? found.strip() : "";
            boolean fits =
                    !made.isEmpty() && made.indexOf('\n') < 0 && made.length() <= MAX_MESSAGE_BYTES;
            return fits ? made : rule.rule().complaint();
        } catch (ExpressionException e) {
            if (e.kind() == Kind.EVALUATION || e.kind() == Kind.NO_OVERLOAD) {
                return rule.rule().complaint();
            }
            budget.spend(Long.MAX_VALUE);
            String quoted = GoQuote.of(rule.rule().messageExpression());
            broken(
                    path,
                    schema,
                    e.kind() == Kind.BUDGET
                            ? "messageExpression evaluation failed due to running out of cost"
                                    + " budget, no further validation rules will be run"
                            : "no further validation rules will be run due to call cost exceeds"
                                    + " limit for messageExpression: "
                                    + quoted);
            return null;
        }
    }
}
