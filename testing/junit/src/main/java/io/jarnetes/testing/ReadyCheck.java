package io.jarnetes.testing;

import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an object is ready with its newest specification. Workloads follow {@code kubectl
 * rollout status}, and a custom resource's rule depends on the status that its CRD allows.
 */
final class ReadyCheck {

    private static final String ANY_FIELDS = "x-kubernetes-preserve-unknown-fields";
    private static final String GOOD_PHASES =
            "(?i)|ready|running|active|available|bound|healthy|succeeded|completed?";

    private ReadyCheck() {}

    /**
     * @param definition the entry for the object's version in its CRD; missing for other kinds
     */
    static boolean isReady(Tree item, Tree definition) {
        if (!item.has() || item.has("metadata", "deletionTimestamp")) {
            return false;
        }
        if (definition.has()) {
            return customResource(item, definition);
        }
        Tree status = item.at("status");
        return switch (item.groupKind()) {
            case "apps/Deployment" ->
                    isObserved(item)
                            && hasAll(item, "replicas", "updatedReplicas", "availableReplicas");
            case "apps/StatefulSet" -> hasReplicas(item) && isUpdated(item);
            case "apps/ReplicaSet", "ReplicationController" -> hasReplicas(item);
            case "apps/DaemonSet" -> daemonSet(item);
            case "Pod", "Node" -> holds(item, "Ready") && !isBehind(status, generation(item));
            case "batch/Job" -> holds(item, "Complete");
            case "apiextensions.k8s.io/CustomResourceDefinition" -> holds(item, "Established");
            case "apiregistration.k8s.io/APIService" -> holds(item, "Available");
            case "autoscaling/HorizontalPodAutoscaler" ->
                    holds(item, "AbleToScale") || status.number("currentReplicas") > 0;
            case "policy/PodDisruptionBudget" -> isObserved(item);
            case "ResourceQuota" -> item.map("spec", "hard").equals(status.map("hard"));
            case "Namespace", "PersistentVolume", "PersistentVolumeClaim" ->
                    status.text("phase").matches("Active|Available|Bound");
            case "Endpoints" -> hasAddresses(item.list("subsets"));
            default ->
                    (isBuiltIn(item.group()) && !condition(item, "Ready").has())
                            || hasReadyCondition(item, generation(item));
        };
    }

    private static boolean isBuiltIn(String group) {
        return !group.contains(".") || group.endsWith(".k8s.io");
    }

    private static boolean hasAddresses(List<Tree> subsets) {
        return !subsets.isEmpty()
                && subsets.stream()
                        .noneMatch(each ->
                                each.list("addresses").isEmpty() || each.list("ports").isEmpty());
    }

    private static boolean customResource(Tree item, Tree definition) {
        // Without the subresource, writing the status makes a new generation.
        long generation = generation(item) - (definition.has("subresources", "status") ? 0 : 1);
        Tree root = definition.at("schema", "openAPIV3Schema");
        Tree schema = root.at("properties", "status");
        if (schema.has("properties", "conditions")
                || schema.has("additionalProperties")
                || (schema.has() ? schema : root).has(ANY_FIELDS)) {
            return hasReadyCondition(item, generation);
        }
        if (schema.map("properties").isEmpty()) {
            return true;
        }
        Tree status = item.at("status");
        return isWritten(status, schema)
                && !isBehind(status, generation)
                && (!schema.has("properties", "ready")
                        || !status.text("ready").matches("(?i)|false"))
                && status.text("phase").matches(GOOD_PHASES)
                && status.text("state").matches(GOOD_PHASES);
    }

    /** Whether a status has more than the CRD's defaults, which need no controller. */
    private static boolean isWritten(Tree status, Tree schema) {
        return status.map().keySet().stream()
                .map(String::valueOf)
                .anyMatch(key ->
                        !status.at(key).equals(schema.at("default", key))
                                && !status.at(key).equals(schema.at("properties", key, "default")));
    }

    private static boolean hasReadyCondition(Tree item, long generation) {
        return holds(item, "Ready")
                && !isBehind(item.at("status"), generation)
                && !isBehind(condition(item, "Ready"), generation);
    }

    /** A test without controllers may write these counts itself, and leave out the generation. */
    private static boolean hasReplicas(Tree item) {
        return !isBehind(item.at("status"), generation(item))
                && hasAll(item, "replicas", "readyReplicas");
    }

    private static boolean isUpdated(Tree set) {
        long partition = set.number("spec", "updateStrategy", "rollingUpdate", "partition");
        return updatesOnDelete(set)
                || !set.has("status", "updateRevision")
                || set.number("status", "updatedReplicas") >= wanted(set) - partition;
    }

    private static boolean daemonSet(Tree set) {
        long wanted = set.number("status", "desiredNumberScheduled");
        return isObserved(set)
                && set.number("status", "numberAvailable") >= wanted
                && (updatesOnDelete(set)
                        || set.number("status", "updatedNumberScheduled") >= wanted);
    }

    /** With this strategy, no rollout comes that one could wait for. */
    private static boolean updatesOnDelete(Tree set) {
        return set.text("spec", "updateStrategy", "type").equals("OnDelete");
    }

    private static boolean hasAll(Tree item, String... counts) {
        return Stream.of(counts).allMatch(count -> item.number("status", count) == wanted(item));
    }

    private static long wanted(Tree item) {
        return item.has("spec", "replicas") ? item.number("spec", "replicas") : 1;
    }

    static long generation(Tree item) {
        return item.number("metadata", "generation");
    }

    private static boolean isObserved(Tree item) {
        return item.number("status", "observedGeneration") >= Math.max(1, generation(item));
    }

    /** Whether a status or condition says that it is about an older generation. */
    static boolean isBehind(Tree part, long generation) {
        long observed = part.number("observedGeneration");
        return observed != 0 && observed < generation;
    }

    private static boolean holds(Tree item, String type) {
        return condition(item, type).text("status").equals("True");
    }

    /** Some controllers append conditions instead of replacing them, so the last one counts. */
    static Tree condition(Tree item, String type) {
        return item.list("status", "conditions").stream()
                .filter(condition -> condition.text("type").equals(type))
                .reduce(new Tree(null), (earlier, later) -> later);
    }
}
