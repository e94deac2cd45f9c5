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

    /** The port that it takes on the node; 0 for none. */
    public int hostPort() {
        return Trees.integer(tree, 0, "hostPort");
    }

    /** The address of the node on which it takes the port; empty for all. */
    public String hostIp() {
        return Trees.text(tree, "hostIP");
    }

    public String protocol() {
        return Trees.text(tree, "protocol");
    }
}
