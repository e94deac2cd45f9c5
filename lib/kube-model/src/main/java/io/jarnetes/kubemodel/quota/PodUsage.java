package io.jarnetes.kubemodel.quota;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What pods use of a quota: themselves, and what they request. */
final class PodUsage extends QuotaUsage {

    /** Resources with limits under their plain names, under requests and under limits. */
    private static final Set<String> COMPUTE = Set.of("cpu", "memory", "ephemeral-storage");

    /**
     * If a quota limits one of these, each container has to say what it needs. Upstream regrets
     * that rule and won't extend the list.
     */
    private static final Set<String> REQUIRED =
            Set.of(
                    "cpu",
                    "memory",
                    "requests.cpu",
                    "requests.memory",
                    "limits.cpu",
                    "limits.memory");

    private static final String REQUESTS = "requests.";
    private static final String LIMITS = "limits.";

    PodUsage() {
        super("pods");
    }

    /** A resize changes what a pod requests, and a new deadline can change its scope. */
    @Override
    public boolean chargedAt(String subresource, ObjectNode object, @Nullable ObjectNode old) {
        boolean update = old != null;
        return switch (subresource) {
            case "" -> !update || terminating(object) != terminating(old);
            case "resize" -> update;
            default -> false;
        };
    }

    private static boolean terminating(@Nullable ObjectNode pod) {
        return Trees.number(pod, -1, "spec", "activeDeadlineSeconds") >= 0;
    }

    @Override
    boolean counts(String limit) {
        if (limit.equals("pods") || limit.equals("count/pods") || COMPUTE.contains(limit)) {
            return true;
        }
        if (limit.startsWith(LIMITS)) {
            return COMPUTE.contains(limit.substring(LIMITS.length()));
        }
        boolean requests = limit.startsWith(REQUESTS);
        String name = requests ? limit.substring(REQUESTS.length()) : limit;
        return name.startsWith(PodResources.HUGE_PAGES)
                || requests && (COMPUTE.contains(name) || extended(name));
    }

    private static boolean extended(String resource) {
        return PodResources.extended(resource) || resource.startsWith(DeviceUsage.AS_RESOURCE);
    }

    @Override
    public String missing(Set<String> counted, ObjectNode pod) {
        if (PodResources.hasOwn(pod)) {
            return "";
        }
        Map<String, Set<String>> missing = new TreeMap<>();
        List<JsonNode> containers = new ArrayList<>(Trees.items(pod, "spec", "containers"));
        containers.addAll(Trees.items(pod, "spec", "initContainers"));
        for (JsonNode container : containers) {
            Map<String, Quantity> own =
                    used(
                            PodResources.quantities(container, "resources", "requests"),
                            PodResources.quantities(container, "resources", "limits"));
            for (String name : counted) {
                if (REQUIRED.contains(name) && !own.containsKey(name)) {
                    missing.computeIfAbsent(name, each -> new TreeSet<>())
                            .add(Trees.text(container, "name"));
                }
            }
        }
        return missing.entrySet().stream()
                .map(each -> each.getKey() + " for: " + String.join(",", each.getValue()))
                .collect(Collectors.joining("; "));
    }

    @Override
    public Map<String, Quantity> of(ObjectNode pod) {
        String phase = Trees.text(pod, "status", "phase");
        if (phase.equals("Succeeded") || phase.equals("Failed")) {
            return new TreeMap<>(Map.of("count/pods", ONE));
        }
        Map<String, Quantity> used = super.of(pod);
        used.putAll(used(PodResources.held(pod, "requests"), PodResources.held(pod, "limits")));
        return used;
    }

    /** A pod that outlives its grace period, as on a lost node, must not block its successor. */
    @Override
    public Map<String, Quantity> at(Instant now, ObjectNode object) {
        KubeObject pod = KubeObject.of(object);
        Long grace = pod.deletionGracePeriodSeconds();
        boolean overdue =
                grace != null
                        && pod.deletionTimestamp()
                                .filter(end -> Duration.between(end, now).toSeconds() > grace)
                                .isPresent();
        return overdue ? Map.of("count/pods", ONE) : of(object);
    }

    /** Requests and limits by the names that quotas have for them. */
    private static Map<String, Quantity> used(
            Map<String, Quantity> requests, Map<String, Quantity> limits) {
        Map<String, Quantity> used = new TreeMap<>();
        requests.forEach((name, amount) -> {
            if (COMPUTE.contains(name) || name.startsWith(PodResources.HUGE_PAGES)) {
                used.put(name, amount);
            }
            if (COMPUTE.contains(name)
                    || name.startsWith(PodResources.HUGE_PAGES)
                    || extended(name)) {
                used.put(REQUESTS + name, amount);
            }
        });
        limits.forEach((name, amount) -> {
            if (COMPUTE.contains(name)) {
                used.put(LIMITS + name, amount);
            }
        });
        return used;
    }

    @Override
    public boolean inScope(QuotaScope scope, ObjectNode pod) {
        boolean bestEffort = Trees.text(pod, "status", "qosClass").equals("BestEffort");
        return switch (scope.name()) {
            case "Terminating" -> terminating(pod);
            case "NotTerminating" -> !terminating(pod);
            case "BestEffort" -> bestEffort;
            case "NotBestEffort" -> !bestEffort;
            case "PriorityClass" -> scope.selects(Trees.text(pod, "spec", "priorityClassName"));
            case "CrossNamespacePodAffinity" -> looksElsewhere(pod);
            default -> false;
        };
    }

    private static boolean looksElsewhere(ObjectNode pod) {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            JsonNode affinity = pod.path("spec").path("affinity").path(kind);
            List<JsonNode> terms =
                    new ArrayList<>(
                            Trees.items(
                                    affinity, "requiredDuringSchedulingIgnoredDuringExecution"));
            Trees.items(affinity, "preferredDuringSchedulingIgnoredDuringExecution")
                    .forEach(each -> terms.add(each.path("podAffinityTerm")));
            if (terms.stream()
                    .anyMatch(term ->
                            !term.path("namespaces").isEmpty()
                                    || term.hasNonNull("namespaceSelector"))) {
                return true;
            }
        }
        return false;
    }
}
