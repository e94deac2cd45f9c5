package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** A metric that an autoscaler follows. */
public record Metric(JsonNode tree) {

    /** Resource, ContainerResource, Pods, Object or External. */
    public String type() {
        return Trees.text(tree, "type");
    }

    public String resourceName() {
        return Trees.text(tree, "resource", "name");
    }

    /** Whether the target is a percentage of the requests instead of an amount. */
    public boolean resourceShare() {
        return Trees.present(tree, "resource", "target", "averageUtilization");
    }

    public String containerResourceName() {
        return Trees.text(tree, "containerResource", "name");
    }

    public String containerName() {
        return Trees.text(tree, "containerResource", "container");
    }

    /** Whether the target is a percentage of the requests instead of an amount. */
    public boolean containerResourceShare() {
        return Trees.present(tree, "containerResource", "target", "averageUtilization");
    }

    public String podsName() {
        return Trees.text(tree, "pods", "metric", "name");
    }

    public String objectName() {
        return Trees.text(tree, "object", "metric", "name");
    }

    public String externalName() {
        return Trees.text(tree, "external", "metric", "name");
    }
}
