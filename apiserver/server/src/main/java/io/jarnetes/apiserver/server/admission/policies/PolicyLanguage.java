package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.values.CostLimitException;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.LazyObject;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.admission.matching.RequestExpression;
import io.jarnetes.apiserver.server.admission.matching.RequestTypes;
import io.jarnetes.apiserver.server.admission.matching.RequestVariables;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What the expressions of one policy may use: the request's variables and, as {@code variables.x},
 * the policy's own. Each of those sees the ones before it, and is computed when it is needed.
 */
public final class PolicyLanguage {

    private static final String TYPE = "kubernetes.variables";

    private final Expressions expressions;
    private final Expressions messages;
    private final Map<String, RequestExpression> variables;
    private final List<RequestExpression> inOrder;

    private PolicyLanguage(
            Expressions expressions,
            Expressions messages,
            Map<String, RequestExpression> variables,
            List<RequestExpression> inOrder) {
        this.expressions = expressions;
        this.messages = messages;
        this.variables = variables;
        this.inOrder = inOrder;
    }

    /** Compiles the variables of a policy's spec. */
    public static PolicyLanguage of(JsonNode spec) {
        return of(spec, DeclaredType.DYN, DeclaredType.DYN);
    }

    /** Compiles the variables with known types for the object and the parameters. */
    static PolicyLanguage of(JsonNode spec, DeclaredType object, DeclaredType parameters) {
        Map<String, DeclaredType> given = new HashMap<>();
        given.put(RequestTypes.OBJECT, object);
        given.put(RequestTypes.OLD_OBJECT, object);
        if (Trees.find(spec, "paramKind") != null) {
            given.put(RequestTypes.PARAMS, parameters);
        }
        Map<String, RequestExpression> compiled = new LinkedHashMap<>();
        // The fields grow in the loop, so each variable sees only those before it.
        Map<String, DeclaredType.Field> fields = new HashMap<>();
        DeclaredType own = DeclaredType.object(TYPE, fields, 0);
        Expressions language = over(given, true, own);
        List<RequestExpression> inOrder = new ArrayList<>();
        long characters = 0;
        for (JsonNode variable : Trees.items(spec, "variables")) {
            String name = Trees.text(variable, "name");
            String text = Trees.text(variable, "expression");
            RequestExpression expression = RequestExpression.compile(language, text, List.of());
            compiled.put(name, expression);
            inOrder.add(expression);
            if (!text.isBlank()) {
                fields.put(name, new DeclaredType.Field(name, expression.type()));
                characters += expression.error().length();
            }
            if (characters > FieldErrors.MAX_CHARACTERS) {
                // The policy is refused, and further errors wouldn't be shown.
                break;
            }
        }
        DeclaredType known = compiled.isEmpty() ? null : own;
        return new PolicyLanguage(
                over(given, true, known),
                over(given, false, known),
                Map.copyOf(compiled),
                List.copyOf(inOrder));
    }

    private static Expressions over(
            Map<String, DeclaredType> given, boolean authorizer, @Nullable DeclaredType variables) {
        Map<String, DeclaredType> types = RequestTypes.of(false, authorizer);
        types.putAll(given);
        if (variables != null) {
            types.put(RequestTypes.VARIABLES, variables);
        }
        return Expressions.over(types);
    }

    public Expressions expressions() {
        return expressions;
    }

    /** For messages, which can't ask for permissions. */
    public Expressions messages() {
        return messages;
    }

    /** For mutations, which create objects and patches. */
    public Expressions patches() {
        return expressions.withPatches();
    }

    /** The variables' expressions in their order. The list ends early after very many errors. */
    public List<RequestExpression> variables() {
        return inOrder;
    }

    /** Adds the policy's variables to those of a request. */
    void define(RequestVariables request, Budget budget) {
        Map<String, Object> known = new HashMap<>();
        LazyObject own =
                name -> {
                    RequestExpression expression = variables.get(name);
                    if (expression == null) {
                        return Optional.empty();
                    }
                    Object value = known.get(name);
                    if (value == null) {
                        value = value(name, expression, request, budget);
                        known.put(name, value);
                    }
                    return Optional.of(value);
                };
        request.define(own);
    }

    private static Object value(
            String name, RequestExpression expression, RequestVariables request, Budget budget)
            throws EvaluationException {
        try {
            return expression.value(request, budget);
        } catch (ExpressionException e) {
            if (e.kind() == ExpressionException.Kind.BUDGET) {
                throw new CostLimitException(e.getMessage());
            }
            boolean compiled = e.kind() != ExpressionException.Kind.COMPILATION;
            throw new EvaluationException(
                    "composited variable "
                            + GoQuote.of(name)
                            + (compiled ? " fails to evaluate: " : " fails to compile: ")
                            + e.getMessage());
        }
    }
}
