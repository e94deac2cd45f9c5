package io.jarnetes.kubeclient.informers;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.List;

/** Finds the Services of a pod without reading all Services of its namespace. Thread-safe. */
public final class ServiceIndex {

    private static final String BY_SELECTOR = "selector";

    private final Informer services;

    public ServiceIndex(Informer services) {
        this.services = services.index(BY_SELECTOR, ServiceIndex::indexed);
    }

    /** The Services of any type whose selector matches the pod and isn't empty. */
    public List<Service> matching(KubeObject pod) {
        List<Service> found = new ArrayList<>();
        pod.labels()
                .forEach((key, value) ->
                        found.addAll(
                                Service.all(
                                        services.byIndex(BY_SELECTOR, label(pod, key, value)))));
        found.removeIf(service -> !service.selector().matches(pod));
        return found;
    }

    /** A pod must have all labels of a selector, so one of them is enough to find the Service. */
    private static List<String> indexed(KubeObject service) {
        return new Service(service)
                .selector().requirements().stream()
                        .limit(1)
                        .map(first -> label(service, first.key(), first.values().getFirst()))
                        .toList();
    }

    private static String label(KubeObject object, String key, String value) {
        return object.namespace() + "/" + key + "=" + value;
    }
}
