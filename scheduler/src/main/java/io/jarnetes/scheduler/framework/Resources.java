package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Amounts of resources: cpu in thousandths of a core, everything else in its own unit, such as
 * bytes. A missing resource counts as 0.
 */
public record Resources(Map<String, Long> amounts) {

    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    public static final String EPHEMERAL_STORAGE = "ephemeral-storage";
    public static final String PODS = "pods";

    public static final Resources NONE = new Resources(Map.of());

    public Resources {
        amounts = Map.copyOf(amounts);
    }

    /** Reads a ResourceList, such as a container's requests or a node's allocatable. */
    public static Resources of(JsonNode list) {
        if (list.isEmpty()) {
            return NONE;
        }
        Map<String, Long> amounts = new HashMap<>();
        list.properties()
                .forEach(entry ->
                        amounts.put(entry.getKey(), amount(entry.getKey(), entry.getValue())));
        return new Resources(amounts);
    }

    private static long amount(String name, JsonNode quantity) {
        return name.equals(CPU)
                ? Quantity.at(quantity).milliValue()
                : Quantity.at(quantity).longValue();
    }

    public long get(String name) {
        return amounts.getOrDefault(name, 0L);
    }

    public Resources plus(Resources other) {
        return combine(other, Long::sum);
    }

    public Resources minus(Resources other) {
        Map<String, Long> left = new HashMap<>(amounts);
        other.amounts.forEach((name, amount) -> left.merge(name, -amount, Long::sum));
        return new Resources(left);
    }

    /** The larger amount of each resource. */
    public Resources max(Resources other) {
        return combine(other, Math::max);
    }

    private Resources combine(
            Resources other, java.util.function.BiFunction<Long, Long, Long> how) {
        if (other.amounts.isEmpty()) {
            return this;
        }
        if (amounts.isEmpty()) {
            return other;
        }
        Map<String, Long> all = new HashMap<>(amounts);
        other.amounts.forEach((name, amount) -> all.merge(name, amount, how));
        return new Resources(all);
    }

    /** The same amounts, except for one. */
    public Resources with(String name, long amount) {
        Map<String, Long> all = new HashMap<>(amounts);
        all.put(name, amount);
        return new Resources(all);
    }

    /** Whether it has more of any resource than the other. */
    public boolean exceeds(Resources other) {
        return !equals(other)
                && amounts.entrySet().stream()
                        .anyMatch(each -> each.getValue() > other.get(each.getKey()));
    }

    /** These amounts, and those of the defaults that they don't mention. */
    Resources or(Resources defaults) {
        return combine(defaults, (own, _) -> own);
    }

    /**
     * The requests of a pod: the sum over its containers, or the most that an init container needs
     * together with the sidecars started before it, whichever is larger, plus the overhead.
     * Requests of the pod as a whole replace those of its containers. During a resize, the larger
     * of the old and the new size counts.
     *
     * @param defaults for containers that don't mention a resource
     */
    static Resources requested(Pod pod, Resources defaults) {
        Resources containers = NONE;
        for (Container container : pod.containers()) {
            containers = containers.plus(held(container, pod).or(defaults));
        }
        Resources sidecars = NONE;
        Resources init = NONE;
        for (Container container : pod.initContainers()) {
            if (container.sidecar()) {
                sidecars = sidecars.plus(held(container, pod).or(defaults));
            } else {
                init = init.max(of(container.requests()).or(defaults).plus(sidecars));
            }
        }
        Resources all = containers.plus(sidecars).max(init);
        for (String name : pod.requests().propertyNames()) {
            all = all.with(name, held(pod.spec(), pod.status(), pod).get(name));
        }
        return all.plus(of(pod.overhead()));
    }

    private static Resources held(Container container, Pod pod) {
        return held(container.tree(), PodResources.statusOf(container.tree(), pod.tree()), pod);
    }

    private static Resources held(JsonNode spec, JsonNode status, Pod pod) {
        Resources held = NONE;
        for (JsonNode list : PodResources.heldLists(spec, status, pod.tree(), "requests")) {
            held = held.max(of(list));
        }
        return held;
    }
}
