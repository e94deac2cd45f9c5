package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Addresses that serve the same ports. */
public record EndpointSubset(JsonNode tree) {

    public List<JsonNode> addresses() {
        return Trees.items(tree, "addresses");
    }

    public List<JsonNode> notReadyAddresses() {
        return Trees.items(tree, "notReadyAddresses");
    }

    public JsonNode ports() {
        return tree.path("ports");
    }
}
