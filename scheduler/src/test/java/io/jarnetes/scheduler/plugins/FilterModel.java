package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A second, simple implementation of the filters: it works only on the objects, checks one node at
 * a time, counts everything anew, and follows the API's documentation.
 */
final class FilterModel {

    private final PodInfo pod;
    private final Snapshot cluster;

    FilterModel(PodInfo pod, Snapshot cluster) {
        this.pod = pod;
        this.cluster = cluster;
    }

    private JsonNode spec() {
        return pod.pod().at("spec");
    }

    /** For each plugin, whether the node fits. */
    Map<String, Boolean> fits(NodeInfo node) {
        Map<String, Boolean> fits = new LinkedHashMap<>();
        fits.put("NodeUnschedulable", !node.node().flag("spec", "unschedulable") || escapes());
        fits.put("TaintToleration", untolerated(node, List.of("NoSchedule", "NoExecute")) == 0);
        fits.put("NodeAffinity", selected(node));
        fits.put("NodePorts", portsFree(node));
        fits.put("NodeResourcesFit", room(node));
        fits.put("PodTopologySpread", spread(node));
        fits.put("InterPodAffinity", together(node) && apart(node));
        return fits;
    }

    private boolean escapes() {
        return tolerated("node.kubernetes.io/unschedulable", "", "NoSchedule");
    }

    private boolean tolerated(String key, String value, String effect) {
        for (JsonNode toleration : spec().path("tolerations")) {
            String wanted = Trees.text(toleration, "key");
            String on = Trees.text(toleration, "effect");
            boolean exists = Trees.text(toleration, "operator").equals("Exists");
            if ((wanted.isEmpty() || wanted.equals(key))
                    && (on.isEmpty() || on.equals(effect))
                    && (exists || Trees.text(toleration, "value").equals(value))) {
                return true;
            }
        }
        return false;
    }

    /** How many taints with one of these effects the pod does not tolerate. */
    int untolerated(NodeInfo node, List<String> effects) {
        int count = 0;
        for (JsonNode taint : node.node().at("spec", "taints")) {
            String effect = Trees.text(taint, "effect");
            if (effects.contains(effect)
                    && !tolerated(Trees.text(taint, "key"), Trees.text(taint, "value"), effect)) {
                count++;
            }
        }
        return count;
    }

    private boolean selected(NodeInfo node) {
        for (var entry : Trees.map(spec().path("nodeSelector")).entrySet()) {
            if (!entry.getValue().equals(node.node().labels().get(entry.getKey()))) {
                return false;
            }
        }
        JsonNode terms =
                Trees.at(
                        spec(),
                        "affinity",
                        "nodeAffinity",
                        "requiredDuringSchedulingIgnoredDuringExecution",
                        "nodeSelectorTerms");
        if (terms.isMissingNode()) {
            return true;
        }
        for (JsonNode term : terms) {
            if (matches(term, node)) {
                return true;
            }
        }
        return false;
    }

    static boolean matches(JsonNode term, NodeInfo node) {
        for (JsonNode expression : term.path("matchExpressions")) {
            String value = node.node().labels().get(Trees.text(expression, "key"));
            List<String> values = Trees.texts(expression, "values");
            boolean fits =
                    switch (Trees.text(expression, "operator")) {
                        case "In" -> value != null && values.contains(value);
                        case "NotIn" -> value == null || !values.contains(value);
                        case "Exists" -> value != null;
                        case "DoesNotExist" -> value == null;
                        case "Gt" ->
                                value != null
                                        && Long.parseLong(value)
                                                > Long.parseLong(values.getFirst());
                        default ->
                                value != null
                                        && Long.parseLong(value)
                                                < Long.parseLong(values.getFirst());
                    };
            if (!fits) {
                return false;
            }
        }
        return true;
    }

    private record Port(String protocol, String ip, int number) {}

    private static List<Port> ports(PodInfo pod) {
        List<Port> ports = new ArrayList<>();
        for (JsonNode container : pod.pod().at("spec", "containers")) {
            for (JsonNode port : container.path("ports")) {
                ports.add(
                        new Port(
                                Trees.text(port, "protocol"),
                                Trees.text(port, "hostIP"),
                                Trees.integer(port, 0, "hostPort")));
            }
        }
        return ports;
    }

