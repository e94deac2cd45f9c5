package io.jarnetes.kubemodel.objects.access;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** The answer to the question which user a token belongs to. */
public final class TokenReview extends KubeObject {

    public TokenReview(KubeObject object) {
        super(object);
    }

    /** Whether the token is valid. */
    public boolean authenticated() {
        return flag("status", "authenticated");
    }

    /** The token's user, with {@code username}, {@code uid}, {@code groups} and {@code extra}. */
    public JsonNode user() {
        return Trees.at(tree(), "status", "user");
    }
}
