package io.jarnetes.apiserver.server.admission.matching;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.program.Variables;
import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The {@code matchConditions} of a webhook or policy: expressions that must all be true of a
 * request. They are compiled when the first request needs them.
 */
public final class MatchConditions {

    /**
     * The result of the conditions.
     *
     * @param matches whether the webhook or policy is for this request
     * @param error why they couldn't be evaluated, if the failure policy is Fail; then the request
     *     is refused
     */
    public record Outcome(boolean matches, @Nullable String error) {}

    private static final Outcome MATCHES = new Outcome(true, null);
    private static final Outcome PASSED_BY = new Outcome(false, null);

    /** Made with the first condition, because loading the language takes a moment. */
    private static final class Language {
        static final Expressions EXPRESSIONS = Expressions.over(RequestTypes.of(false, true));
    }

    private final List<String> texts;
    private final Supplier<Expressions> language;
    private final boolean ignoresErrors;
    private volatile @Nullable List<RequestExpression> compiled;

    private MatchConditions(
            List<String> texts, Supplier<Expressions> language, boolean ignoresErrors) {
        this.texts = texts;
        this.language = language;
        this.ignoresErrors = ignoresErrors;
    }

    /**
     * Reads the conditions of a webhook.
     *
     * @param webhook with {@code matchConditions} and {@code failurePolicy}
     */
    public static MatchConditions read(JsonNode webhook) {
        return read(webhook, () -> Language.EXPRESSIONS);
    }

    /**
     * Reads the conditions of a webhook or of a policy's spec.
     *
     * @param language with the variables that they may use; asked for when they are compiled
     */
    public static MatchConditions read(JsonNode owner, Supplier<Expressions> language) {
        return new MatchConditions(
                Trees.items(owner, "matchConditions").stream()
                        .map(each -> Trees.text(each, "expression"))
                        .toList(),
                language,
                Trees.text(owner, "failurePolicy").equals("Ignore"));
    }

    public boolean isEmpty() {
        return texts.isEmpty();
    }

    /** Evaluates the conditions of a webhook. */
    public Outcome evaluate(VersionedRequest request, Authorizer authorizer) {
        return texts.isEmpty()
                ? MATCHES
                : evaluate(
                        new RequestVariables(request, authorizer, null, null),
                        new Budget(Budget.MATCH_CONDITIONS));
    }

    /** A single false condition decides; errors count only if no condition is false. */
    public Outcome evaluate(Variables variables, Budget budget) {
        List<String> errors = new ArrayList<>();
        for (RequestExpression condition : compiled()) {
            try {
                if (Boolean.FALSE.equals(condition.evaluate(variables, budget))) {
                    return PASSED_BY;
                }
            } catch (ExpressionException e) {
                if (e.kind() == ExpressionException.Kind.BUDGET) {
                    return failed(e.getMessage());
                }
                errors.add(e.getMessage());
            }
        }
        if (errors.isEmpty()) {
            return MATCHES;
        }
        return failed(Aggregate.text(errors));
    }

    private Outcome failed(String why) {
        return ignoresErrors ? PASSED_BY : new Outcome(false, why);
    }

    private List<RequestExpression> compiled() {
        List<RequestExpression> known = compiled;
        if (known == null) {
            Expressions expressions = language.get();
            known =
                    texts.stream()
                            .map(text ->
                                    RequestExpression.compile(expressions, text, List.of("bool")))
                            .toList();
            compiled = known;
        }
        return known;
    }
}
