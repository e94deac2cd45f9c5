package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A condition on the pods that a quota counts. */
public record ScopeRequirement(JsonNode tree) {

    public String scopeName() {
        return Trees.text(tree, "scopeName");
    }

    /** In, NotIn, Exists or DoesNotExist. */
    public String operator() {
        return Trees.text(tree, "operator");
    }

    public List<String> values() {
        return Trees.texts(tree, "values");
    }
}
