package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.ScopeRequirement;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A ResourceQuota. */
public final class ResourceQuota extends KubeObject {

    public ResourceQuota(KubeObject object) {
        super(object);
    }

    /** The limits by name. */
    public JsonNode hard() {
        return at("spec", "hard");
    }

    /** Which pods count. */
    public List<String> scopes() {
        return Trees.texts(tree(), "spec", "scopes");
    }

    /** Further conditions on the pods that count. */
    public List<ScopeRequirement> scopeExpressions() {
        return Trees.all(at("spec", "scopeSelector", "matchExpressions"), ScopeRequirement::new);
    }
}
