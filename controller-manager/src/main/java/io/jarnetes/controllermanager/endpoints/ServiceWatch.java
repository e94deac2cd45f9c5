package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.List;
import java.util.function.Consumer;

/** Finds the Services that a change of a pod concerns. */
final class ServiceWatch implements Informer.Handler {

    private static final String BY_SELECTOR = "selector";

    private final Informer services;
    private final Consumer<String> enqueue;

    ServiceWatch(Informer services, Consumer<String> enqueue) {
        this.services = services;
        this.enqueue = enqueue;
    }

    /**
     * @param enqueue takes keys of Services
     */
    static void follow(Informer services, Informer pods, Consumer<String> enqueue) {
        services.index(BY_SELECTOR, ServiceWatch::indexed);
        services.handle(Informer.Handler.of(service -> enqueue.accept(service.key())));
        pods.handle(new ServiceWatch(services, enqueue));
    }

    @Override
    public void added(KubeObject pod) {
        enqueueServices(pod);
    }

    @Override
    public void updated(KubeObject before, KubeObject after) {
        if (!before.labels().equals(after.labels())) {
            enqueueServices(before);
        }
        enqueueServices(after);
    }

    @Override
    public void deleted(KubeObject pod) {
        enqueueServices(pod);
    }

    private void enqueueServices(KubeObject pod) {
        pod.labels()
                .forEach((key, value) -> {
                    for (Service service :
                            Service.all(services.byIndex(BY_SELECTOR, label(pod, key, value)))) {
                        if (service.selectsPods() && service.selector().matches(pod)) {
                            enqueue.accept(service.key());
                        }
                    }
                });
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
