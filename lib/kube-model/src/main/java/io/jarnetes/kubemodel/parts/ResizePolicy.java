package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** Whether a change of one resource restarts a container. */
public record ResizePolicy(JsonNode tree) {

    public String resourceName() {
        return Trees.text(tree, "resourceName");
    }

    public boolean restarts() {
        return Trees.text(tree, "restartPolicy").equals("RestartContainer");
    }
}
