package io.jarnetes.apiserver.server.authorization.modes;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.Expression;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.values.JsonValues;
import io.jarnetes.apiserver.formats.errors.FieldError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The compiled {@code matchConditions} of a webhook. */
public final class MatchConditions {

    private static final int MAX = 64;

    private final List<Expression> expressions;

    private MatchConditions(List<Expression> expressions) {
        this.expressions = List.copyOf(expressions);
    }

    /** Compiles the conditions, and adds their errors to {@code errors}. */
    static MatchConditions compile(List<String> texts, String path, List<FieldError> errors) {
        List<Expression> compiled = new ArrayList<>();
        if (texts.size() > MAX) {
            errors.add(FieldError.tooMany(path + ".matchConditions", texts.size(), MAX));
            return new MatchConditions(compiled);
        }
        Set<String> seen = new HashSet<>();
        Expressions compiler =
                texts.isEmpty() ? null : Expressions.over(Map.of("request", request())).strict();
        for (int i = 0; i < texts.size(); i++) {
            String field = path + ".matchConditions[" + i + "].expression";
            String text = texts.get(i);
            if (text.isBlank()) {
                errors.add(FieldError.required(field, ""));
            } else if (!seen.add(text)) {
                errors.add(FieldError.duplicate(field, text));
            } else if (compiler != null) {
                try {
                    Expression expression = compiler.compile(text);
                    String type = expression.typeName();
                    if (!type.matches("bool|dyn|any")) {
                        errors.add(
                                FieldError.invalid(
                                        field, text, "must evaluate to bool but got " + type));
                    }
                    compiled.add(expression);
                } catch (ExpressionException e) {
                    errors.add(FieldError.invalid(field, text, e.getMessage()));
                }
            }
        }
        return new MatchConditions(compiled);
    }

    /** The spec of a SubjectAccessReview. */
    private static DeclaredType request() {
        DeclaredType text = DeclaredType.STRING;
        DeclaredType texts = DeclaredType.list(text);
        DeclaredType selector =
                DeclaredType.object(
                        "kubernetes.SelectorAttributes",
                        Map.of(
                                "rawSelector",
                                text,
                                "requirements",
                                DeclaredType.list(
                                        DeclaredType.object(
                                                "kubernetes.SelectorRequirement",
                                                Map.of(
                                                        "key",
                                                        text,
                                                        "operator",
                                                        text,
                                                        "values",
                                                        texts)))));
        return DeclaredType.object(
                "kubernetes.SubjectAccessReviewSpec",
                Map.of(
                        "resourceAttributes",
                        DeclaredType.object(
                                "kubernetes.ResourceAttributes",
                                Map.of(
                                        "namespace",
                                        text,
                                        "verb",
                                        text,
                                        "group",
                                        text,
                                        "version",
                                        text,
                                        "resource",
                                        text,
                                        "subresource",
                                        text,
                                        "name",
                                        text,
                                        "fieldSelector",
                                        selector,
                                        "labelSelector",
                                        selector)),
                        "nonResourceAttributes",
                        DeclaredType.object(
                                "kubernetes.NonResourceAttributes",
                                Map.of("path", text, "verb", text)),
                        "user",
                        text,
                        "groups",
                        texts,
                        "extra",
                        DeclaredType.map(texts, 0),
                        "uid",
                        text));
    }

    boolean isEmpty() {
        return expressions.isEmpty();
    }

    /**
     * Whether all conditions are true. A single false one decides, even if another one fails.
     *
     * @param request the spec of a SubjectAccessReview
     * @throws ExpressionException the first failure
     */
    boolean match(JsonNode request) throws ExpressionException {
        Object value = JsonValues.of(request);
        Budget budget = new Budget(Budget.MATCH_CONDITIONS);
        ExpressionException failure = null;
        for (Expression each : expressions) {
            try {
                if (Boolean.FALSE.equals(each.evaluate(name -> value, budget))) {
                    return false;
                }
            } catch (ExpressionException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }
}
