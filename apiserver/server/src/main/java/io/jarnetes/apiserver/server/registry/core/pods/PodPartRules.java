package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rules for changing a pod by {@code pods/ephemeralcontainers} and {@code pods/resize}. */
final class PodPartRules {

    private static final List<String> LISTS = List.of("containers", "initContainers");

    private static final String ONLY_RESIZABLE = "only cpu and memory resources are mutable";

    private PodPartRules() {}

    /** Ephemeral containers can only be added; a patch may have changed their order. */
    static void ephemeralContainers(Field pod, JsonNode old) {
        Field containers = pod.at("spec").at("ephemeralContainers");
        for (JsonNode before : old.path("spec").path("ephemeralContainers")) {
            String name = Trees.text(before, "name");
            String which = "existing ephemeral containers \"" + name + "\"";
            JsonNode now = PodLists.named(containers.value(), name);
            if (now.isMissingNode()) {
                containers.forbidden(which + " may not be removed\n");
            } else if (!Semantic.equal("core.v1.EphemeralContainer", before, now)) {
                String diff = InternalForm.diff("EphemeralContainer", before, now);
                containers.forbidden(which + " may not be changed\n" + diff);
            }
        }
    }

    /** Only requests and limits of cpu and memory can change, and none can be removed. */
    static void resize(Field pod, JsonNode old) {
        Field spec = pod.at("spec");
        JsonNode before = old.path("spec");
        String stored = Trees.text(old, "status", "qosClass");
        String qos = PodQos.of(spec.value());
        // A stored class may come from an earlier rule, so the specs' own classes count too.
        if (!qos.equals(stored) && !qos.equals(PodQos.of(before))) {
            spec.invalid(stored, "Pod QOS Class may not change as a result of resizing");
        }
        if (!supported(old.path("status"))) {
            spec.forbidden("Pod running on node without support for resize");
        }
        podLevel(spec, before.path("resources"));
        boolean same = true;
        for (String list : LISTS) {
            same &= sameContainers(list, spec.at(list), before.path(list));
        }
        if (same) {
            containers(spec, before);
        }
    }

    private static void podLevel(Field spec, JsonNode old) {
        Field resources = spec.at("resources");
        if (resources.set() && resources.empty() && !old.isObject()) {
            spec.forbidden(ONLY_RESIZABLE);
        }
        removed(resources, old, "pod-level resource ");
        if (!sameFixed(resources.value(), old)) {
            spec.forbidden("only cpu and memory resources are mutable at pod-level");
        }
    }

    private static void containers(Field spec, JsonNode old) {
        for (String list : LISTS.reversed()) {
            for (int i = 0; i < old.path(list).size(); i++) {
                Field resources = spec.at(list).item(i).at("resources");
                removed(resources, old.path(list).path(i).path("resources"), "resource ");
            }
        }
        for (int i = 0; i < old.path("containers").size(); i++) {
            if (!onlyResized(spec.at("containers").item(i), old.path("containers").path(i))) {
                spec.forbidden(ONLY_RESIZABLE);
            }
        }
        for (int i = 0; i < old.path("initContainers").size(); i++) {
            initContainer(spec.at("initContainers").item(i), old.path("initContainers").path(i));
        }
    }

    private static void initContainer(Field container, JsonNode old) {
        if (!onlyResized(container, old)) {
            container.forbidden(
                    "only cpu and memory resources for init or sidecar containers are mutable");
        }
        boolean restarts =
                old.path("resizePolicy")
                        .valueStream()
                        .anyMatch(each ->
                                Trees.text(each, "restartPolicy").equals("RestartContainer"));
        if (restarts
                && !Trees.text(old, "restartPolicy").equals("Always")
                && !Semantic.equal("core.v1.Container", container.value(), old)) {
            container.forbidden(
                    "non-sidecar init containers with a resize policy of RestartContainer cannot be resized");
        }
    }

    /**
     * Whether the node can resize the pod: then the status has the resources of a running
     * container.
     */
    private static boolean supported(JsonNode status) {
        for (JsonNode each : status.path("containerStatuses")) {
            if (each.path("state").hasNonNull("running")) {
                return each.hasNonNull("resources");
            }
        }
        return true;
    }

    private static boolean sameContainers(String kind, Field now, JsonNode before) {
        if (now.size() != before.size()) {
            now.forbidden(kind + " may not be added or removed on resize");
            return false;
        }
        boolean same = true;
        for (int i = 0; i < now.size(); i++) {
            Field name = now.item(i).at("name");
            if (!name.value().equals(before.path(i).path("name"))) {
                name.forbidden(kind + " may not be renamed or reordered on resize");
                same = false;
            }
        }
        return same;
    }

    private static void removed(Field resources, JsonNode old, String what) {
        for (String kind : List.of("requests", "limits")) {
            Field amounts = resources.at(kind);
            if (!amounts.value().propertyNames().containsAll(old.path(kind).propertyNames())) {
                amounts.forbidden(what + kind + " cannot be removed");
            }
        }
    }

    /** The subresource has already restored all other fields of the container. */
    private static boolean onlyResized(Field container, JsonNode old) {
        return Semantic.equalIn("core.v1.Container", "resizePolicy", container.value(), old)
                && sameFixed(container.at("resources").value(), old.path("resources"));
    }

    private static boolean sameFixed(JsonNode resources, JsonNode old) {
        return Semantic.equal("core.v1.ResourceRequirements", fixed(resources), fixed(old));
    }

    /** Requests and limits without those that can change. */
    private static ObjectNode fixed(JsonNode resources) {
        ObjectNode copy = resources instanceof ObjectNode own ? own.deepCopy() : Trees.object();
        for (JsonNode list : copy) {
            if (list instanceof ObjectNode amounts) {
                amounts.remove(RestartRules.RESIZABLE);
            }
        }
        return copy;
    }
}
