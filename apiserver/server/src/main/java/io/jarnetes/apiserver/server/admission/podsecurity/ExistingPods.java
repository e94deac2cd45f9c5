package io.jarnetes.apiserver.server.admission.podsecurity;

import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the pods of a namespace that don't meet the standard that it is going to enforce. */
final class ExistingPods {

    private static final int MAX_PODS = 3000;
    private static final long MAX_NANOS = Duration.ofSeconds(1).toNanos();

    /** The pods to check, and the number of all. */
    private record Sample(List<ObjectNode> pods, int total) {}

    private ExistingPods() {}

    static List<String> warnings(String namespace, Iterator<ObjectNode> pods, Standard standard) {
        Sample sample = oneOfEachOwnerFirst(pods);
        long start = System.nanoTime();
        Map<String, List<String>> names = new TreeMap<>();
        int checked = 0;
        for (ObjectNode pod : sample.pods()) {
            if (System.nanoTime() - start > MAX_NANOS) {
                break;
            }
            checked++;
            List<Violation> violations = Standards.violations(standard, PodSecurity.view(pod));
            if (!violations.isEmpty()) {
                names.computeIfAbsent(Violation.reasons(violations), why -> new ArrayList<>())
                        .add(Trees.name(pod));
            }
        }
        List<String> warnings = new ArrayList<>();
        if (checked < sample.total()) {
            warnings.add(
                    "new PodSecurity enforce level only checked against the first %d of %d existing pods"
                            .formatted(checked, sample.total()));
        }
        if (!names.isEmpty()) {
            warnings.add(
                    "existing pods in namespace \"%s\" violate the new PodSecurity enforce level \"%s\""
                            .formatted(namespace, standard));
        }
        names.entrySet().stream()
                .map(each -> named(each.getValue()) + ": " + each.getKey())
                .sorted()
                .forEach(warnings::add);
        return warnings;
    }

    private static String named(List<String> pods) {
        String first = pods.stream().sorted().findFirst().orElse("");
        return switch (pods.size()) {
            case 1 -> first;
            case 2 -> first + " (and 1 other pod)";
            default -> first + " (and " + (pods.size() - 1) + " other pods)";
        };
    }

    /**
     * One pod of each controller first. Pods of one controller are alike, so this covers every
     * controller even if there are too many pods to check all.
     */
    private static Sample oneOfEachOwnerFirst(Iterator<ObjectNode> pods) {
        List<ObjectNode> first = new ArrayList<>();
        List<ObjectNode> others = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        int total = 0;
        for (; pods.hasNext(); total++) {
            ObjectNode pod = pods.next();
            String owner = controller(pod);
            (owner.isEmpty() || seen.add(owner) ? first : others).add(pod);
            if (total >= MAX_PODS) {
                (others.isEmpty() ? first : others).removeLast();
            }
        }
        first.addAll(others);
        return new Sample(first, total);
    }

    private static String controller(ObjectNode pod) {
        for (JsonNode each : Trees.items(pod, "metadata", "ownerReferences")) {
            if (Trees.flag(each, "controller")) {
                return Trees.text(each, "uid");
            }
        }
        return "";
    }
}
