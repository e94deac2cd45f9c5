package io.jarnetes.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.stream.Stream;

/**
 * Decides whether the controller of a ready workload has made its last write to it. A rollout is
 * complete before that, and a test that edits the object in between gets a conflict.
 */
record LastWrites(KubernetesClient client, Controllers controllers) {

    /** May send requests, so it mustn't run on a watch's thread. */
    boolean areOver(Tree item) {
        return switch (item.groupKind()) {
            case "apps/Deployment" ->
                    !controllers.runs("deployment")
                            || (hasFinalProgress(item) && oldPodsAreGone(item));
            case "apps/ReplicaSet" ->
                    !controllers.runs("replicaset") || (isAvailable(item) && oldPodsAreGone(item));
            case "apps/StatefulSet" -> !controllers.runs("statefulset") || isAvailable(item);
            case "ReplicationController" ->
                    !controllers.runs("replicationcontroller") || isAvailable(item);
            case "apps/DaemonSet" -> !controllers.runs("daemonset") || hasLeftOtherNodes(item);
            default -> true;
        };
    }

    /** A sync that scales leaves this condition to the next one. */
    private static boolean hasFinalProgress(Tree deployment) {
        return deployment.text("spec", "paused").equals("true")
                || ReadyCheck.condition(deployment, "Progressing")
                        .text("reason")
                        .matches("|NewReplicaSetAvailable");
    }

    /** Pods become available only after {@code minReadySeconds}. */
    private static boolean isAvailable(Tree item) {
        return item.number("status", "availableReplicas") >= ReadyCheck.wanted(item);
    }

    private boolean oldPodsAreGone(Tree item) {
        long counted = item.number("status", "terminatingReplicas");
        return counted == 0 || counted <= pods(item).filter(this::isStuck).count();
    }

    /** A Pod also counts as misscheduled if it may stay, such as on a node with a new taint. */
    private boolean hasLeftOtherNodes(Tree set) {
        long others = set.number("status", "numberMisscheduled");
        return others == 0
                || others + set.number("status", "currentNumberScheduled")
                        <= pods(set).filter(pod -> ReadyCheck.isAlive(pod) || isStuck(pod)).count();
    }

    /**
     * Whether a deleted Pod waits for a node that doesn't run. A finalizer holds nothing up,
     * because the node ends the Pod all the same, and then it no longer counts.
     */
    private boolean isStuck(Tree pod) {
        return !ReadyCheck.isAlive(pod)
                && !pod.text("status", "phase").matches("Succeeded|Failed")
                && pod.has("spec", "nodeName")
                && !ReadyCheck.holds(
                        Tree.get(client, "/api/v1/nodes/" + pod.text("spec", "nodeName")), "Ready");
    }

    private Stream<Tree> pods(Tree workload) {
        return Tree.get(client, "/api/v1/namespaces/" + workload.namespace() + "/pods")
                .items()
                .stream()
                .filter(pod -> belongsTo(pod, workload));
    }

    private static boolean belongsTo(Tree pod, Tree workload) {
        String replicaSet =
                workload.text("metadata", "name")
                        + "-"
                        + pod.text("metadata", "labels", "pod-template-hash");
        return pod.list("metadata", "ownerReferences").stream()
                .anyMatch(owner ->
                        owner.text("uid").equals(workload.text("metadata", "uid"))
                                || owner.text("name").equals(replicaSet));
    }
}
