package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.tree.Semantic;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rules for changing a pod by {@code pods/ephemeralcontainers} and {@code pods/resize}. */
public final class PodPartRules {

    private static final List<String> LISTS = List.of("containers", "initContainers");

    private static final String ONLY_RESIZABLE = "only cpu and memory resources are mutable";

    private PodPartRules() {}

    /** Ephemeral containers can only be added; a patch may have changed their order. */
    public static void ephemeralContainers(JsonNode spec, JsonNode old, FieldErrors errors) {
        String path = "spec.ephemeralContainers";
        for (JsonNode before : old.path("ephemeralContainers")) {
            String name = Trees.text(before, "name");
            JsonNode now = Checks.named(spec.path("ephemeralContainers"), name);
            if (now.isMissingNode()) {
                errors.forbidden(
                        path,
                        "existing ephemeral containers \"" + name + "\" may not be removed\n");
            } else if (!Semantic.equal("core.v1.EphemeralContainer", before, now)) {
                errors.forbidden(
                        path,
                        "existing ephemeral containers \""
                                + name
                                + "\" may not be changed\n"
                                + InternalForm.diff("EphemeralContainer", before, now));
            }
        }
    }

    /** Only requests and limits of cpu and memory can change, and none can be removed. */
    public static void resize(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        JsonNode spec = pod.path("spec");
        JsonNode before = old.path("spec");
        String qos = Trees.text(old, "status", "qosClass");
        // A stored class may come from an earlier rule, so the specs' own classes count too.
        if (!qos.equals(PodQos.of(spec)) && !PodQos.of(before).equals(PodQos.of(spec))) {
            errors.invalid("spec", qos, "Pod QOS Class may not change as a result of resizing");
        }
        if (!supported(old.path("status"))) {
            errors.forbidden("spec", "Pod running on node without support for resize");
        }
        Field field = new Field(spec, "spec", errors);
        podLevel(field, before.path("resources"));
        boolean same = true;
        for (String list : LISTS) {
            same &= sameContainers(spec.path(list), before.path(list), "spec." + list, errors);
        }
        if (same) {
            containers(field, before);
        }
    }

    private static void podLevel(Field spec, JsonNode old) {
        Field resources = spec.at("resources");
        if (!resources.set() && !old.isEmpty()) {
            resources.forbidden("pod-level resources cannot be removed");
            return;
        }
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
            int i = 0;
            for (Field container : spec.at(list).items()) {
                removed(
                        container.at("resources"),
                        old.path(list).path(i++).path("resources"),
                        "resource ");
            }
        }
        int i = 0;
        for (JsonNode container : spec.value().path("containers")) {
            if (!onlyResized(container, old.path("containers").path(i++))) {
                spec.forbidden(ONLY_RESIZABLE);
            }
        }
        int j = 0;
        for (Field container : spec.at("initContainers").items()) {
            initContainer(container, old.path("initContainers").path(j++));
        }
    }

    private static void initContainer(Field container, JsonNode old) {
        if (!onlyResized(container.value(), old)) {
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

    private static boolean sameContainers(
            JsonNode now, JsonNode before, String path, FieldErrors errors) {
        String kind = path.substring("spec.".length());
        if (now.size() != before.size()) {
            errors.forbidden(path, kind + " may not be added or removed on resize");
            return false;
        }
        boolean same = true;
        for (int i = 0; i < now.size(); i++) {
            if (!now.path(i).path("name").equals(before.path(i).path("name"))) {
                errors.forbidden(
                        path + "[" + i + "].name",
                        kind + " may not be renamed or reordered on resize");
                same = false;
            }
        }
        return same;
    }

    private static void removed(Field resources, JsonNode old, String what) {
        for (String kind : List.of("requests", "limits")) {
            if (!resources
                    .value()
                    .path(kind)
                    .propertyNames()
                    .containsAll(old.path(kind).propertyNames())) {
                resources.at(kind).forbidden(what + kind + " cannot be removed");
            }
        }
    }

    /**
     * The subresource has already restored all other fields of the container. Upstream loses the
     * new claims before it compares, so it can't resize a container that has some.
     */
    private static boolean onlyResized(JsonNode container, JsonNode old) {
        return Semantic.equalIn("core.v1.Container", "resizePolicy", container, old)
                && sameFixed(
                        fixed(container.path("resources")).without("claims"),
                        old.path("resources"));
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