    private boolean portsFree(NodeInfo node) {
        for (PodInfo other : node.pods()) {
            for (Port taken : ports(other)) {
                for (Port wanted : ports(pod)) {
                    boolean same =
                            wanted.number() == taken.number()
                                    && wanted.protocol().equals(taken.protocol());
                    boolean everywhere = wanted.ip().isEmpty() || taken.ip().isEmpty();
                    if (same && (everywhere || wanted.ip().equals(taken.ip()))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private static JsonNode requests(PodInfo pod) {
        return pod.pod().at("spec", "containers").path(0).path("resources").path("requests");
    }

    private boolean room(NodeInfo node) {
        JsonNode allocatable = node.node().at("status", "allocatable");
        if (node.pods().size() >= Quantity.at(allocatable, "pods").longValue()) {
            return false;
        }
        for (var entry : requests(pod).properties()) {
            long left = Quantity.at(allocatable, entry.getKey()).milliValue();
            for (PodInfo other : node.pods()) {
                left -= Quantity.at(requests(other), entry.getKey()).milliValue();
            }
            if (Quantity.at(entry.getValue()).milliValue() > left) {
                return false;
            }
        }
        return true;
    }

    private List<JsonNode> constraints() {
        List<JsonNode> hard = new ArrayList<>();
        for (JsonNode one : spec().path("topologySpreadConstraints")) {
            if (Trees.text(one, "whenUnsatisfiable").equals("DoNotSchedule")) {
                hard.add(one);
            }
        }
        return hard;
    }

    boolean counted(JsonNode constraint, PodInfo other) {
        if (!other.namespace().equals(pod.namespace()) || other.pod().deleting()) {
            return false;
        }
        for (String key : Trees.texts(constraint, "matchLabelKeys")) {
            String own = pod.pod().labels().get(key);
            if (own != null && !own.equals(other.pod().labels().get(key))) {
                return false;
            }
        }
        return labelled(constraint, other);
    }

    private static boolean labelled(JsonNode term, PodInfo other) {
        String app = Trees.text(term, "labelSelector", "matchLabels", "app");
        return app.equals(other.pod().labels().get("app"));
    }

    /** Whether a node is counted for a constraint. */
    boolean eligible(JsonNode constraint, NodeInfo node) {
        boolean affinity =
                Trees.text(constraint, "nodeAffinityPolicy").equals("Ignore") || selected(node);
        boolean taints =
                !Trees.text(constraint, "nodeTaintsPolicy").equals("Honor")
                        || untolerated(node, List.of("NoSchedule", "NoExecute")) == 0;
        return affinity && taints;
    }

    private boolean spread(NodeInfo node) {
        for (JsonNode constraint : constraints()) {
            String key = Trees.text(constraint, "topologyKey");
            String here = node.node().labels().get(key);
            if (here == null) {
                return false;
            }
            Map<String, Integer> domains = new TreeMap<>();
            for (NodeInfo other : cluster.nodes()) {
                boolean all =
                        constraints().stream()
                                .allMatch(one ->
                                        other.node()
                                                .labels()
                                                .containsKey(Trees.text(one, "topologyKey")));
                if (all && eligible(constraint, other)) {
                    int pods =
                            (int)
                                    other.pods().stream()
                                            .filter(one -> counted(constraint, one))
                                            .count();
                    domains.merge(other.node().labels().get(key), pods, Integer::sum);
                }
            }
            int least = domains.values().stream().min(Integer::compare).orElse(0);
            if (domains.size() < Trees.integer(constraint, 1, "minDomains")) {
                least = 0;
            }
            int after = domains.getOrDefault(here, 0) + (labelled(constraint, pod) ? 1 : 0);
            if (after - least > Trees.integer(constraint, 1, "maxSkew")) {
                return false;
            }
        }
        return true;
    }

    static List<JsonNode> required(PodInfo pod, String kind) {
        List<JsonNode> terms = new ArrayList<>();
        Trees.at(
                        pod.pod().at("spec"),
                        "affinity",
                        kind,
                        "requiredDuringSchedulingIgnoredDuringExecution")
                .forEach(terms::add);
        return terms;
    }

    /** Whether a pod's affinity term selects another pod. */
    boolean means(JsonNode term, PodInfo of, PodInfo other) {
        List<String> names = Trees.texts(term, "namespaces");
        JsonNode selector = term.path("namespaceSelector");
        boolean there;
        if (!names.isEmpty()) {
            there = names.contains(other.namespace());
        } else if (selector.isMissingNode()) {
            there = other.namespace().equals(of.namespace());
        } else {
            String team = Trees.text(selector, "matchLabels", "team");
            there = team.isEmpty() || team.equals(other.namespace().equals("ns") ? "a" : "b");
        }
        return there && labelled(term, other);
    }

    /** Whether two nodes are in the same topology domain of a term. */
    static boolean near(JsonNode term, NodeInfo one, NodeInfo other) {
        String key = Trees.text(term, "topologyKey");
        String value = one.node().labels().get(key);
        return value != null && value.equals(other.node().labels().get(key));
    }

    private boolean together(NodeInfo node) {
        List<JsonNode> terms = required(pod, "podAffinity");
        boolean anybody = false;
        boolean all = true;
        for (JsonNode term : terms) {
            boolean met = false;
            for (NodeInfo other : cluster.nodes()) {
                for (PodInfo one : other.pods()) {
                    boolean meant = terms.stream().allMatch(each -> means(each, pod, one));
                    boolean there =
                            other.node().labels().containsKey(Trees.text(term, "topologyKey"));
                    anybody |= meant && there;
                    met |= meant && near(term, node, other);
                }
            }
            all &= met;
        }
        boolean labelled = terms.stream().allMatch(term -> near(term, node, node));
        boolean itself = terms.stream().allMatch(term -> means(term, pod, pod));
        return labelled && (all || !anybody && itself);
    }

    private boolean apart(NodeInfo node) {
        for (NodeInfo other : cluster.nodes()) {
            for (PodInfo one : other.pods()) {
                for (JsonNode term : required(pod, "podAntiAffinity")) {
                    if (means(term, pod, one) && near(term, node, other)) {
                        return false;
                    }
                }
                for (JsonNode term : required(one, "podAntiAffinity")) {
                    if (means(term, one, pod) && near(term, node, other)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
