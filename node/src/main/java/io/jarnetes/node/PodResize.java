package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ResizePolicy;
import io.jarnetes.kubemodel.simulated.PodContainer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles in-place changes of a running pod's resources; pure. */
final class PodResize {

    private PodResize() {}

    /**
     * Whether the actual resources of the pod, or of one of its containers, differ from the spec.
     */
    static boolean isWanted(Pod pod) {
        return differs(pod.resources(), pod.status())
                || PodContainer.all(pod).stream()
                        .anyMatch(each ->
                                !Trees.present(each.status(), "state", "terminated")
                                        && differs(each.spec().resources(), each.status()));
    }

    private static boolean differs(JsonNode wanted, JsonNode status) {
        return status.hasNonNull("resources")
                && !Trees.same(present(wanted), status.path("resources"));
    }

    /** Reports that the pod has the resources that it asks for as a whole, if it asks for any. */
    static void grant(Pod pod, ObjectNode status) {
        if (!pod.resources().isEmpty()) {
            status.set("resources", pod.resources().deepCopy());
            PodResources.wanted(pod.tree(), "requests")
                    .forEach((name, amount) ->
                            Trees.child(status, "allocatedResources").put(name, amount.toString()));
        }
    }

    static JsonNode present(JsonNode resources) {
        return resources.isEmpty() ? Trees.object() : resources;
    }

    /**
     * Why a node can't grant the resources that a pod requests now, in a kubelet's words; null if
     * it can.
     *
     * @param others all other pods of the node
     * @param allocatable the resources that the node has for pods
     */
    static @Nullable String refusal(Pod pod, List<Pod> others, ObjectNode allocatable) {
        List<Pod> active = others.stream().filter(other -> !other.finished()).toList();
        return Rejection.ofResources(pod, active, allocatable.deepCopy().retain("cpu", "memory"))
                .map(Rejection::message)
                .orElse(null);
    }

    /** Whether a resource has changed whose resize policy demands a restart. */
    static boolean needsRestart(PodContainer container) {
        JsonNode before = container.status().path("resources");
        JsonNode wanted = container.spec().resources();
        for (ResizePolicy policy : container.spec().resizePolicies()) {
            String resource = policy.resourceName();
            boolean changed =
                    !Trees.at(before, "requests", resource)
                                    .equals(Trees.at(wanted, "requests", resource))
                            || !Trees.at(before, "limits", resource)
                                    .equals(Trees.at(wanted, "limits", resource));
            if (changed && policy.restarts()) {
                return true;
            }
        }
        return false;
    }

    /** The text of a kubelet's events about a resize, with the resources of all containers. */
    static String summary(Pod pod, String error) {
        ObjectNode summary = Trees.object();
        resources(summary, "initContainers", pod.initContainers());
        resources(summary, "containers", pod.containers());
        summary.put("generation", pod.generation());
        Trees.putUnlessEmpty(summary, "error", error);
        return summary.toString();
    }

    private static void resources(ObjectNode summary, String field, List<Container> containers) {
        for (Container container : containers) {
            summary.withArrayProperty(field)
                    .add(
                            Json.of(
                                    "name",
                                    container.name(),
                                    "resources",
                                    present(container.resources())));
        }
    }
}
