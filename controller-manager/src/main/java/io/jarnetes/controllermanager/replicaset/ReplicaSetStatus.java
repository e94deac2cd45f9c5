package io.jarnetes.controllermanager.replicaset;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Computes a ReplicaSet's status from its pods. */
final class ReplicaSetStatus {

    private static final String REPLICA_FAILURE = "ReplicaFailure";

    private ReplicaSetStatus() {}

    /**
     * @param active the active pods of the set
     * @param terminating how many pods are being deleted; null leaves the field out
     * @param failure why pods couldn't be created or deleted; null if nothing failed
     * @return the whole status, with the fields in the server's order
     */
    static ObjectNode compute(
            ReplicaSet set,
            List<Pod> active,
            @Nullable Integer terminating,
            @Nullable ApiException failure,
            Instant now) {
        ObjectNode status = set.copyOfStatus();
        LabelSelector template = LabelSelector.ofLabels(set.templateLabels());
        int minReadySeconds = set.minReadySeconds();
        count(status, "replicas", active.size(), true);
        count(
                status,
                "fullyLabeledReplicas",
                active.stream().filter(template::matches).count(),
                false);
        count(status, "readyReplicas", active.stream().filter(Pod::ready).count(), false);
        count(
                status,
                "availableReplicas",
                active.stream().filter(pod -> pod.available(minReadySeconds, now)).count(),
                false);
        if (terminating != null) {
            status.put("terminatingReplicas", terminating);
        }
        status.put("observedGeneration", set.generation());
        failure(status, set, active.size(), failure, now);
        return status;
    }

    /** Leaves out zeros unless the field is required. */
    private static void count(ObjectNode status, String field, long value, boolean required) {
        if (value == 0 && !required) {
            status.remove(field);
        } else {
            status.put(field, (int) value);
        }
    }

    private static void failure(
            ObjectNode status,
            ReplicaSet set,
            int active,
            @Nullable ApiException failure,
            Instant now) {
        boolean known = Condition.of(status, REPLICA_FAILURE).exists();
        if (failure == null) {
            if (known) {
                Conditions.remove(status, REPLICA_FAILURE);
            }
        } else if (!known) {
            boolean creating = active < set.replicas();
            String message = (creating ? "" : "unable to delete pods: ") + failure.getMessage();
            Conditions.set(
                    status,
                    REPLICA_FAILURE,
                    "True",
                    creating ? "FailedCreate" : "FailedDelete",
                    message,
                    now);
        }
    }
}
