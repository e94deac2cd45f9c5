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

    public boolean running() {
        return Trees.present(tree, "state", "running");
    }

    /** The exit code; 0 while it still runs. */
    public int exitCode() {
        return Trees.integer(tree, 0, "state", "terminated", "exitCode");
    }

    public Optional<Instant> finishedAt() {
        return KubeObject.time(Trees.at(tree, "state", "terminated", "finishedAt"));
    }
}
