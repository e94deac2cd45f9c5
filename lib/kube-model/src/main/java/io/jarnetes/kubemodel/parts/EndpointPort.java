package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** A port behind a Service. */
public record EndpointPort(JsonNode tree) {

    public String name() {
        return Trees.text(tree, "name");
    }

    public int port() {
        return Trees.integer(tree, 0, "port");
    }

    public String protocol() {
        return Trees.text(tree, "protocol");
    }

    /** The protocol above TCP or UDP, such as {@code http}; empty for none. */
    public String appProtocol() {
        return Trees.text(tree, "appProtocol");
    }
}
