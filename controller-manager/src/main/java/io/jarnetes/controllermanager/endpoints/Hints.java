package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives the ready endpoints of a Service the hints by which kube-proxy keeps traffic on a node or
 * in a zone. The annotation {@code topology-mode} takes precedence over {@code
 * trafficDistribution}.
 */
final class Hints {

    private static final String MODE = "service.kubernetes.io/topology-mode";
    private static final String OLD_MODE = "service.kubernetes.io/topology-aware-hints";
    private static final Set<String> IN_ZONE = Set.of("PreferClose", "PreferSameZone");

    /** The endpoints of a zone may get a fifth more than an even share of the traffic. */
    private static final double OVERLOAD = 1.2;

    /** For an event about the Service. */
    record Notice(boolean enabled, String message) {}

    private final Service service;
    private final Supplier<List<Node>> nodes;
    private final List<Notice> notices = new ArrayList<>();

    Hints(Service service, Supplier<List<Node>> nodes) {
        this.service = service;
        this.nodes = nodes;
    }

    /** Whether each zone gets endpoints in proportion to its processors. */
    static boolean proportional(KubeObject service) {
        String mode = service.annotations().getOrDefault(OLD_MODE, service.annotation(MODE));
        return mode.equals("Auto") || mode.equals("auto");
    }

    List<Notice> notices() {
        return notices;
    }

    /**
     * @param endpoints all of one address family; they are changed
     */
    void add(String family, List<ObjectNode> endpoints, List<EndpointSlice> existing) {
        List<ObjectNode> ready =
                endpoints.stream().filter(each -> Trees.flag(each, "conditions", "ready")).toList();
        if (!proportional(service)) {
            ready.forEach(this::keepClose);
            return;
        }
        String refusal = distribute(ready);
        boolean before =
                existing.stream()
                        .filter(slice -> slice.addressType().equals(family))
                        .flatMap(slice -> slice.endpoints().stream())
                        .anyMatch(endpoint -> Trees.present(endpoint, "hints"));
        if (refusal != null || !before) {
            String text = refusal != null ? refusal : "Topology Aware Hints has been enabled";
            notices.add(new Notice(refusal == null, text + ", addressType: " + family));
        }
    }

    private void keepClose(ObjectNode endpoint) {
        boolean onNode = service.trafficDistribution().equals("PreferSameNode");
        if (onNode || IN_ZONE.contains(service.trafficDistribution())) {
            hint(endpoint, "forZones", zone(endpoint));
        }
        if (onNode) {
            hint(endpoint, "forNodes", Trees.text(endpoint, "nodeName"));
        }
    }

    /** Returns upstream's reason if there can be no hints. */
    private @Nullable String distribute(List<ObjectNode> ready) {
        Map<String, Double> shares = shares(nodes.get());
        if (shares.size() < 2) {
            return "Insufficient Node information: allocatable CPU or zone not specified on one or"
                    + " more nodes";
        }
        String counts = " (%s endpoints, %s zones)".formatted(ready.size(), shares.size());
        if (ready.size() < shares.size()) {
            return "Insufficient number of endpoints" + counts;
        }
        Map<String, Double> surplus = new TreeMap<>();
        int needed = 0;
        for (Map.Entry<String, Double> zone : shares.entrySet()) {
            double desired = zone.getValue() * ready.size();
            int least = (int) Math.ceil(desired * (1 / OVERLOAD));
            surplus.put(zone.getKey(), -Math.max(desired, least));
            needed += least;
        }
        if (needed > ready.size()) {
            return "Unable to allocate minimum required endpoints to each zone without exceeding"
                    + " overload threshold"
                    + counts;
        }
        if (ready.stream().anyMatch(endpoint -> zone(endpoint).isEmpty())) {
            return "One or more endpoints do not have a zone specified";
        }
        for (ObjectNode endpoint : ready) {
            hint(endpoint, "forZones", zone(endpoint));
            surplus.computeIfPresent(zone(endpoint), (zone, count) -> count + 1);
        }
        lend(new ArrayList<>(ready), surplus);
        return null;
    }

    /**
     * Lends endpoints of the zone with most to spare to the one that lacks most, while it helps.
     */
    private static void lend(List<ObjectNode> atHome, Map<String, Double> surplus) {
        while (true) {
            var giver = Collections.max(surplus.entrySet(), Map.Entry.comparingByValue());
            var taker = Collections.min(surplus.entrySet(), Map.Entry.comparingByValue());
            double spare = giver.getValue();
            double lack = -taker.getValue();
            if (Math.min(spare, lack) < 0.5 || Math.max(spare, lack) < 1) {
                return;
            }
            ObjectNode lent =
                    atHome.stream()
                            .filter(each -> zone(each).equals(giver.getKey()))
                            .findFirst()
                            .orElseThrow();
            atHome.remove(lent);
            hint(lent, "forZones", taker.getKey());
            giver.setValue(spare - 1);
            taker.setValue(1 - lack);
        }
    }

    /** Each zone's share of the processors; empty if a node's zone or size is unknown. */
    private static Map<String, Double> shares(List<Node> nodes) {
        Map<String, Double> shares = new TreeMap<>();
        for (Node node : nodes.stream().filter(Hints::counts).toList()) {
            if (node.zone().isEmpty() || milliCpu(node) == 0) {
                return Map.of();
            }
            shares.merge(node.zone(), (double) milliCpu(node), Double::sum);
        }
        double all = shares.values().stream().reduce(0.0, Double::sum);
        shares.replaceAll((zone, cpu) -> cpu / all);
        return shares;
    }

    /** Whether a node's change can affect an endpoint's zone or its hints. */
    static boolean concern(Node before, Node after) {
        return !before.zone().equals(after.zone())
                || counts(before) != counts(after)
                || milliCpu(before) != milliCpu(after);
    }

    private static boolean counts(Node node) {
        return node.ready()
                && !node.labels().containsKey("node-role.kubernetes.io/control-plane")
                && !node.labels().containsKey("node-role.kubernetes.io/master");
    }

    private static long milliCpu(Node node) {
        return Quantity.at(node.allocatable(), "cpu").milliValue();
    }

    private static String zone(JsonNode endpoint) {
        return Trees.text(endpoint, "zone");
    }

    private static void hint(ObjectNode endpoint, String field, String name) {
        if (!name.isEmpty()) {
            endpoint.withObjectProperty("hints").putArray(field).addObject().put("name", name);
        }
    }
}
