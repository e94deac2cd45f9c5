package io.jarnetes.node;

import io.jarnetes.kubemodel.HostPort;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.RequiredNodeAffinity;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Why a node can't run a pod, in a kubelet's words. */
record Rejection(String reason, String message) {

    /** The sysctls that a kubelet allows by default. */
    private static final Pattern SAFE_SYSCTLS =
            Pattern.compile(
                    "kernel\\.shm_rmid_forced|net\\.ipv4\\.(ping_group_range"
                            + "|ip_(local_port_range|local_reserved_ports|unprivileged_port_start)"
                            + "|tcp_(syncookies|fin_timeout|keepalive_(time|intvl|probes)|rmem|wmem))");

    /** What no Linux node accepts, and no scheduler checks. */
    static Optional<Rejection> ofSpec(Pod pod) {
        for (JsonNode sysctl : pod.at("spec", "securityContext", "sysctls")) {
            String name = Trees.text(sysctl, "name").replace('/', '.');
            if (!SAFE_SYSCTLS.matcher(name).matches()) {
                return Optional.of(
                        new Rejection(
                                "SysctlForbidden",
                                "forbidden sysctl: \"" + name + "\" not allowlisted"));
            }
        }
        if (!pod.labels().getOrDefault("kubernetes.io/os", "linux").equals("linux")) {
            return Optional.of(
                    new Rejection(
                            "PodOSSelectorNodeLabelDoesNotMatch",
                            "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label"));
        }
        return pod.text("spec", "os", "name").equals("windows")
                ? Optional.of(
                        new Rejection(
                                "PodOSNotSupported",
                                "Failed to admit pod as the OS field doesn't match node OS"))
                : Optional.empty();
    }

    /**
     * @param others the pods that the node has accepted and that haven't ended
     */
    static Optional<Rejection> of(Pod pod, List<Pod> others, Node node) {
        return ofResources(pod, others, node.allocatable())
                .or(() ->
                        unless(
                                RequiredNodeAffinity.of(pod.spec())
                                        .matches(node.name(), node.labels()),
                                "NodeAffinity",
                                "didn't match Pod's node affinity/selector"))
                .or(() ->
                        unless(
                                portsFree(pod, others),
                                "NodePorts",
                                "didn't have free ports for the requested pod ports"))
                .or(() ->
                        unless(
                                tolerates(pod, node),
                                "TaintToleration",
                                "had taints that the pod didn't tolerate"));
    }

    /** Resources that the node doesn't list aren't checked. */
    static Optional<Rejection> ofResources(Pod pod, List<Pod> others, JsonNode allocatable) {
        Map<String, Quantity> used = new HashMap<>(Map.of("pods", Quantity.of(others.size())));
        others.forEach(
                other -> PodResources.add(used, PodResources.wanted(other.tree(), "requests")));
        Map<String, Quantity> wanted = new LinkedHashMap<>(Map.of("pods", Quantity.of(1)));
        wanted.putAll(PodResources.wanted(pod.tree(), "requests"));
        for (Map.Entry<String, Quantity> each : wanted.entrySet()) {
            String name = each.getKey();
            Quantity taken = used.getOrDefault(name, Quantity.ZERO);
            Quantity room = Quantity.at(allocatable, name);
            if (allocatable.has(name)
                    && each.getValue().value().signum() > 0
                    && taken.plus(each.getValue()).compareTo(room) > 0) {
                String message =
                        "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                                .formatted(
                                        name,
                                        units(name, each.getValue()),
                                        units(name, taken),
                                        units(name, room));
                return Optional.of(new Rejection("OutOf" + name, message));
            }
        }
        return Optional.empty();
    }

    private static long units(String resource, Quantity amount) {
        return resource.equals("cpu") ? amount.milliValue() : amount.longValue();
    }

    private static boolean portsFree(Pod pod, List<Pod> others) {
        List<HostPort> wanted = HostPort.allOf(pod.spec());
        return others.stream()
                .flatMap(other -> HostPort.allOf(other.spec()).stream())
                .noneMatch(taken -> wanted.stream().anyMatch(taken::conflicts));
    }

    private static boolean tolerates(Pod pod, Node node) {
        return node.taints().stream()
                .filter(taint -> taint.effect().equals(Taint.NO_EXECUTE))
                .allMatch(taint -> Toleration.anyTolerates(pod.tolerations(), taint));
    }

    private static Optional<Rejection> unless(boolean fits, String check, String why) {
        return fits
                ? Optional.empty()
                : Optional.of(
                        new Rejection(check, "Predicate " + check + " failed: node(s) " + why));
    }

    /** A merge patch for the rejected pod's status. */
    ObjectNode status(Instant now) {
        return Json.of("phase", "Failed", "reason", reason)
                .put("message", "Pod was rejected: " + message)
                .put("startTime", KubeObject.time(now))
                .putNull("conditions");
    }
}
