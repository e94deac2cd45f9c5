package io.jarnetes.tests.kubernetes.histories;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What controllers and the scheduler have made of the objects, as a sorted line for each. It leaves
 * out times, UIDs, generated names, hashes, addresses, and the nodes that the scheduler chose.
 */
final class Summary {

    private static final Set<String> IGNORED_KINDS = Set.of("Event", "IPAddress");

    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** A hash or a random suffix, in the alphabet that both use. */
    private static final Pattern GENERATED = Pattern.compile("\\b[bcdfghj-np-tv-xz24-9]{5,}\\b");

    private static final List<String> IGNORED_STATUS =
            List.of(
                    "conditions",
                    "observedGeneration",
                    "startTime",
                    "completionTime",
                    "lastPhaseTransitionTime",
                    // Kubernetes 1.34 doesn't report it for all workloads.
                    "terminatingReplicas");

    private Summary() {}

    static List<String> of(Collection<KubeObject> objects) {
        return objects.stream()
                .filter(object -> !IGNORED_KINDS.contains(object.kind()))
                .map(object -> object.kind() + " " + object.name() + " " + parts(object))
                .map(line -> UID.matcher(line).replaceAll("*"))
                .map(line -> GENERATED.matcher(line).replaceAll("*"))
                .sorted()
                .toList();
    }

    private static Map<String, Object> parts(KubeObject object) {
        Map<String, Object> parts = new TreeMap<>();
        parts.put("labels", new TreeMap<>(object.labels()));
        parts.put("finalizers", object.finalizers().stream().sorted().toList());
        parts.put(
                "owners",
                object.owners().stream()
                        .map(one -> one.kind() + "/" + one.name())
                        .sorted()
                        .toList());
        parts.put("deleting", object.deleting());
        parts.put("conditions", conditions(object));
        switch (object.kind()) {
            case "Pod" -> pod(object, parts);
            case "Node" -> parts.put("taints", each(object.at("spec", "taints"), "key", "effect"));
            case "ControllerRevision" -> {
                parts.put("revision", object.at("revision"));
                parts.put("images", object.at("data").findValuesAsString("image"));
            }
            case "Endpoints" -> parts.put("subsets", subsets(object));
            case "EndpointSlice" -> {
                parts.put("ports", each(object.at("ports"), "port"));
                parts.put("endpoints", each(object.at("endpoints"), "conditions"));
            }
            default -> other(object, parts);
        }
        return parts;
    }

    private static void pod(KubeObject pod, Map<String, Object> parts) {
        boolean pinned =
                pod.present("spec", "nodeSelector", PodActions.HOST)
                        || pod.present("spec", "affinity", "nodeAffinity");
        String node = pod.text("spec", "nodeName");
        parts.put("node", pinned || node.isEmpty() ? node : "any");
        parts.put("images", pod.spec().findValuesAsString("image"));
        parts.put("tolerations", each(pod.at("spec", "tolerations"), "key", "effect"));
        parts.put("phase", pod.text("status", "phase"));
    }

    private static void other(KubeObject object, Map<String, Object> parts) {
        ObjectNode status = object.copyOfStatus();
        status.remove(IGNORED_STATUS);
        parts.put("status", status);
        parts.put("behind", object.generation() != object.observedGeneration());
        parts.put("annotations", new TreeMap<>(object.annotations()));
        parts.put("replicas", object.at("spec", "replicas"));
        parts.put("images", object.spec().findValuesAsString("image"));
        parts.put("volume", object.at("spec", "volumeName"));
        parts.put("claim", object.at("spec", "claimRef", "name"));
    }

    private static List<String> conditions(KubeObject object) {
        return each(object.at("status", "conditions"), "type", "status", "reason");
    }

    private static List<String> subsets(KubeObject endpoints) {
        List<String> subsets = new ArrayList<>();
        for (JsonNode subset : endpoints.at("subsets")) {
            subsets.add(
                    "%s: %d ready, %d not"
                            .formatted(
                                    each(subset.path("ports"), "port"),
                                    subset.path("addresses").size(),
                                    subset.path("notReadyAddresses").size()));
        }
        return subsets;
    }

    /** These fields of each item, in sorted order. */
    private static List<String> each(JsonNode items, String... fields) {
        return Trees.objects(items).stream()
                .map(item -> item.deepCopy().retain(fields).toString())
                .sorted()
                .toList();
    }
}
