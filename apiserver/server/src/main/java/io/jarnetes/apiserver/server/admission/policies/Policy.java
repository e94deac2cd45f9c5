package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.matching.Criteria;
import io.jarnetes.apiserver.server.admission.matching.Match;
import io.jarnetes.apiserver.server.admission.matching.MatchConditions;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.kubemodel.Trees;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What policies of both kinds have in common. */
final class Policy {

    private final String name;
    private final JsonNode spec;
    private final Criteria criteria;
    private final MatchConditions conditions;
    private volatile @Nullable PolicyLanguage language;

    Policy(ObjectNode policy) {
        this.name = Trees.name(policy);
        this.spec = policy.path("spec");
        this.criteria = Criteria.ofPolicy(Trees.find(spec, "matchConstraints"));
        this.conditions = MatchConditions.read(spec, () -> language().expressions());
    }

    String name() {
        return name;
    }

    JsonNode spec() {
        return spec;
    }

    MatchConditions conditions() {
        return conditions;
    }

    @Nullable JsonNode paramKind() {
        return Trees.find(spec, "paramKind");
    }

    /** Whether errors let the request pass. */
    boolean failsOpen() {
        return Trees.text(spec, "failurePolicy").equals("Ignore");
    }

    /**
     * The language with the policy's variables, which are compiled when the first request needs
     * them.
     */
    PolicyLanguage language() {
        PolicyLanguage known = language;
        if (known == null) {
            known = PolicyLanguage.of(spec);
            language = known;
        }
        return known;
    }

    /**
     * How a request matches the policy; empty if it doesn't.
     *
     * @throws PolicyException when that can't be found out
     */
    Optional<Match> match(RequestMatcher matcher, AdmissionAttributes request)
            throws PolicyException {
        return match(matcher, request, criteria);
    }

    static Optional<Match> match(
            RequestMatcher matcher, AdmissionAttributes request, Criteria criteria)
            throws PolicyException {
        try {
            return matcher.match(request, criteria);
        } catch (ApiException e) {
            throw new PolicyException(String.valueOf(e.getMessage()));
        }
    }
}
