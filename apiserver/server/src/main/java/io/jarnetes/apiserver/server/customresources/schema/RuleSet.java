package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.cel.Expression;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.types.SchemaTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The rules of one node of a schema. They are compiled when the first object needs them, so that a
 * server with many definitions starts quickly.
 */
final class RuleSet {

    static final String SELF = "self";
    static final String OLD_SELF = "oldSelf";

    /** A rule with its compiled expressions; {@code error} says why they are missing. */
    record Compiled(
            Rule rule,
            @Nullable Expression condition,
            @Nullable Expression message,
            boolean transition,
            String error) {}

    /** The compiled rules with the type of their values. */
    record Program(DeclaredType type, List<Compiled> rules) {}

    private final List<Rule> rules;
    private final JsonNode schema;
    private final boolean resource;
    private volatile @Nullable Program program;

    /**
     * @param schema of the values that the rules check
     * @param resource whether the values are whole objects
     */
    RuleSet(List<Rule> rules, JsonNode schema, boolean resource) {
        this.rules = rules;
        this.schema = schema;
        this.resource = resource;
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    /** Whether the node has rules but no CEL type. A CRD with such a node is refused. */
    boolean lacksType() {
        return !isEmpty() && SchemaTypes.of(schema, resource).isEmpty();
    }

    Program program() {
        Program known = program;
        if (known == null) {
            DeclaredType type = SchemaTypes.of(schema, resource).orElse(DeclaredType.DYN);
            Expressions usual = Expressions.over(Map.of(SELF, type, OLD_SELF, type)).stored();
            Expressions optional =
                    Expressions.over(Map.of(SELF, type, OLD_SELF, type), OLD_SELF).stored();
            List<Compiled> compiled = new ArrayList<>();
            for (Rule rule : rules) {
                if (!rule.text().isEmpty()) {
                    compiled.add(compile(rule, rule.optionalOld() ? optional : usual));
                }
            }
            known = new Program(type, List.copyOf(compiled));
            program = known;
        }
        return known;
    }

    private static Compiled compile(Rule rule, Expressions language) {
        try {
            boolean transition = language.check(rule.text()).uses(OLD_SELF);
            return new Compiled(
                    rule,
                    language.compile(rule.text()),
                    rule.messageExpression().isBlank()
                            ? null
                            : message(rule.messageExpression(), language),
                    transition,
                    "");
        } catch (ExpressionException e) {
            return new Compiled(rule, null, null, false, e.getMessage());
        }
    }

    private static @Nullable Expression message(String text, Expressions language) {
        try {
            return language.compile(text);
        } catch (ExpressionException e) {
            return null;
        }
    }
}
