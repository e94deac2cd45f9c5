package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.schema.GroupResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Drops the fields of features that are off in Kubernetes 1.36, or that it has removed. An object
 * that already has such a field keeps it.
 */
final class DisabledFields {

    private static final String CONTAINERS = "containers|initContainers|ephemeralContainers";
    private static final String STATUSES =
            "containerStatuses|initContainerStatuses|ephemeralContainerStatuses";

    /**
     * By resource. In a path, {@code *} is each item of a list or map, and {@code |} means "or".
     */
    private static final Map<String, List<Step>> PATHS =
            Map.ofEntries(
                    withPod(
                            "pods",
                            "spec",
                            "status.nodeAllocatableResourceClaimStatuses",
                            "status." + STATUSES + ".*.volumeMounts.*.volumeStatus"),
                    withPod("podtemplates", "template.spec"),
                    withPod("replicationcontrollers", "spec.template.spec"),
                    withPod("deployments.apps", "spec.template.spec"),
                    withPod("replicasets.apps", "spec.template.spec"),
                    withPod("daemonsets.apps", "spec.template.spec"),
                    withPod(
                            "statefulsets.apps",
                            "spec.template.spec",
                            "spec.updateStrategy.rollingUpdate.maxUnavailable"),
                    withPod("jobs.batch", "spec.template.spec"),
                    withPod("cronjobs.batch", "spec.jobTemplate.spec.template.spec"),
                    of("nodes", "spec.configSource", "status.config"),
                    of("leases.coordination.k8s.io", "spec.strategy", "spec.preferredHolder"),
                    of("endpointslices.discovery.k8s.io", "endpoints.*.deprecatedTopology"),
                    of("csidrivers.storage.k8s.io", "spec.preventPodSchedulingIfMissing"),
                    of(
                            "resourceslices.resource.k8s.io",
                            "spec.devices.*.nodeAllocatableResourceMappings",
                            "spec.devices.*.attributes.*.bools|ints|strings|versions"));

    /** The first step of a path; without names it stands for each item. */
    private record Step(List<String> names, @Nullable Step next) {
        static Step parse(String path) {
            String[] parts = path.split("\\.", 2);
            return new Step(
                    parts[0].equals("*") ? List.of() : List.of(parts[0].split("\\|")),
                    parts.length == 1 ? null : parse(parts[1]));
        }

        /** Whether a field at this path exists; with {@code remove}, all of them are removed. */
        boolean find(JsonNode node, boolean remove) {
            boolean found = false;
            if (names.isEmpty() && next != null) {
                for (JsonNode item : node) {
                    found |= next.find(item, remove);
                }
            }
            for (String name : names) {
                JsonNode child = node.get(name);
                if (child == null || (next != null && !next.find(child, remove))) {
                    continue;
                }
                found = true;
                // An empty lifecycle would make an init container invalid.
                if (remove && (next == null || (name.equals("lifecycle") && child.isEmpty()))) {
                    ((ObjectNode) node).remove(name);
                }
            }
            return found;
        }
    }

    private DisabledFields() {}

    private static Map.Entry<String, List<Step>> of(String resource, String... paths) {
        List<Step> steps = new ArrayList<>();
        for (String path : paths) {
            steps.add(Step.parse(path));
        }
        return Map.entry(resource, List.copyOf(steps));
    }

    private static Map.Entry<String, List<Step>> withPod(
            String resource, String spec, String... others) {
        List<String> paths = new ArrayList<>(List.of(others));
        paths.add(spec + ".schedulingGroup");
        paths.add(spec + "." + CONTAINERS + ".*.lifecycle.stopSignal");
        paths.add(spec + ".volumes.*.projected.sources.*.clusterTrustBundle");
        paths.add(spec + ".volumes.*.projected.sources.*.podCertificate");
        return of(resource, paths.toArray(new String[0]));
    }

    /** Whether upstream compares the objects for a new generation before it drops the fields. */
    static boolean countAsChanges(GroupResource resource) {
        return List.of("endpointslices.discovery.k8s.io", "resourceslices.resource.k8s.io")
                .contains(resource.toString());
    }

    /**
     * @param old null for a new object
     */
    static void drop(GroupResource resource, ObjectNode object, @Nullable ObjectNode old) {
        for (Step path : PATHS.getOrDefault(resource.toString(), List.of())) {
            if (old == null || !path.find(old, false)) {
                path.find(object, true);
            }
        }
    }
}
