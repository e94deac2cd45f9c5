package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Completes the requests and limits of a whole Pod. That happens after admission, so the amounts
 * include the containers and defaults that it has added.
 */
final class PodLevelResources {
    private PodLevelResources() {}

    /** Whether a Pod as a whole can have this resource. */
    static boolean supported(String name) {
        return RestartRules.RESIZABLE.contains(name) || name.startsWith(PodResources.HUGE_PAGES);
    }

    /** An update without the field keeps the stored one. */
    static void keep(ObjectNode spec, JsonNode old) {
        if (!spec.hasNonNull("resources") && old.hasNonNull("resources")) {
            spec.set("resources", old.get("resources").deepCopy());
        }
    }

    static void setDefaults(ObjectNode spec) {
        if (spec.at("/resources/limits").isEmpty() && spec.at("/resources/requests").isEmpty()) {
            return;
        }
        ObjectNode resources = Trees.child(spec, "resources");
        Map<String, Quantity> limits = PodResources.ofContainers(spec, "limits");
        limits.forEach((name, sum) -> {
            if (name.startsWith(PodResources.HUGE_PAGES) && !resources.path("requests").has(name)) {
                fill(resources, "limits", name, sum.text());
            }
        });
        PodResources.ofContainers(spec, "requests")
                .forEach((name, sum) -> {
                    if (ResourceRules.overcommits(name)) {
                        fill(resources, "requests", name, sum.text());
                    }
                });
        Trees.map(resources.path("limits"))
                .forEach((name, limit) -> fill(resources, "requests", name, limit));
        List<Field> containers = PodLists.containers(Field.of(spec, new FieldErrors()));
        limits.forEach((name, sum) -> {
            // One container without a limit leaves the Pod without one.
            if (resources.path("requests").has(name)
                    && containers.stream()
                            .allMatch(each -> each.at("resources").at("limits").key(name).set())) {
                Quantity request = Quantity.at(resources, "requests", name);
                fill(
                        resources,
                        "limits",
                        name,
                        (request.compareTo(sum) > 0 ? request : sum).text());
            }
        });
    }

    private static void fill(ObjectNode resources, String kind, String name, String amount) {
        if (supported(name) && !resources.path(kind).has(name)) {
            Trees.child(resources, kind).put(name, amount);
        }
    }
}
