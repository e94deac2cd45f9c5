package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** A port of a Service. */
public record ServicePort(JsonNode tree) {

    /** Its name; empty if the Service has only one port. */
    public String name() {
        return Trees.text(tree, "name");
    }

    public int port() {
        return Trees.integer(tree, 0, "port");
    }

    /** The pod's port, by number or name; missing if it is the same as the Service's. */
    public JsonNode targetPort() {
        return tree.path("targetPort");
    }

    public String protocol() {
        return Trees.text(tree, "protocol");
    }

    public String appProtocol() {
        return Trees.text(tree, "appProtocol");
    }
}
