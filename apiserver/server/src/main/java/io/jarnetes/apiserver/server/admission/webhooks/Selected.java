package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.matching.Match;
import io.jarnetes.apiserver.server.admission.matching.MatchConditions;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds out whether a webhook has to be called for a request. */
record Selected(RequestMatcher matcher, Authorizer authorizer) {

    /**
     * The request as the webhook sees it; empty if the webhook isn't called.
     *
     * @throws ApiException when its conditions can't be evaluated, and the failure policy is Fail
     */
    Optional<VersionedRequest> by(Webhook webhook, AdmissionAttributes attributes) {
        Match match = matcher.match(attributes, webhook.criteria()).orElse(null);
        if (match == null) {
            return Optional.empty();
        }
        VersionedRequest request = matcher.versioned(attributes, match);
        MatchConditions.Outcome outcome = webhook.conditions().evaluate(request, authorizer);
        @Nullable String error = outcome.error();
        if (error != null) {
            throw ApiException.forbidden(
                    new GroupResource(attributes.group(), attributes.resource()),
                    attributes.name(),
                    error);
        }
        return outcome.matches() ? Optional.of(request) : Optional.empty();
    }
}
