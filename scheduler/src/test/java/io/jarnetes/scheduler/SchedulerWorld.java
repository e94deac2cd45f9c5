package io.jarnetes.scheduler;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.FakeApiServer;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** A whole scheduler with a fake apiserver. */
final class SchedulerWorld implements AutoCloseable {

    final FakeStore store = new FakeStore(Clock.systemUTC(), 1);
    final FakeApiServer server =
            new FakeApiServer(store, List.of(Resource.PODS, Resource.NODES, Resource.NAMESPACES));
    private final Scheduler scheduler = start();

    private Scheduler start() {
        try {
            return Scheduler.start(
                    SchedulerConfig.of(server.config(), "host_id")
                            .alone()
                            .withBackoff(Duration.ofMillis(10), Duration.ofMillis(100)),
                    new ServerTime(),
                    Log.none());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        scheduler.close();
        server.close();
    }

    /** Waits for a condition; fails at once if an observer of the store has. */
    void until(String what, Callable<Boolean> condition) {
        Eventually.until(what, () -> !store.failures().isEmpty() || condition.call());
        if (!store.failures().isEmpty()) {
            throw store.failures().getFirst();
        }
    }

    void node(String name, String cpu) {
        store.put(
                Resource.NODES,
                KubeObject.of(
                        TestObjects.yaml(
                                ("{metadata: {name: %s}, status: {allocatable: {cpu: '%s', memory:"
                                                + " 8Gi, pods: '50'}}}")
                                        .formatted(name, cpu))));
    }

    /**
     * Creates a pod.
     *
     * @param more fields of its spec, after a comma
     */
    void pod(String name, String cpu, String more) {
        store.put(
                Resource.PODS,
                KubeObject.of(
                        TestObjects.yaml(
                                ("{metadata: {namespace: ns, name: %s}, spec: {schedulerName:"
                                                + " default-scheduler, containers: [{name: c, resources:"
                                                + " {requests: {cpu: '%s'}}}]%s}, status: {phase: Pending}}")
                                        .formatted(name, cpu, more))));
    }

    KubeObject pod(String name) {
        return store.get(Resource.PODS, "ns", name);
    }

    /** The node that the pod is bound to; empty for none. */
    String where(String name) {
        return pod(name).text("spec", "nodeName");
    }

    List<String> events() {
        return store.list(Resource.EVENTS_V1, "").stream()
                .map(event -> event.text("reason") + ": " + event.text("note"))
                .toList();
    }

    boolean told(String reason) {
        return events().stream().anyMatch(event -> event.startsWith(reason + ":"));
    }
}
