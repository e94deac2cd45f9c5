package io.jarnetes.controllermanager.volume;

import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.util.List;

/** Reports which pods a claim waits for, if its class binds it only with its first consumer. */
final class Consumers {

    private final Informer pods;

    Consumers(Informer pods) {
        this.pods = pods;
    }

    void explain(PersistentVolumeClaim claim, EventRecorder events) {
        List<String> waiting =
                pods.list(claim.namespace()).stream()
                        .map(Pod::new)
                        .filter(pod ->
                                !pod.bound()
                                        && pod.active()
                                        && pod.claimKeys().contains(claim.key()))
                        .map(Pod::name)
                        .sorted()
                        .toList();
        if (waiting.isEmpty()) {
            events.normal(
                    claim,
                    "WaitForFirstConsumer",
                    "waiting for first consumer to be created before binding");
        } else {
            events.normal(
                    claim,
                    "WaitForPodScheduled",
                    "waiting for pod%s %s to be scheduled"
                            .formatted(waiting.size() == 1 ? "" : "s", String.join(",", waiting)));
        }
    }
}
