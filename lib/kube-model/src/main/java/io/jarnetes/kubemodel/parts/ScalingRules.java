package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** How fast an autoscaler may scale in one direction. */
public record ScalingRules(JsonNode tree) {

    public @Nullable Long stabilizationWindowSeconds() {
        return Trees.optional(tree, "stabilizationWindowSeconds");
    }

    /** Max, Min or Disabled. */
    public String selectPolicy() {
        return Trees.text(tree, "selectPolicy");
    }

    public List<ScalingPolicy> policies() {
        return Trees.all(tree.path("policies"), ScalingPolicy::new);
    }

    /** The fraction by which a metric may miss its target without effect. */
    public @Nullable Quantity tolerance() {
        return Trees.present(tree, "tolerance") ? Quantity.at(tree, "tolerance") : null;
    }
}
