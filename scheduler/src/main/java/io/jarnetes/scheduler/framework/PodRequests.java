package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Adds up what a pod requests. */
final class PodRequests {
    private static final Map<String, Long> ASSUMED =
            Map.of(Resources.CPU, 100L, Resources.MEMORY, 200L * 1024 * 1024);

    private final Pod pod;

    /** The resources that the pod names anywhere. A request of 0 counts, and gets no default. */
    private final Set<String> named = new HashSet<>();

    private final Resources actual;

    PodRequests(Pod pod) {
        this.pod = pod;
        this.actual = sum(Map.of());
    }

    Resources actual() {
        return actual;
    }

    /**
     * See {@link PodInfo#assumed}. A pod with requests of its own gets defaults only for what it
     * doesn't request at all.
     */
    Resources assumed() {
        if (needNoDefaults(pod.containers()) && needNoDefaults(pod.initContainers())) {
            return actual;
        }
        Map<String, Long> defaults = new HashMap<>(ASSUMED);
        if (!pod.requests().isEmpty()) {
            defaults.keySet().removeAll(named);
        }
        return sum(defaults);
    }

    private static boolean needNoDefaults(List<Container> containers) {
        return containers.stream()
                .map(Container::requests)
                .allMatch(list -> list.has(Resources.CPU) && list.has(Resources.MEMORY));
    }

    /**
     * The sum over the containers, or the most that an init container needs together with the
     * sidecars started before it, whichever is larger, plus the overhead. Requests of the pod as a
     * whole replace those of its containers. During a resize, the larger of the old and the new
     * size counts.
     *
     * @param defaults for containers that don't name a resource
     */
    private Resources sum(Map<String, Long> defaults) {
        Resources containers = Resources.NONE;
        for (Container container : pod.containers()) {
            containers = containers.plus(largest(held(container), defaults));
        }
        Resources sidecars = Resources.NONE;
        Resources init = Resources.NONE;
        for (Container container : pod.initContainers()) {
            if (container.sidecar()) {
                sidecars = sidecars.plus(largest(held(container), defaults));
            } else {
                init = init.max(largest(List.of(container.requests()), defaults).plus(sidecars));
            }
        }
        Resources all = containers.plus(sidecars).max(init);
        for (String name : pod.requests().propertyNames()) {
            named.add(name);
            all = all.with(name, largest(held(pod.spec(), pod.status())).get(name));
        }
        return all.plus(largest(List.of(pod.overhead()), Map.of()));
    }

    private List<JsonNode> held(Container container) {
        return held(container.tree(), PodResources.statusOf(container.tree(), pod.tree()));
    }

    private List<JsonNode> held(JsonNode spec, JsonNode status) {
        return PodResources.heldLists(spec, status, pod.tree(), "requests");
    }

    private Resources largest(List<JsonNode> lists, Map<String, Long> defaults) {
        lists.forEach(list -> named.addAll(list.propertyNames()));
        Resources most = largest(lists);
        for (Map.Entry<String, Long> each : defaults.entrySet()) {
            if (lists.stream().noneMatch(list -> list.has(each.getKey()))) {
                most = most.with(each.getKey(), each.getValue());
            }
        }
        return most;
    }

    private static Resources largest(List<JsonNode> lists) {
        Resources most = Resources.NONE;
        for (JsonNode list : lists) {
            most = most.max(Resources.of(list));
        }
        return most;
    }
}
