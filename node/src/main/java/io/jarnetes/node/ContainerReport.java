package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import io.jarnetes.text.Digests;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds an entry of status.containerStatuses. Identifiers are hashes of what they identify. */
final class ContainerReport {

    private ContainerReport() {}

    /** The entry of a container, without a state yet. */
    static ObjectNode of(KubeObject pod, Container container, Instant now) {
        String name = container.name();
        String image = container.image();
        ObjectNode status =
                Json.of(
                        "name",
                        name,
                        "image",
                        image,
                        "imageID",
                        repository(image) + "@sha256:" + Digests.sha256Hex(image),
                        "containerID",
                        "simulated://" + Digests.sha256Hex(pod.uid() + "/" + name + "/" + now),
                        "restartCount",
                        0,
                        "lastState",
                        Trees.object());
        resources(status, container);
        return status;
    }

    /** Reports that the container has all the resources in its spec. */
    static void resources(ObjectNode status, Container container) {
        JsonNode resources = container.resources();
        if (resources.isEmpty()) {
            status.remove("resources");
        } else {
            status.set("resources", resources.deepCopy());
        }
        JsonNode requests = container.requests();
        if (requests.isEmpty()) {
            status.remove("allocatedResources");
        } else {
            status.set("allocatedResources", requests.deepCopy());
        }
    }

    /**
     * The image without its tag. The last colon separates the tag, unless it belongs to the
     * registry's port.
     */
    private static String repository(String image) {
        int colon = image.lastIndexOf(':');
        return colon > image.lastIndexOf('/') ? image.substring(0, colon) : image;
    }

    /**
     * @param before the container's previous status
     * @param lastExit the exit code of its last run, if it ended and is restarted
     */
    static void run(
            ObjectNode status, ContainerStatus before, @Nullable Integer lastExit, Instant now) {
        int restarts = before.restartCount();
        if (lastExit != null) {
            restarts++;
            status.set("lastState", Json.of("terminated", terminated(before, lastExit, now)));
        }
        status.put("restartCount", restarts);
        status.put("ready", true);
        status.put("started", true);
        status.set("state", Json.of("running", Json.of("startedAt", KubeObject.time(now))));
    }

    static void end(ObjectNode status, ContainerStatus before, int code, Instant now) {
        String id = before.containerId();
        Trees.putUnlessEmpty(status, "containerID", id);
        status.put("restartCount", before.restartCount());
        if (before.lastState() instanceof ObjectNode last) {
            status.set("lastState", last.deepCopy());
        }
        status.put("ready", false);
        status.put("started", false);
        ObjectNode terminated = terminated(before, code, now);
        terminated.put("containerID", new ContainerStatus(status).containerId());
        status.set("state", Json.of("terminated", terminated));
    }

    private static ObjectNode terminated(ContainerStatus before, int code, Instant now) {
        String started = before.startedAt();
        return Json.of(
                "exitCode",
                code,
                "reason",
                code == 0 ? "Completed" : "Error",
                "startedAt",
                started.isEmpty() ? KubeObject.time(now) : started,
                "finishedAt",
                KubeObject.time(now),
                "containerID",
                before.containerId());
    }
}
