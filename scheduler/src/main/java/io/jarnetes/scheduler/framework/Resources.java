package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.Quantity;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import tools.jackson.databind.JsonNode;

/**
 * Amounts of resources: cpu in thousandths of a core, everything else in its own unit, such as
 * bytes. A missing resource counts as 0. The usual resources are plain numbers, because placing one
 * pod reads them for hundreds of nodes. That halves the time for choosing a node.
 *
 * @param others huge pages and extended resources, by name
 */
public record Resources(
        long cpu, long memory, long ephemeralStorage, long pods, Map<String, Long> others) {

    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    public static final String EPHEMERAL_STORAGE = "ephemeral-storage";
    public static final String PODS = "pods";

    public static final Resources NONE = new Resources(0, 0, 0, 0, Map.of());

    public Resources {
        others = Map.copyOf(others);
    }

    /** Reads a ResourceList, such as a container's requests or a node's allocatable. */
    public static Resources of(JsonNode list) {
        Resources all = NONE;
        for (Map.Entry<String, JsonNode> entry : list.properties()) {
            all = all.with(entry.getKey(), amount(entry.getKey(), entry.getValue()));
        }
        return all;
    }

    private static long amount(String name, JsonNode quantity) {
        return name.equals(CPU)
                ? Quantity.at(quantity).milliValue()
                : Quantity.at(quantity).longValue();
    }

    public long get(String name) {
        return switch (name) {
            case CPU -> cpu;
            case MEMORY -> memory;
            case EPHEMERAL_STORAGE -> ephemeralStorage;
            case PODS -> pods;
            default -> others.getOrDefault(name, 0L);
        };
    }

    public Resources plus(Resources other) {
        return combine(other, Long::sum);
    }

    public Resources minus(Resources other) {
        return combine(other, (own, less) -> own - less);
    }

    /** The larger amount of each resource. */
    public Resources max(Resources other) {
        return combine(other, Math::max);
    }

    private Resources combine(Resources other, LongBinaryOperator how) {
        Map<String, Long> all = others;
        if (!other.others.isEmpty()) {
            all = new HashMap<>(others);
            for (String name : other.others.keySet()) {
                all.put(name, how.applyAsLong(get(name), other.get(name)));
            }
        }
        return new Resources(
                how.applyAsLong(cpu, other.cpu),
                how.applyAsLong(memory, other.memory),
                how.applyAsLong(ephemeralStorage, other.ephemeralStorage),
                how.applyAsLong(pods, other.pods),
                all);
    }

    /** The same amounts, except for one. */
    public Resources with(String name, long amount) {
        return switch (name) {
            case CPU -> new Resources(amount, memory, ephemeralStorage, pods, others);
            case MEMORY -> new Resources(cpu, amount, ephemeralStorage, pods, others);
            case EPHEMERAL_STORAGE -> new Resources(cpu, memory, amount, pods, others);
            case PODS -> new Resources(cpu, memory, ephemeralStorage, amount, others);
            default -> {
                Map<String, Long> all = new HashMap<>(others);
                all.put(name, amount);
                yield new Resources(cpu, memory, ephemeralStorage, pods, all);
            }
        };
    }

    /** Whether it has more of any resource than the other. */
    public boolean exceeds(Resources other) {
        return cpu > other.cpu
                || memory > other.memory
                || ephemeralStorage > other.ephemeralStorage
                || pods > other.pods
                || others.keySet().stream().anyMatch(name -> get(name) > other.get(name));
    }
}
