package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.program.Variables;
import io.jarnetes.apiserver.cel.values.Null;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.admission.matching.MatchConditions;
import io.jarnetes.apiserver.server.admission.matching.RequestExpression;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The compiled validations and audit annotations of a ValidatingAdmissionPolicy. */
final class Validations {

    private static final int MAX_MESSAGE_BYTES = 5 * 1024;

    private record Validation(
            RequestExpression condition,
            @Nullable RequestExpression messageExpression,
            String message,
            String reason) {}

    /**
     * What is wrong with a request.
     *
     * @param index of the validation
     * @param reason for the client's status; empty for Invalid
     */
    record Complaint(int index, String message, String reason) {}

    /**
     * The result of a policy for one request.
     *
     * @param annotations for the audit log
     * @param failures why annotations couldn't be made, which refuses the request
     */
    record Outcome(
            List<Complaint> complaints, Map<String, String> annotations, List<String> failures) {

        static final Outcome NOTHING = new Outcome(List.of(), Map.of(), List.of());

        static Outcome failed(String why) {
            return new Outcome(List.of(new Complaint(0, why, "")), Map.of(), List.of());
        }
    }

    private final List<Validation> validations = new ArrayList<>();
    private final Map<String, RequestExpression> annotations = new LinkedHashMap<>();
    private final MatchConditions conditions;
    private final boolean failsOpen;

    Validations(Policy policy) {
        PolicyLanguage language = policy.language();
        this.conditions = policy.conditions();
        this.failsOpen = policy.failsOpen();
        for (JsonNode each : Trees.items(policy.spec(), "validations")) {
            String message = Trees.text(each, "messageExpression");
            validations.add(
                    new Validation(
                            RequestExpression.compile(
                                    language.expressions(),
                                    Trees.text(each, "expression"),
                                    List.of("bool")),
                            message.isEmpty()
                                    ? null
                                    : RequestExpression.compile(
                                            language.messages(), message, List.of("string")),
                            Trees.text(each, "message").strip(),
                            Trees.text(each, "reason")));
        }
        for (JsonNode each : Trees.items(policy.spec(), "auditAnnotations")) {
            annotations.put(
                    Trees.text(each, "key"),
                    RequestExpression.compile(
                            language.expressions(),
                            Trees.text(each, "valueExpression"),
                            List.of("string", "null_type")));
        }
    }

    Outcome evaluate(Evaluation evaluation) {
        Budget forConditions = new Budget(Budget.MATCH_CONDITIONS);
        MatchConditions.Outcome match =
                conditions.evaluate(evaluation.variables(forConditions), forConditions);
        if (match.error() != null) {
            return Outcome.failed(match.error());
        }
        if (!match.matches()) {
            return Outcome.NOTHING;
        }
        Budget budget = new Budget(Budget.OBJECT);
        Variables variables = evaluation.variables(budget);
        List<Complaint> complaints = new ArrayList<>();
        long characters = 0;
        // Each error can show the same large value, so the rest is skipped beyond a limit.
        for (int i = 0; i < validations.size() && characters <= FieldErrors.MAX_CHARACTERS; i++) {
            Validation validation = validations.get(i);
            try {
                if (!Boolean.TRUE.equals(validation.condition().evaluate(variables, budget))) {
                    complaints.add(
                            new Complaint(
                                    i,
                                    message(validation, variables, budget),
                                    validation.reason()));
                }
            } catch (ExpressionException e) {
                if (e.kind() == ExpressionException.Kind.BUDGET) {
                    return failsOpen ? Outcome.NOTHING : Outcome.failed(e.getMessage());
                }
                if (!failsOpen) {
                    complaints.add(new Complaint(i, e.getMessage(), ""));
                    characters += e.getMessage().length();
                }
            }
        }
        return annotate(evaluation, complaints);
    }

    private static String message(Validation validation, Variables variables, Budget budget) {
        String made = "";
        RequestExpression expression = validation.messageExpression();
        if (expression != null) {
            try {
                made = expression.evaluate(variables, budget) instanceof String text ? text : "";
            } catch (ExpressionException e) {
                if (e.kind() == ExpressionException.Kind.BUDGET) {
                    return "failed messageExpression: " + e.getMessage();
                }
            }
        }
        made = made.strip();
        if (!made.isEmpty()
                && made.getBytes(StandardCharsets.UTF_8).length <= MAX_MESSAGE_BYTES
                && !made.contains("\n")) {
            return made;
        }
        return validation.message().isEmpty()
                ? "failed expression: " + validation.condition().text().strip()
                : validation.message();
    }

    private Outcome annotate(Evaluation evaluation, List<Complaint> complaints) {
        if (annotations.isEmpty()) {
            return new Outcome(complaints, Map.of(), List.of());
        }
        Budget budget = new Budget(Budget.OBJECT);
        Variables variables = evaluation.variables(budget);
        Map<String, String> values = new LinkedHashMap<>();
        List<String> failures = new ArrayList<>();
        annotations.forEach((key, expression) -> {
            try {
                Object value = expression.evaluate(variables, budget);
                if (value instanceof String text && !text.isBlank()) {
                    values.put(key, text.strip());
                } else if (!(value instanceof String) && value != Null.NULL) {
                    failures.add(
                            "valueExpression '"
                                    + expression.text()
                                    + "' resulted in unsupported return type: "
                                    + Types.name(value)
                                    + ". Return type must be either string or null.");
                }
            } catch (ExpressionException e) {
                if (!failsOpen) {
                    failures.add(e.getMessage());
                }
            }
        });
        return new Outcome(complaints, values, failures);
    }
}
