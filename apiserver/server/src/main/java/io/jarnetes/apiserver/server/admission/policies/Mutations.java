package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.server.admission.matching.RequestExpression;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The compiled mutations of a mutating policy. */
final class Mutations {

    /** One change. */
    record Mutation(RequestExpression expression, boolean merges) {

        /**
         * The changed object.
         *
         * @param object isn't changed
         * @throws PolicyException when the expression fails or its result doesn't fit the object
         */
        ObjectNode apply(ObjectNode object, Evaluation evaluation, Patches patches)
                throws PolicyException {
            Budget budget = new Budget(Budget.OBJECT);
            Object result;
            try {
                result = expression.evaluate(evaluation.variables(budget), budget);
            } catch (ExpressionException e) {
                throw new PolicyException(String.valueOf(e.getMessage()));
            }
            return merges ? patches.apply(object, result) : patches.patch(object, result);
        }
    }

    private final List<Mutation> all = new ArrayList<>();

    Mutations(Policy policy) {
        for (JsonNode each : Trees.items(policy.spec(), "mutations")) {
            boolean merges = Trees.text(each, "patchType").equals("ApplyConfiguration");
            String field = merges ? "applyConfiguration" : "jsonPatch";
            all.add(
                    new Mutation(
                            RequestExpression.compile(
                                    policy.language().patches(),
                                    Trees.text(each.path(field), "expression"),
                                    List.of(merges ? "Object" : "list(JSONPatch)")),
                            merges));
        }
    }

    List<Mutation> all() {
        return all;
    }
}
