package io.jarnetes.kubemodel;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Requests and limits of containers and pods. A {@code kind} is {@code requests} or {@code limits}.
 */
public final class PodResources {

    /** How the names of huge pages begin; their size follows. */
    public static final String HUGE_PAGES = "hugepages-";

    private PodResources() {}

    /** The quantities of a map of texts, by name; malformed ones are left to validation. */
    public static Map<String, Quantity> quantities(@Nullable JsonNode tree, String... path) {
        Map<String, Quantity> quantities = new TreeMap<>();
        Trees.map(tree, path)
                .forEach((name, text) -> {
                    try {
                        quantities.put(name, Quantity.parse(text));
                    } catch (NumberFormatException e) {
                        // The object's own validation says what is wrong with it.
                    }
                });
        return quantities;
    }

    /** Whether the pod has requests or limits as a whole; {@code resources: {}} has none. */
    public static boolean hasOwn(JsonNode pod) {
        return !own(pod, "requests").isEmpty() || !own(pod, "limits").isEmpty();
    }

    /** Whether a name is that of an extended resource, such as {@code example.com/gpu}. */
    public static boolean extended(String resource) {
        return resource.contains("/") && !resource.contains("kubernetes.io/");
    }

    /** What the spec asks for, without the runtime's overhead. */
    public static Map<String, Quantity> withoutOverhead(JsonNode pod, String kind) {
        return total(pod, kind, container -> quantities(container, "resources", kind));
    }

    /** What the spec asks for, with the runtime's overhead. */
    public static Map<String, Quantity> wanted(JsonNode pod, String kind) {
        return plusOverhead(pod, kind, withoutOverhead(pod, kind));
    }

    /**
     * Like {@link #wanted}, but a container that is being made smaller counts with its old size
     * until its node reports the new one.
     */
    public static Map<String, Quantity> held(JsonNode pod, String kind) {
        return plusOverhead(pod, kind, total(pod, kind, container -> heldBy(container, pod, kind)));
    }

    private static Map<String, Quantity> heldBy(JsonNode container, JsonNode pod, String kind) {
        Map<String, Quantity> held = new TreeMap<>();
        heldLists(container, statusOf(container, pod), pod, kind)
                .forEach(list -> raise(held, quantities(list)));
        return held;
    }

    /** What a pod's status says about one of its containers; a missing node for nothing. */
    public static JsonNode statusOf(JsonNode container, JsonNode pod) {
        for (String list : List.of("containerStatuses", "initContainerStatuses")) {
            for (JsonNode status : Trees.at(pod, "status", list)) {
                if (Trees.text(status, "name").equals(Trees.text(container, "name"))) {
                    return status;
                }
            }
        }
        return MissingNode.getInstance();
    }

    /**
     * The ResourceLists whose largest amounts a container, or a pod as a whole, holds. They differ
     * only during a resize. One that the node can never grant doesn't count.
     */
    public static List<JsonNode> heldLists(
            JsonNode spec, JsonNode status, JsonNode pod, String kind) {
        JsonNode wanted = Trees.at(spec, "resources", kind);
        if (!status.hasNonNull("resources")) {
            return List.of(wanted);
        }
        JsonNode actual = Trees.at(status, "resources", kind);
        JsonNode allocated = kind.equals("requests") ? status.path("allocatedResources") : actual;
        if (wanted.equals(actual) && wanted.equals(allocated)) {
            return List.of(wanted);
        }
        return Condition.of(pod.path("status"), "PodResizePending").reason().equals("Infeasible")
                ? List.of(actual, allocated)
                : List.of(wanted, actual, allocated);
    }

    /** What the containers of a pod's spec ask for together, whatever the pod's own amounts are. */
    public static Map<String, Quantity> ofContainers(JsonNode spec, String kind) {
        return peak(spec, kind, container -> quantities(container, "resources", kind));
    }

    /** The pod's own amounts replace those of its containers. */
    private static Map<String, Quantity> total(
            JsonNode pod, String kind, Function<JsonNode, Map<String, Quantity>> lasting) {
        Map<String, Quantity> total = peak(pod.path("spec"), kind, lasting);
        total.putAll(own(pod, kind));
        return total;
    }

    /**
     * The most that is needed at one time. An init container runs beside the sidecars before it,
     * and the containers beside all sidecars.
     */
    private static Map<String, Quantity> peak(
            JsonNode spec, String kind, Function<JsonNode, Map<String, Quantity>> lasting) {
        Map<String, Quantity> sidecars = new TreeMap<>();
        Map<String, Quantity> peak = new TreeMap<>();
        for (JsonNode container : spec.path("initContainers")) {
            if (Trees.text(container, "restartPolicy").equals("Always")) {
                add(sidecars, lasting.apply(container));
            } else {
                Map<String, Quantity> step = quantities(container, "resources", kind);
                add(step, sidecars);
                raise(peak, step);
            }
        }
        Map<String, Quantity> total = new TreeMap<>();
        spec.path("containers").forEach(each -> add(total, lasting.apply(each)));
        add(total, sidecars);
        raise(total, peak);
        return total;
    }

    private static Map<String, Quantity> own(JsonNode pod, String kind) {
        return quantities(pod, "spec", "resources", kind);
    }

    /** The overhead raises a limit, but doesn't set one. */
    private static Map<String, Quantity> plusOverhead(
            JsonNode pod, String kind, Map<String, Quantity> total) {
        Map<String, Quantity> overhead = quantities(pod, "spec", "overhead");
        if (kind.equals("limits")) {
            overhead.keySet()
                    .removeIf(
                            name -> total.getOrDefault(name, Quantity.ZERO).value().signum() == 0);
        }
        add(total, overhead);
        return total;
    }

    /** Adds amounts to {@code sum}. */
    public static void add(Map<String, Quantity> sum, Map<String, Quantity> more) {
        more.forEach((name, amount) -> sum.merge(name, amount, Quantity::plus));
    }

    /** Keeps the larger of each pair of amounts in {@code most}. */
    public static void raise(Map<String, Quantity> most, Map<String, Quantity> other) {
        other.forEach(
                (name, amount) -> most.merge(name, amount, (a, b) -> a.compareTo(b) >= 0 ? a : b));
    }
}
