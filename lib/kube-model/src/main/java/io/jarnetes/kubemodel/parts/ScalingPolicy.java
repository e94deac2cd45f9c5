package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** The largest change that an autoscaler may make within a period. */
public record ScalingPolicy(JsonNode tree) {

    /** Pods or Percent: the unit of {@link #value}. */
    public String type() {
        return Trees.text(tree, "type");
    }

    public int value() {
        return Trees.integer(tree, 0, "value");
    }

    public int periodSeconds() {
        return Trees.integer(tree, 0, "periodSeconds");
    }
}
