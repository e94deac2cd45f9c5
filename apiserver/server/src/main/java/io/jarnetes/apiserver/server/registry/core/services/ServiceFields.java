package io.jarnetes.apiserver.server.registry.core.services;

import static io.jarnetes.apiserver.server.registry.core.services.Services.clusterIp;
import static io.jarnetes.apiserver.server.registry.core.services.Services.type;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Fields of a Service that depend on its type and on what it had before. */
final class ServiceFields {

    private ServiceFields() {}

    static boolean needsClusterIp(JsonNode spec) {
        return !type(spec).equals("ExternalName");
    }

    static boolean needsNodePorts(JsonNode spec) {
        return switch (type(spec)) {
            case "NodePort" -> true;
            case "LoadBalancer" -> spec.path("allocateLoadBalancerNodePorts").asBoolean(true);
            default -> false;
        };
    }

    static boolean external(JsonNode spec) {
        String type = type(spec);
        return type.equals("NodePort") || type.equals("LoadBalancer");
    }

    static Set<Integer> nodePorts(JsonNode spec) {
        Set<Integer> ports = new HashSet<>();
        for (JsonNode each : spec.path("ports")) {
            if (each.path("nodePort").asInt(0) > 0) {
                ports.add(each.path("nodePort").asInt());
            }
        }
        if (spec.path("healthCheckNodePort").asInt(0) > 0) {
            ports.add(spec.path("healthCheckNodePort").asInt());
        }
        return ports;
    }

    /** The node ports that are allocated. An ExternalName may name some too, but never has them. */
    static Set<Integer> heldPorts(JsonNode spec) {
        return external(spec) ? nodePorts(spec) : Set.of();
    }

    /** Whether traffic from outside the cluster can reach the Service. */
    static boolean reachable(JsonNode spec) {
        return external(spec)
                || (type(spec).equals("ClusterIP") && !spec.path("externalIPs").isEmpty());
    }

    /** Whether load balancers check which nodes have endpoints. */
    static boolean healthChecked(JsonNode spec) {
        return type(spec).equals("LoadBalancer")
                && Trees.text(spec, "externalTrafficPolicy").equals("Local");
    }

    /** Removes fields that the new type doesn't use, unless the user has changed them. */
    static void dropForType(ObjectNode spec, JsonNode old) {
        if (needsClusterIp(old) && !needsClusterIp(spec)) {
            dropUnchanged(spec, old, "clusterIP");
            if (clusterIp(spec).isEmpty()) {
                dropUnchanged(spec, old, "clusterIPs");
            }
            dropUnchanged(spec, old, "ipFamilies", "ipFamilyPolicy", "internalTrafficPolicy");
        }
        if (external(old) && !external(spec) && nodePorts(old).containsAll(nodePorts(spec))) {
            Trees.objects(spec, "ports").forEach(port -> port.remove("nodePort"));
        }
        if (reachable(old) && !reachable(spec)) {
            dropUnchanged(spec, old, "externalTrafficPolicy");
        }
        if (type(old).equals("LoadBalancer") && !type(spec).equals("LoadBalancer")) {
            dropUnchanged(
                    spec,
                    old,
                    "allocateLoadBalancerNodePorts",
                    "loadBalancerClass",
                    "healthCheckNodePort");
        }
    }

    /** Upstream checks an ExternalName's internal traffic policy, but never shows it. */
    static void dropUnusedPolicy(ObjectNode spec) {
        if (type(spec).equals("ExternalName")
                && List.of("Cluster", "Local")
                        .contains(Trees.text(spec, "internalTrafficPolicy"))) {
            spec.remove("internalTrafficPolicy");
        }
    }

    private static void dropUnchanged(ObjectNode spec, JsonNode old, String... fields) {
        for (String field : fields) {
            if (same(spec, old, field)) {
                spec.remove(field);
            }
        }
    }

    static boolean same(JsonNode spec, JsonNode old, String field) {
        return Semantic.equalIn("core.v1.ServiceSpec", field, spec, old);
    }

    /** Keeps allocated values that a PUT leaves out. Ports are recognised by their names. */
    static void keepAllocated(ObjectNode spec, JsonNode old) {
        if (needsClusterIp(old) && needsClusterIp(spec)) {
            keep(spec, old, "clusterIP");
            keep(spec, old, "clusterIPs");
        }
        if (external(old) && external(spec)) {
            Set<Integer> asked = nodePorts(spec);
            Map<String, JsonNode> before = new HashMap<>();
            old.path("ports").forEach(port -> before.put(Trees.text(port, "name"), port));
            for (ObjectNode port : Trees.objects(spec, "ports")) {
                JsonNode same = before.get(Trees.text(port, "name"));
                if (same != null && !asked.contains(same.path("nodePort").asInt(0))) {
                    keep(port, same, "nodePort");
                }
            }
        }
        if (healthChecked(old) && healthChecked(spec)) {
            keep(spec, old, "healthCheckNodePort");
        }
    }

    private static void keep(ObjectNode now, JsonNode old, String field) {
        if (Trees.unset(now.get(field)) && old.has(field)) {
            now.set(field, old.get(field).deepCopy());
        }
    }

    /**
     * {@code clusterIP} and {@code clusterIPs[0]} must be equal; old clients set only the first.
     */
    static void normalizeClusterIps(ObjectNode spec, JsonNode old) {
        String one = clusterIp(spec);
        if (!one.isEmpty() && !one.equals(clusterIp(old)) && same(spec, old, "clusterIPs")) {
            spec.putArray("clusterIPs").add(one);
        }
    }
}
