package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.admission.matching.RequestVariables;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * One request and one object of parameters, which the expressions of a policy are evaluated with.
 *
 * @param namespace of the request's object; null for an object without one
 * @param params null without any
 */
record Evaluation(
        PolicyLanguage language,
        VersionedRequest request,
        Authorizer authorizer,
        @Nullable ObjectNode namespace,
        @Nullable ObjectNode params) {

    /**
     * The request's variables, with those of the policy, whose expressions are paid from a budget.
     */
    RequestVariables variables(Budget budget) {
        RequestVariables variables = new RequestVariables(request, authorizer, namespace, params);
        language.define(variables, budget);
        return variables;
    }

    /**
     * The namespace that expressions see for a request.
     *
     * @throws ApiException when it isn't there
     */
    static @Nullable ObjectNode namespace(RequestMatcher matcher, AdmissionAttributes request) {
        String name = request.namespace();
        // A Namespace isn't in a namespace, though requests for it name one.
        boolean none =
                name.isEmpty() || request.group().isEmpty() && request.kind().equals("Namespace");
        return none
                ? null
                : matcher.namespace(name)
                        .orElseThrow(() ->
                                ApiException.notFound(new GroupResource("", "namespaces"), name));
    }
}
