package io.jarnetes.apiserver.server.registry.generic;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Drops the fields of features that are off in Kubernetes 1.37, or that it has removed. An object
 * that already has such a field keeps it.
 */
public final class DisabledFields {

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

    private final List<String> paths;
    private final List<Step> steps;
    private final boolean countAsChanges;

    /**
     * @param paths dotted; {@code *} is each item of a list or map, and {@code |} means "or"
     * @param countAsChanges whether upstream compares the objects for a new generation before it
     *     drops the fields
     */
    public DisabledFields(List<String> paths, boolean countAsChanges) {
        this.paths = List.copyOf(paths);
        this.steps = paths.stream().map(Step::parse).toList();
        this.countAsChanges = countAsChanges;
    }

    /** The disabled fields of the PodSpec at this path. */
    public static List<String> inPodSpec(String spec) {
        String container = spec + ".containers|initContainers|ephemeralContainers.*.";
        String probe = container + "livenessProbe|readinessProbe|startupProbe.";
        String volume = spec + ".volumes.*.";
        String source = volume + "projected.sources.*.";
        return List.of(
                spec + ".schedulingGroup",
                spec + ".evictionResponders",
                volume + "emptyDir.mode",
                container + "lifecycle.stopSignal",
                container + "lifecycle.postStart|preStop.httpGet.protocol",
                container + "volumeMounts.*.bindMountOptions",
                probe + "httpGet.protocol",
                probe + "grpc.mode",
                volume + "secret|configMap|downwardAPI|projected.defaultUser",
                volume + "secret|configMap|downwardAPI.items.*.user",
                source + "secret|configMap|downwardAPI.items.*.user",
                source + "serviceAccountToken|clusterTrustBundle|podCertificate.user");
    }

    public List<String> paths() {
        return paths;
    }

    public boolean countAsChanges() {
        return countAsChanges;
    }

    /**
     * @param old null for a new object
     */
    void drop(ObjectNode object, @Nullable ObjectNode old) {
        for (Step path : steps) {
            if (old == null || !path.find(old, false)) {
                path.find(object, true);
            }
        }
    }
}
