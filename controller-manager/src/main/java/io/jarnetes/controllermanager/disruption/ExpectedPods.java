package io.jarnetes.controllermanager.disruption;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Discovery;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Scale;
import io.jarnetes.kubemodel.objects.workloads.Workload;
import io.jarnetes.text.GoQuote;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out from the controllers of pods how many pods there should be. For a controller of an
 * unknown kind, it reads the scale subresource.
 */
final class ExpectedPods {
    private record Owner(String uid, int replicas) {}

    private final ApiClient client;
    private final Map<String, Informer> owners;

    /**
     * @param owners the informers of the usual controllers, by their kind
     */
    ExpectedPods(ApiClient client, Map<String, Informer> owners) {
        this.client = client;
        this.owners = owners;
    }

    /**
     * The total replicas of the pods' controllers; pods without one don't count.
     *
     * @throws ApiException if the size of a controller can't be found
     */
    int of(List<Pod> pods) {
        Set<String> asked = new HashSet<>();
        Map<String, Integer> sizes = new HashMap<>();
        for (Pod pod : pods) {
            OwnerReference controller = pod.controller();
            if (controller != null && asked.add(controller.uid())) {
                Owner owner =
                        known(pod.namespace(), controller)
                                .map(this::top)
                                .orElseGet(() -> scale(pod, controller));
                sizes.put(owner.uid(), owner.replicas());
            }
        }
        return sizes.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The ReplicaSets of a Deployment count once, with the Deployment's size. */
    private Owner top(KubeObject owner) {
        OwnerReference above = owner.controller();
        KubeObject top =
                owner.kind().equals("ReplicaSet")
                                && above != null
                                && above.kind().equals("Deployment")
                        ? known(owner.namespace(), above).orElse(owner)
                        : owner;
        return new Owner(top.uid(), Workload.replicasOf(top));
    }

    private Optional<KubeObject> known(String namespace, OwnerReference reference) {
        Informer informer = owners.get(reference.kind());
        return informer == null
                ? Optional.empty()
                : informer.get(namespace, reference.name())
                        .filter(owner -> owner.uid().equals(reference.uid()));
    }

    private Owner scale(Pod pod, OwnerReference controller) {
        Discovery.Kind kind =
                new Discovery(client)
                        .kind(controller.apiVersion(), controller.kind())
                        .orElseThrow(() ->
                                ApiException.retryLater(
                                        "no matches for kind %s in version %s"
                                                .formatted(
                                                        GoQuote.of(controller.kind()),
                                                        GoQuote.of(controller.apiVersion()))));
        try {
            Scale scale =
                    new Scale(
                            KubeObject.of(
                                    client.get(
                                            kind.resource()
                                                    .path(
                                                            pod.namespace(),
                                                            controller.name(),
                                                            "scale"))));
            if (scale.uid().equals(controller.uid())) {
                return new Owner(scale.uid(), scale.replicas());
            }
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
            if (!kind.scalable()) {
                throw ApiException.retryLater(
                        kind.resource().groupResource()
                                + " does not implement the scale subresource");
            }
        }
        throw ApiException.retryLater("found no controllers for pod " + GoQuote.of(pod.name()));
    }
}
