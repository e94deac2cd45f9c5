package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.scheduler.plugins.DefaultPlugins;
import io.jarnetes.tests.support.Scrape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A whole scheduler with a fake apiserver. */
final class SchedulerWorld extends FakeCluster {

    private final Scheduler scheduler;

    SchedulerWorld() {
        this(_ -> {});
    }

    /**
     * @param before prepares the cluster before the scheduler starts
     */
    SchedulerWorld(Consumer<SchedulerWorld> before) {
        super(1, List.of(Resource.PODS, Resource.NODES, Resource.NAMESPACES));
        before.accept(this);
        scheduler = start();
        follow(scheduler.supervisor());
    }

    private Scheduler start() {
        try {
            return Scheduler.start(
                    new SchedulerConfig(
                            server().config(),
                            null,
                            null,
                            List.of(DefaultPlugins.profile()),
                            Duration.ofMillis(10),
                            Duration.ofMillis(100),
                            SchedulerConfig.LONGEST_UNSCHEDULABLE,
                            "host"),
                    time(),
                    Log.none());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        scheduler.close();
        super.close();
    }

    /** Also fails if the scheduler has ended. */
    @Override
    public void settle() {
        super.settle();
        assertThat(scheduler.healthy()).as("the scheduler runs").isTrue();
    }

    Scrape metrics() {
        return new Scrape(scheduler.metrics().text());
    }

    void node(String name, String cpu) {
        store().put(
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
        store().put(
                        Resource.PODS,
                        KubeObject.of(
                                TestObjects.yaml(
                                        ("{metadata: {namespace: ns, name: %s}, spec: {schedulerName:"
                                                        + " default-scheduler, containers: [{name: c, resources:"
                                                        + " {requests: {cpu: '%s'}}}]%s}, status: {phase: Pending}}")
                                                .formatted(name, cpu, more))));
    }

    /** Stores an object, written as YAML in flow style. */
    void put(Resource resource, String yaml) {
        store().put(resource, KubeObject.of(TestObjects.yaml(yaml)));
    }

    KubeObject get(Resource resource, String name) {
        return store().get(resource, resource.namespaced() ? "ns" : "", name);
    }

    /** Applies YAML to an object as a merge patch, its status included, and settles. */
    void edit(Resource resource, String name, String yaml) {
        synchronized (store()) {
            store().put(resource, TestObjects.merged(get(resource, name), TestObjects.yaml(yaml)));
        }
        settle();
    }

    KubeObject pod(String name) {
        return store().get(Resource.PODS, "ns", name);
    }

    /** The node that the pod is bound to; empty for none. */
    String where(String name) {
        return pod(name).text("spec", "nodeName");
    }

    List<String> events() {
        return store().list(Resource.EVENTS_V1, "").stream()
                .map(event -> event.text("reason") + ": " + event.text("note"))
                .toList();
    }

    boolean told(String reason) {
        return events().stream().anyMatch(event -> event.startsWith(reason + ":"));
    }
}
