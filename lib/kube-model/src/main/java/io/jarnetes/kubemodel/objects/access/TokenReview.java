package io.jarnetes.kubemodel.objects.access;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;

/** The answer to the question which user a token belongs to. */
public final class TokenReview extends KubeObject {

    public TokenReview(KubeObject object) {
        super(object);
    }

    /** Whether the token is valid. */
    public boolean authenticated() {
        return flag("status", "authenticated");
    }

    public String username() {
        return text("status", "user", "username");
    }

    public List<String> groups() {
        return Trees.texts(tree(), "status", "user", "groups");
    }
}
