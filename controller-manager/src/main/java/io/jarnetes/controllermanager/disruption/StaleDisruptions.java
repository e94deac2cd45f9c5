package io.jarnetes.controllermanager.disruption;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Resets the condition DisruptionTarget of a pod that still isn't deleted two minutes later.
 * Whoever set it has failed or given up, and a Job's failure policy would still go by it.
 */
final class StaleDisruptions {
    private static final String TYPE = "DisruptionTarget";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Clock clock;
    private final ApiClient client;
    private final Informer pods;
    private final Keyed keyed;

    private StaleDisruptions(ControllerContext context, ApiClient client) {
        this.clock = context.clock();
        this.client = client;
        this.pods = context.informer(Resource.PODS);
        this.keyed =
                new Keyed(context, "stale_pod_disruption", 1, this::reconcile)
                        .watch(
                                pods,
                                pod -> targeted(new Pod(pod)) ? List.of(pod.key()) : List.of());
    }

    static Controller start(ControllerContext context, ApiClient client) {
        return new StaleDisruptions(context, client).keyed.start();
    }

    /** A kubelet ends a pod without deleting it, and may take long to do so. */
    private static boolean targeted(Pod pod) {
        Condition condition = pod.condition(TYPE);
        return condition.isTrue()
                && pod.active()
                && !condition.reason().equals("TerminationByKubelet");
    }

    private void reconcile(String key) {
        Pod pod = pods.get(key).map(Pod::new).filter(StaleDisruptions::targeted).orElse(null);
        if (pod == null) {
            return;
        }
        Instant now = clock.instant();
        Instant since =
                KubeObject.time(pod.condition(TYPE).lastTransitionTime()).orElse(Instant.EPOCH);
        Duration left = Duration.between(now, since.plus(TIMEOUT));
        if (left.isPositive()) {
            keyed.addAfter(key, left);
            return;
        }
        ObjectNode status = pod.copyOfStatus();
        ((ObjectNode) Condition.of(status, TYPE).tree())
                .removeAll()
                .put("type", TYPE)
                .put("observedGeneration", pod.generation())
                .put("status", "False")
                .put("lastTransitionTime", KubeObject.time(now));
        client.updateStatus(Resource.PODS, pod, status);
    }
}
