package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A container of a pod's spec. */
public record Container(JsonNode tree) {

    public String name() {
        return Trees.text(tree, "name");
    }

    public String image() {
        return Trees.text(tree, "image");
    }

    /** Always, IfNotPresent or Never. */
    public String imagePullPolicy() {
        return Trees.text(tree, "imagePullPolicy");
    }

    /** Whether it is an init container that keeps running beside the others. */
    public boolean sidecar() {
        return Trees.text(tree, "restartPolicy").equals("Always");
    }

    public List<ContainerPort> ports() {
        return Trees.all(tree.path("ports"), ContainerPort::new);
    }

    /** The names of its environment variables. */
    public List<String> variables() {
        return Trees.all(tree.path("env"), variable -> Trees.text(variable, "name"));
    }

    /** Its limits and requests. */
    public JsonNode resources() {
        return tree.path("resources");
    }

    /** Its requests, by resource. */
    public JsonNode requests() {
        return Trees.at(tree, "resources", "requests");
    }

    /** Which changes of resources restart the container. */
    public List<ResizePolicy> resizePolicies() {
        return Trees.all(tree.path("resizePolicy"), ResizePolicy::new);
    }

    /** The command, followed by its arguments. */
    public List<String> commandLine() {
        return Stream.of("command", "args")
                .flatMap(field -> Trees.texts(tree, field).stream())
                .toList();
    }
}
