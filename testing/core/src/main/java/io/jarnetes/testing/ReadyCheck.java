package io.jarnetes.testing;

import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an object is ready with its newest specification. Workloads follow {@code kubectl
 * rollout status}, and custom resources have a {@link CustomReadyCheck}. Where a kind's controller
 * doesn't run, the test writes the status, and needs only the main fields.
 */
final class ReadyCheck {

    private static final String MIGRATION = "storagemigration.k8s.io/StorageVersionMigration";

    private ReadyCheck() {}

    static boolean isReady(Tree item, Controllers controllers) {
        if (!isAlive(item)) {
            return false;
        }
        Tree status = item.at("status");
        return switch (item.groupKind()) {
            case "apps/Deployment" ->
                    isObserved(item)
                            && hasAll(item, "replicas", "updatedReplicas", "availableReplicas");
            case "apps/StatefulSet" -> statefulSet(item, controllers.runs("statefulset"));
            case "apps/ReplicaSet" -> hasReplicas(item, controllers.runs("replicaset"));
            case "ReplicationController" ->
                    hasReplicas(item, controllers.runs("replicationcontroller"));
            case "apps/DaemonSet" ->
                    isObserved(item) && daemonSet(item, controllers.runs("daemonset"));
            case "Pod", "Node" -> holds(item, "Ready") && !isBehind(status, generation(item));
            case "batch/Job" -> holds(item, "Complete");
            case "apiextensions.k8s.io/CustomResourceDefinition" -> holds(item, "Established");
            case "apiregistration.k8s.io/APIService" -> holds(item, "Available");
            case "autoscaling/HorizontalPodAutoscaler" ->
                    !controllers.runs("horizontalpodautoscal")
                            || holds(item, "AbleToScale")
                            || status.number("currentReplicas") > 0;
            case "policy/PodDisruptionBudget" ->
                    !controllers.runs("disruption") || isObserved(item);
            case "ResourceQuota" ->
                    !controllers.runs("resourcequota")
                            || item.map("spec", "hard").equals(status.map("hard"));
            case "PersistentVolume" ->
                    !controllers.runs("persistentvolumebinder")
                            || status.text("phase").matches("Available|Bound|Released");
            case "Namespace", "PersistentVolumeClaim" ->
                    status.text("phase").matches("Active|Bound");
            case "Service" ->
                    !item.text("spec", "type").equals("LoadBalancer")
                            || !status.list("loadBalancer", "ingress").isEmpty();
            case "certificates.k8s.io/CertificateSigningRequest" -> status.has("certificate");
            case "certificates.k8s.io/PodCertificateRequest" -> holds(item, "Issued");
            case MIGRATION -> holds(item, "Succeeded") && !holds(item, "Running");
            case "Endpoints" -> hasAddresses(item.list("subsets"));
            default ->
                    (isBuiltIn(item.group()) && !condition(item, "Ready").has())
                            || hasReadyCondition(item, generation(item));
        };
    }

    /** Whether a Pod has ended or a Job or migration has failed, and no owner may replace it. */
    static boolean hasEndedForGood(Tree item) {
        boolean ended =
                switch (item.groupKind()) {
                    case "Pod" -> item.text("status", "phase").matches("Succeeded|Failed");
                    case "batch/Job", MIGRATION -> holds(item, "Failed");
                    default -> false;
                };
        return ended && isAlive(item) && item.list("metadata", "ownerReferences").isEmpty();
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

    static boolean isAlive(Tree item) {
        return item.has() && !item.has("metadata", "deletionTimestamp");
    }

    private static boolean hasReadyCondition(Tree item, long generation) {
        return holds(item, "Ready") && !isOutdated(item, generation);
    }

    /** Whether the status or its condition {@code Ready} is about an older generation. */
    static boolean isOutdated(Tree item, long generation) {
        return isBehind(item.at("status"), generation)
                || isBehind(condition(item, "Ready"), generation);
    }

    private static boolean hasReplicas(Tree item, boolean controlled) {
        return hasAll(item, "readyReplicas")
                && (controlled
                        ? isObserved(item) && hasAll(item, "replicas")
                        : !isBehind(item.at("status"), generation(item)));
    }

    private static boolean statefulSet(Tree set, boolean controlled) {
        return hasReplicas(set, controlled)
                && (controlled ? isUpdated(set) : hasAll(set, "replicas"));
    }

    private static boolean isUpdated(Tree set) {
        long partition = set.number("spec", "updateStrategy", "rollingUpdate", "partition");
        return updatesOnDelete(set)
                || set.number("status", "updatedReplicas") >= wanted(set) - partition;
    }

    private static boolean daemonSet(Tree set, boolean controlled) {
        long wanted = set.number("status", "desiredNumberScheduled");
        if (!controlled) {
            return set.number("status", "numberReady") == wanted;
        }
        return set.number("status", "numberAvailable") >= wanted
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

    static long wanted(Tree item) {
        return item.has("spec", "replicas") ? item.number("spec", "replicas") : 1;
    }

    static long generation(Tree item) {
        return item.number("metadata", "generation");
    }

    private static boolean isObserved(Tree item) {
        return item.number("status", "observedGeneration") >= Math.max(1, generation(item));
    }

    /**
     * Whether a status or condition says that it is about an older generation. Zero says nothing: a
     * Java operator sends it for a {@code long} that it never sets.
     */
    static boolean isBehind(Tree part, long generation) {
        long observed = part.number("observedGeneration");
        return observed != 0 && observed < generation;
    }

    static boolean holds(Tree item, String type) {
        return condition(item, type).text("status").equals("True");
    }

    /** Some controllers append conditions instead of replacing them, so the last one counts. */
    static Tree condition(Tree item, String type) {
        return item.list("status", "conditions").stream()
                .filter(condition -> condition.text("type").equals(type))
                .reduce(new Tree(null), (earlier, later) -> later);
    }
}
