package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.server.authentication.UserInfo;

/** A refusal lists the reasons of all authorizers without an opinion, so each gets a name. */
public record NamedAuthorizer(String name, Authorizer authorizer) implements Authorizer {

    @Override
    public Decision authorize(Attributes attributes) {
        Decision decision = authorizer.authorize(attributes);
        if (decision.verdict() != Decision.Verdict.NO_OPINION || decision.reason().isEmpty()) {
            return decision;
        }
        return Decision.noOpinion(name + ": " + decision.reason()).withError(decision.error());
    }

    @Override
    public Rules rulesFor(UserInfo user, String namespace) {
        return authorizer.rulesFor(user, namespace);
    }
}
