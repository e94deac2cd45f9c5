package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.PodContainer.Role;
import io.jarnetes.kubemodel.simulated.RunTime;
import io.jarnetes.text.Digests;
import java.time.Instant;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A container's entry in its pod's next status. Identifiers are hashes of what they identify. */
final class ContainerReport {

    private final PodContainer container;
    private final Instant now;
    private final ObjectNode tree;

    ContainerReport(PodContainer container, Instant now) {
        this.container = container;
        this.now = now;
        if (container.status() instanceof ObjectNode known) {
            tree = known.deepCopy();
        } else {
            tree = Json.of("name", container.name(), "imageID", "", "restartCount", 0);
            tree.putObject("lastState");
            create();
        }
    }

    ObjectNode tree() {
        return tree;
    }

    boolean running() {
        return Trees.present(tree, "state", "running");
    }

    boolean terminated() {
        return Trees.present(tree, "state", "terminated");
    }

    boolean waiting() {
        return !running() && !terminated();
    }

    boolean hasRun() {
        return !waiting() || Trees.present(tree, "lastState", "terminated");
    }

    boolean started() {
        return Trees.flag(tree, "started");
    }

    boolean ready() {
        return Trees.flag(tree, "ready");
    }

    String id() {
        return Trees.text(tree, "containerID");
    }

    /** The end of its latest run; missing if it has never ended. */
    JsonNode end() {
        return Trees.at(tree, terminated() ? "state" : "lastState", "terminated");
    }

    int exitCode() {
        return Trees.integer(end(), 0, "exitCode");
    }

    /** Reports that it waits for its turn. */
    void create() {
        await(
                container.pod().initContainers().isEmpty()
                        ? "ContainerCreating"
                        : "PodInitializing",
                "");
    }

    void await(String reason, String message) {
        if (!hasRun()) {
            tree.put("image", container.spec().image());
        }
        ObjectNode why = Json.of("reason", reason);
        Trees.putUnlessEmpty(why, "message", message);
        state("waiting", why);
    }

    void run() {
        String image = container.spec().image();
        int restarts = Trees.integer(tree, 0, "restartCount") + (hasRun() ? 1 : 0);
        if (!hasRun()) {
            resources();
        }
        String run = container.pod().uid() + "/" + container.name() + "/" + restarts + "/" + now;
        tree.put("image", image)
                .put("imageID", Images.repository(image) + "@sha256:" + Digests.sha256Hex(image))
                .put("containerID", "simulated://" + Digests.sha256Hex(run))
                .put("restartCount", restarts);
        state("running", Json.of("startedAt", KubeObject.time(now)));
    }

    void probed(boolean started, boolean ready) {
        if (container.role() != Role.EPHEMERAL) {
            tree.put("started", started).put("ready", ready && container.role() != Role.INIT);
        }
    }

    /** Ends the present run. */
    void exit(int code) {
        String started = Trees.text(tree, "state", "running", "startedAt");
        ObjectNode end = Json.of("exitCode", code, "reason", code == 0 ? "Completed" : "Error");
        end.put("startedAt", started.isEmpty() ? KubeObject.time(now) : started);
        end.put("finishedAt", KubeObject.time(now)).put("containerID", id());
        state("terminated", end);
        tree.put("ready", container.role() == Role.INIT && code == 0);
    }

    /** Says why the run that has just ended did so. */
    void explainEnd(String reason, String message) {
        ((ObjectNode) end()).put("reason", reason).put("message", message);
    }

    /** Ends a container that waits, because its pod ends. */
    void abandon() {
        state(
                "terminated",
                hasRun()
                        ? end().deepCopy()
                        : Json.of(
                                "exitCode", RunTime.KILLED,
                                "reason", "ContainerStatusUnknown",
                                "message",
                                        "The container could not be located when the pod was terminated"));
    }

    private void state(String kind, JsonNode details) {
        if (terminated()) {
            tree.set("lastState", tree.get("state"));
        }
        tree.set("state", Json.of(kind, details));
        tree.put("ready", false);
        probed(false, false);
    }

    /** Reports that the container has all the resources in its spec. */
    void resources() {
        // Even if they are empty: the API server takes this field as support for resizing.
        tree.set("resources", PodResize.present(container.spec().resources()).deepCopy());
        JsonNode requests = container.spec().requests();
        if (requests.isEmpty()) {
            tree.remove("allocatedResources");
        } else {
            tree.set("allocatedResources", requests.deepCopy());
        }
    }
}
