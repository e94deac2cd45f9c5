package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.controlplane.LargeLoad.App;
import io.jarnetes.benchmarks.measure.Histogram;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Times what users do with a large cluster. Each command's output stays in the cluster's folder.
 */
final class FollowUps {
    private static final String NODE = "node-1";
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(10);
    private static final long STOP_SECONDS = 120;
    private static final long SLOW_POLL_MILLIS = 1000;
    private static final int SYSTEM_NAMESPACES = 4;

    private final LargeLoad load;
    private final Cluster cluster;
    private final PatientClient api;
    private final Faults faults;
    private final LargeFigures figures;

    FollowUps(LargeLoad load, Faults faults, LargeFigures figures) {
        this.load = load;
        this.faults = faults;
        this.figures = figures;
        cluster = load.cluster;
        api = load.api;
    }

    void run() throws InterruptedException {
        timeWithWriter("list", this::listPods);
        status();
        new ConsoleVisit(load).measure(figures);
        timeWithWriter("rollout", this::rollOut);
        timeWithWriter("services", this::addServices);
        figures.attempt("later", () -> faults.addTo(figures, "later."));
        timeWithWriter("node.stop", this::stopNode);
        timeWithWriter("node.start", this::startNode);
        figures.attempt("node", () -> addOthersUnready("node"));
        timeWithWriter("snapshot", () -> jarnetes("snapshot", "save", "large"));
        restart();
        timeWithWriter("delete", this::deleteAll);
        figures.attempt("deleted", () -> memoryAfterRest("deleted"));
        figures.time("defrag", this::defragment);
        figures.attempt(
                "defragmented",
                () -> {
                    memoryAfterRest("defragmented");
                    figures.alone("defragmented.heap", "MiB", load.liveHeapMib("defragmented"));
                });
        faults.addFailedWrites(figures, "all.");
    }

    void status() throws InterruptedException {
        timeWithWriter("status", () -> jarnetes("status"));
    }

    private void timeWithWriter(String name, LargeFigures.Step step) throws InterruptedException {
        Histogram waits = new Histogram();
        try (SteadyWriter _ = new SteadyWriter(api, waits)) {
            figures.time(name, step);
        }
        figures.alone(name + ".write.worst", "ms", waits.percentile(100));
    }

    private void listPods() throws IOException, InterruptedException {
        try (Stream<String> lines =
                Files.lines(execute("kubectl", cluster.kubectlCommand("get", "pods", "-A")))) {
            long running = lines.filter(line -> line.contains(" Running ")).count();
            if (running != load.readyPods()) {
                throw new IOException("kubectl lists " + running + " running Pods");
            }
        }
    }

    private void rollOut() throws IOException, InterruptedException {
        List<App> apps = App.in(load.namespaces.getFirst());
        for (App app : apps) {
            load.changeImage(app);
        }
        load.awaitRollout(apps);
    }

    private void addServices() throws IOException, InterruptedException {
        // The default range has only 253 addresses.
        String ranges = "/apis/networking.k8s.io/v1/servicecidrs";
        api.require(
                "POST",
                ranges,
                """
                {"metadata": {"name": "large"}, "spec": {"cidrs": ["10.1.0.0/16"]}}
                """);
        api.await(ranges + "/large", FollowUps::isReady);
        for (App app : load.apps()) {
            api.require(
                    "POST",
                    "/api/v1/namespaces/" + app.namespace() + "/services",
                    """
                    {"metadata": {"name": "%1$s"},
                     "spec": {"selector": {"app": "%1$s"}, "ports": [{"port": 8080}]}}
                    """
                            .formatted(app.name()));
        }
        for (App app : load.apps()) {
            api.await(
                    "/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices?labelSelector=kubernetes.io/service-name%%3D%s"
                            .formatted(app.namespace(), app.name()),
                    slices ->
                            slices.findValues("ready").stream().filter(JsonNode::asBoolean).count()
                                    >= load.replicas);
        }
    }

    /** This also shows that {@link Faults} would have noticed an unready node. */
    private void stopNode() throws IOException, InterruptedException {
        jarnetes("member", "stop", NODE);
        api.await("/api/v1/nodes/" + NODE, node -> !isReady(node));
        awaitPodsOfNode(false);
        cluster.await(
                "the Event of " + NODE,
                SLOW_POLL_MILLIS,
                () -> faults.everUnready().contains(NODE));
    }

    private void startNode() throws IOException, InterruptedException {
        jarnetes("member", "start", NODE);
        api.await("/api/v1/nodes/" + NODE, FollowUps::isReady);
        awaitPodsOfNode(true);
    }

