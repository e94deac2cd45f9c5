package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** What a pod's status says about a container. */
public record ContainerStatus(JsonNode tree) {

    public String name() {
        return Trees.text(tree, "name");
    }

    public int restartCount() {
        return Trees.integer(tree, 0, "restartCount");
    }

    /** Its ID in the runtime; empty before it has started. */
    public String containerId() {
        return Trees.text(tree, "containerID");
    }

    /** The limits and requests that it runs with. */
    public JsonNode resources() {
        return tree.path("resources");
    }

    public boolean running() {
        return Trees.present(tree, "state", "running");
    }

    /** When it started, as the API writes it; empty unless it runs. */
    public String startedAt() {
        return Trees.text(tree, "state", "running", "startedAt");
    }

    /** How its last run ended; missing if this is the first. */
    public JsonNode lastState() {
        return tree.path("lastState");
    }

    /** The exit code; 0 while it still runs. */
    public int exitCode() {
        return Trees.integer(tree, 0, "state", "terminated", "exitCode");
    }

    public Optional<Instant> finishedAt() {
        return KubeObject.time(Trees.at(tree, "state", "terminated", "finishedAt"));
    }
}
