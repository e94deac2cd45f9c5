package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.HeapHistogram;
import io.jarnetes.benchmarks.measure.Histogram;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Fills a cluster with namespaces of ten Deployments, and polls only two Deployments at a time. */
final class LargeLoad {
    static final int DEPLOYMENTS = 10;

    private static final int NAMESPACES_AT_ONCE = 2;
    private static final int NAMESPACES_PER_LINE = 5;
    private static final long POLL_MILLIS = 200;
    private static final long QUIET_MILLIS = 3000;

    @SuppressWarnings("InlineFormatString") // too long for a method
    private static final String DEPLOYMENT =
            """
            {"metadata": {"name": "%2$s"}, "spec": {"replicas": %3$d,
             "selector": {"matchLabels": {"app": "%2$s"}}, "template": {
              "metadata": {"labels": {"app": "%2$s", "tier": "web", "team": "%1$s"}},
              "spec": {"volumes": [{"name": "tmp", "emptyDir": {}}], "containers": [{
               "name": "web", "image": "registry.example/%2$s:%4$d",
               "env": [{"name": "APP", "value": "%2$s"}, {"name": "TEAM", "value": "%1$s"},
                {"name": "DATABASE", "value": "db.%1$s.svc"}, {"name": "PORT", "value": "8080"},
                {"name": "LOG_LEVEL", "value": "info"}],
               "ports": [{"containerPort": 8080}],
               "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}},
               "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}]}]}}}}
            """;

    final Cluster cluster;
    final PatientClient api;
    final int replicas;

    /** All that were created, whether their Pods are ready or not. */
    final List<String> namespaces = new ArrayList<>();

    private int readyPods;

    /** Names a Deployment, and its Service. */
    record App(String namespace, String name) {
        static List<App> in(String namespace) {
            List<App> apps = new ArrayList<>();
            for (int i = 0; i < DEPLOYMENTS; i++) {
                apps.add(new App(namespace, "app-" + i));
            }
            return apps;
        }

        String collection() {
            return "/apis/apps/v1/namespaces/" + namespace + "/deployments";
        }

        String path() {
            return collection() + "/" + name;
        }
    }

    /** Starts the cluster. */
    LargeLoad(Cluster cluster, PatientClient api) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.api = api;
        replicas = replicas(cluster.run);
        start();
        SteadyWriter.prepare(api);
    }

    static int replicas(Run run) {
        return run.size(100, 100, 2);
    }

    void start() throws IOException, InterruptedException {
        Progress.say(
                "starting; output in %1$s/*.log, data directory %1$s/data"
                        .formatted(cluster.folder));
        double millis = cluster.start();
        Progress.say("ready in %.0f s, pid %d".formatted(millis / 1e3, cluster.lastPid()));
    }

    int readyPods() {
        return readyPods;
    }

    List<App> apps() {
        return namespaces.stream().flatMap(each -> App.in(each).stream()).toList();
    }

    /**
     * Adds namespaces up to this number. The rate and CPU time are of Pods, and the waits of the
     * steady write.
     */
    Sample growTo(int count) throws IOException, InterruptedException {
        int before = readyPods;
        double cpuBefore = cluster.sum(Proc::cpuMicros, true);
        long began = System.nanoTime();
        Histogram waits = new Histogram();
        try (SteadyWriter _ = new SteadyWriter(api, waits)) {
            fill(count);
        }
        int pods = readyPods - before;
        Sample step =
                new Sample(
                        pods * 1e3 / Processes.millisSince(began),
                        waits.percentile(50),
                        waits.percentile(99),
                        waits.percentile(100),
                        (cluster.sum(Proc::cpuMicros, true) - cpuBefore) / pods);
        Progress.say(
                "%,d Pods: %.0f/s, %.1f ms of CPU each, %s; the write: p99 %.0f ms, worst %.0f ms"
                        .formatted(
                                readyPods,
                                step.rate(),
                                step.cpu() / 1e3,
                                memory(),
                                step.p99(),
                                step.longest()));
        return step;
    }

    String memory() throws IOException {
        return "%,.0f MiB (%,.0f without files)"
                .formatted(cluster.sum(Proc::rssMib, true), cluster.sum(Proc::anonymousMib, true));
    }

    private void fill(int count) throws IOException, InterruptedException {
        List<List<App>> underWay = new ArrayList<>();
        while (namespaces.size() < count || !underWay.isEmpty()) {
            if (namespaces.size() < count && underWay.size() < NAMESPACES_AT_ONCE) {
                underWay.add(addNamespace());
            } else {
                cluster.await(
                        "more than " + readyPods + " Pods", POLL_MILLIS, () -> dropReady(underWay));
            }
        }
    }

    private List<App> addNamespace() throws IOException, InterruptedException {
        String name = "team-" + namespaces.size();
        api.require("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + name + "\"}}");
        namespaces.add(name);
        if (namespaces.size() % NAMESPACES_PER_LINE == 0) {
            Progress.say("%,d Pods are ready, and %s begins".formatted(readyPods, name));
        }
        // Without its ServiceAccount, the first Pods would be refused.
        api.await(
                "/api/v1/namespaces/" + name + "/serviceaccounts",
                list -> !list.path("items").isEmpty());
        List<App> apps = App.in(name);
        for (App app : apps) {
            create(app);
        }
        return apps;
    }

    /** Returns whether a whole namespace has become ready. */
    private boolean dropReady(List<List<App>> underWay) throws IOException, InterruptedException {
        for (List<App> apps : underWay) {
            while (!apps.isEmpty() && isRolledOut(api.get(apps.getFirst().path()))) {
                apps.removeFirst();
                readyPods += replicas;
            }
        }
        return underWay.removeIf(List::isEmpty);
    }

    void create(App app) throws IOException, InterruptedException {
        api.require(
                "POST",
                app.collection(),
                DEPLOYMENT.formatted(app.namespace, app.name, replicas, 1));
    }

    void changeImage(App app) throws IOException, InterruptedException {
        api.require(
                "PATCH", app.path(), DEPLOYMENT.formatted(app.namespace, app.name, replicas, 2));
    }

    void awaitRollout(List<App> apps) throws IOException, InterruptedException {
        for (App app : apps) {
            api.await(app.path(), this::isRolledOut);
        }
    }

    private boolean isRolledOut(JsonNode deployment) {
        JsonNode status = deployment.path("status");
        return status.path("observedGeneration").equals(deployment.at("/metadata/generation"))
                && Stream.of("replicas", "updatedReplicas", "readyReplicas")
                        .allMatch(field -> status.path(field).asInt(0) == replicas);
    }

    /** Waits for the Events that are written late, and counts all. */
    long storedEvents() throws IOException, InterruptedException {
        AtomicLong last = new AtomicLong(-1);
        cluster.await(
                "the last Events",
                QUIET_MILLIS,
                () -> {
                    long now = api.count("events");
                    return now <= last.getAndSet(now);
                });
        return last.get();
    }

    /** Stops the process for seconds. The table of classes stays in the cluster's folder. */
    double liveHeapMib(String moment) throws IOException, InterruptedException {
        return HeapHistogram.of(cluster.lastPid(), cluster.folder.resolve(moment + ".histogram"))
                .mib();
    }
}