    /** The nodes that were unready until now, although nobody has stopped them. */
    private void addOthersUnready(String step) throws IOException, InterruptedException {
        long others = faults.everUnready().stream().filter(node -> !node.equals(NODE)).count();
        figures.beside(
                step + ".others.unready", "nodes", (double) others, "all nodes", cluster.nodes);
    }

    private void awaitPodsOfNode(boolean ready) throws IOException, InterruptedException {
        String path = "/api/v1/pods?fieldSelector=spec.nodeName%3D" + NODE;
        cluster.await(
                path,
                SLOW_POLL_MILLIS,
                () ->
                        api.get(path)
                                .path("items")
                                .valueStream()
                                .allMatch(pod -> isReady(pod) == ready));
    }

    private static boolean isReady(JsonNode object) {
        return object.at("/status/conditions")
                .valueStream()
                .anyMatch(each ->
                        each.path("type").asString("").equals("Ready")
                                && each.path("status").asString("").equals("True"));
    }

    private void restart() throws InterruptedException {
        figures.time(
                "restart.stop",
                () -> {
                    api.close();
                    cluster.stop(STOP_SECONDS);
                    // The next start would overwrite it.
                    Files.move(
                            cluster.folder.resolve("up-0.log"),
                            cluster.folder.resolve("up-first.log"));
                });
        figures.time("restart.ready", load::start);
        // Controllers hold their Lease long before they have read all Pods.
        timeWithWriter(
                "restart.deployment",
                () -> {
                    App app = new App(load.namespaces.getFirst(), "after-restart");
                    load.create(app);
                    load.awaitRollout(List.of(app));
                });
        figures.attempt(
                "restart",
                () -> {
                    figures.beside(
                            "restart.pods",
                            "Pods",
                            (double) api.count("pods"),
                            "those wanted",
                            load.readyPods() + load.replicas);
                    addOthersUnready("restart");
                    figures.alone("restart.rss", "MiB", cluster.rssMib());
                    figures.alone("restart.heap", "MiB", load.liveHeapMib("restart"));
                });
    }

    /** Fails only if nothing disappears for minutes. */
    private void deleteAll() throws IOException, InterruptedException {
        for (String namespace : load.namespaces) {
            api.require("DELETE", "/api/v1/namespaces/" + namespace, "");
        }
        long pauseMillis = cluster.run.size(10_000, 2_000, 1_000);
        AtomicLong before = new AtomicLong(Long.MAX_VALUE);
        while (before.get() > 0) {
            cluster.await(
                    "the deletion",
                    0,
                    () -> {
                        TimeUnit.MILLISECONDS.sleep(pauseMillis);
                        long left = objectsLeft();
                        return left < before.getAndSet(left);
                    });
        }
    }

    private long objectsLeft() throws IOException, InterruptedException {
        long namespaces = api.count("namespaces") - SYSTEM_NAMESPACES;
        long pods = api.count("pods");
        long events = api.count("events");
        Progress.say(
                "left: %d namespaces, %,d Pods, %,d Events; %s"
                        .formatted(namespaces, pods, events, load.memory()));
        // The nodes' Events stay.
        return namespaces + pods == 0 ? 0 : namespaces + pods + events;
    }

    /** The API server would compact within ten minutes. Until then, etcd keeps the deleted keys. */
    private void defragment() throws IOException, InterruptedException {
        String revision = api.get("/api/v1/namespaces").at("/metadata/resourceVersion").asString();
        etcdctl("compact", revision, "--physical");
        etcdctl("defrag");
    }

    static int restSeconds(Run run) {
        return run.size(45, 10, 0);
    }

    private void memoryAfterRest(String name) throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(restSeconds(cluster.run));
        figures.alone(name + ".rss", "MiB", cluster.rssMib());
        figures.alone(name + ".rss.anonymous", "MiB", Proc.anonymousMib(cluster.lastPid()));
    }

    private void etcdctl(String... args) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", ". data/jarnetes.env && exec \"$@\"", "sh"));
        command.addAll(cluster.run.programs().ours("etcdctl").command());
        command.add("--command-timeout=" + COMMAND_LIMIT.toSeconds() + "s");
        execute("etcdctl", Processes.plus(command, args));
    }

    private void jarnetes(String program, String... args) throws IOException, InterruptedException {
        List<String> command = Processes.plus(cluster.run.programs().ours(program).command(), args);
        execute(program, Processes.plus(command, "--data-dir=" + cluster.folder.resolve("data")));
    }

    private Path execute(String name, List<String> command)
            throws IOException, InterruptedException {
        Path log = cluster.folder.resolve(name + ".log");
        Process process =
                new ProcessBuilder(command)
                        .directory(cluster.folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
        if (!process.waitFor(COMMAND_LIMIT) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException(String.join(" ", command) + " has failed or hangs; see " + log);
        }
        return log;
    }
}
