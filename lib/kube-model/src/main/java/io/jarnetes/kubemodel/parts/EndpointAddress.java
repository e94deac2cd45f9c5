package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** An address behind a Service. */
public record EndpointAddress(JsonNode tree) {

    public String ip() {
        return Trees.text(tree, "ip");
    }
}
