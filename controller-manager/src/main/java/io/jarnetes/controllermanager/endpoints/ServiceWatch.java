package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.ServiceIndex;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.function.Consumer;

/** Finds the Services that a change of a pod concerns. */
final class ServiceWatch implements Informer.Handler {

    private final ServiceIndex services;
    private final Consumer<String> enqueue;

    ServiceWatch(Informer services, Consumer<String> enqueue) {
        this.services = new ServiceIndex(services);
        this.enqueue = enqueue;
    }

    /**
     * @param enqueue takes keys of Services
     */
    static void follow(Informer services, Informer pods, Consumer<String> enqueue) {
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
        for (Service service : services.matching(pod)) {
            if (service.selectsPods()) {
                enqueue.accept(service.key());
            }
        }
    }
}
