package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Images that can't be pulled, and the status of a pod that waits for one; pure. */
final class MissingImages {

    /** The tags that Kubernetes' own tests use for this. */
    private static final List<String> TAGS = List.of(":non-existent", ":nonexistent", ":404");

    private MissingImages() {}

    static boolean lacks(Container container) {
        return TAGS.stream().anyMatch(container.image()::endsWith);
    }

    /** Whether the pod hasn't started, and can't. */
    static boolean holdUp(Pod pod) {
        return !pod.running()
                && (pod.initContainers().stream().anyMatch(MissingImages::lacks)
                        || pod.containers().stream().anyMatch(MissingImages::lacks));
    }

    static String backOff(Container container) {
        return "Back-off pulling image \"" + container.image() + "\"";
    }

    /** Reports all containers as waiting. */
    static ArrayNode waiting(List<Container> containers, String otherReason) {
        ArrayNode statuses = Trees.array();
        for (Container container : containers) {
            ObjectNode why =
                    lacks(container)
                            ? Json.of("reason", "ImagePullBackOff", "message", backOff(container))
                            : Json.of("reason", otherReason);
            ObjectNode status =
                    statuses.addObject()
                            .put("name", container.name())
                            .put("image", container.image())
                            .put("imageID", "")
                            .put("ready", false)
                            .put("started", false)
                            .put("restartCount", 0);
            status.putObject("lastState");
            status.putObject("state").set("waiting", why);
        }
        return statuses;
    }
}
