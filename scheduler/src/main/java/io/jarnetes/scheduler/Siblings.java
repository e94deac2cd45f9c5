package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubeclient.informers.ServiceIndex;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the pods from which a pod is spread by default, like upstream's {@code DefaultSelector}:
 * those that all its Services and its controller select. A resource is watched only once a pod
 * needs it, so that a start doesn't pay for it.
 */
record Siblings(Informers informers) {

    /** An empty selector if there are none, or if the pod has constraints of its own. */
    LabelSelector of(Pod pod) {
        if (!pod.topologySpreadConstraints().isEmpty()) {
            return LabelSelector.EVERYTHING;
        }
        Map<String, String> labels = new HashMap<>();
        for (KubeObject service : new ServiceIndex(synced(Resource.SERVICES)).matching(pod)) {
            labels.putAll(Trees.map(service.spec(), "selector"));
        }
        controller(pod, Resource.REPLICATION_CONTROLLERS)
                .ifPresent(owner -> labels.putAll(Trees.map(owner.spec(), "selector")));
        return controller(pod, Resource.REPLICA_SETS)
                .or(() -> controller(pod, Resource.STATEFUL_SETS))
                .map(owner -> LabelSelector.of(owner.at("spec", "selector")))
                .filter(selector -> !selector.nothing())
                .orElse(LabelSelector.EVERYTHING)
                .and(labels);
    }

    /** Upstream goes by the name, and ignores the UID. */
    private Optional<KubeObject> controller(Pod pod, Resource resource) {
        OwnerReference owner = pod.controller();
        return owner != null
                        && owner.kind().equals(resource.kind())
                        && owner.apiVersion().equals(resource.apiVersion())
                ? synced(resource).get(pod.namespace(), owner.name())
                : Optional.empty();
    }

    private Informer synced(Resource resource) {
        Informer informer = informers.of(resource);
        informer.awaitSynced();
        return informer;
    }
}
