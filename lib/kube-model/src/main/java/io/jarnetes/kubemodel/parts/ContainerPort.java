package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** A port that a container serves. */
public record ContainerPort(JsonNode tree) {

    public String name() {
        return Trees.text(tree, "name");
    }

    public int containerPort() {
        return Trees.integer(tree, 0, "containerPort");
    }

    public String protocol() {
        return Trees.text(tree, "protocol");
    }
}
