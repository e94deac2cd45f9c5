package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code hack/bench large}: tens of thousands of ordinary Pods. Each part's data and logs stay in
 * {@code .cache/bench/large} until it runs again.
 */
public final class LargeBench {
    private static final String QUOTA = "--etcd-arg=quota-backend-bytes=8589934592";

    /** {@link Faults} counts Events, and a slow machine needs more than their usual hour. */
    private static final String EVENT_TTL = "--kube-apiserver-arg=event-ttl=24h";

    /** On two cores, upstream's scheduler loses its Lease under this load. */
    private static final List<String> UPSTREAM_FLAGS =
            List.of(
                    QUOTA,
                    EVENT_TTL,
                    "--storage-media-type=application/vnd.kubernetes.protobuf",
                    "--kube-controller-manager-arg=leader-elect=false",
                    "--kube-scheduler-arg=leader-elect=false");

    private static final String MAXIMUM_HEAP = "-Xmx8g";

    /** The start with these few nodes is taken as the cost of everything else. */
    private static final int USUAL_NODES = 2;

    private static final double HEAP_BOUND_KB = 25;
    private static final double WRITE_BOUND_MILLIS = 1000;

    private final Run run;
    private final int nodes;
    private final int mostNodes;
    private final int podsPerNamespace;

    // These two count namespaces.
    private final int warmUp;
    private final int step;

    private interface Part {
        void measure(LargeFigures figures) throws IOException, InterruptedException;
    }

    public LargeBench(Run run) {
        this.run = run;
        nodes = run.size(1000, 100, 3);
        mostNodes = run.size(5000, 500, 50);
        podsPerNamespace = LargeLoad.DEPLOYMENTS * LargeLoad.replicas(run);
        warmUp = run.size(2, 1, 1);
        step = run.size(10, 2, 2);
    }

    public void run() throws IOException, InterruptedException {
        besideUpstream(run.size(20, 2, 3));
        oneMember(run.size(100, 4, 4));
        threeMembers(run.size(30, 2, 2));
        manyNodes();
        maximum(run.size(150, 4, 4));
    }

    private void measure(Section section, String method, Part part)
            throws IOException, InterruptedException {
        run.measure(
                section,
                Cluster.peer(run),
                method,
                all -> {
                    LargeFigures figures = new LargeFigures(all, section);
                    part.measure(figures);
                    figures.requireNoFailure();
                });
    }

    private Cluster cluster(String name, boolean our, int members, int size, String javaOptions)
            throws IOException {
        Path folder =
                run.programs()
                        .cache()
                        .resolve(run.options().size("large", "large/short", "large/smoke"))
                        .resolve(name);
        Folders.delete(folder);
        Cluster cluster = Cluster.in(folder, run, our, members, size);
        cluster.configure(javaOptions, our ? List.of(QUOTA, EVENT_TTL) : UPSTREAM_FLAGS);
        return cluster;
    }

    private void besideUpstream(int namespaces) throws IOException, InterruptedException {
        String method =
                """
                One member and %,d nodes get %,d Pods. Each namespace has ten Deployments of %d, and two
                namespaces are under way at a time. A Pod has three labels, five variables, a port, requests and
                an emptyDir. Meanwhile one client writes a ConfigMap five times a second, and waits for each
                answer. The rate, CPU time and waits leave out the first %,d Pods. The heap has its default size,
                and etcd's quota is 8 GiB. Unlike elsewhere, upstream stores protobuf and has no leader
                elections, and its figures include our simulated nodes, except `rss.servers`.
                """
                        .formatted(
                                nodes,
                                namespaces * podsPerNamespace,
                                LargeLoad.replicas(run),
                                warmUp * podsPerNamespace);
        measure(
                Section.LARGE_BESIDE_UPSTREAM,
                method,
                figures -> {
                    figures.attempt("ours", () -> side(figures, true, namespaces));
                    figures.attempt("theirs", () -> side(figures, false, namespaces));
                });
    }

    private void side(LargeFigures figures, boolean our, int namespaces)
            throws IOException, InterruptedException {
        try (Cluster cluster = cluster(our ? "ours" : "upstream", our, 1, nodes, "");
                PatientClient api = new PatientClient(cluster)) {
            LargeLoad load = new LargeLoad(cluster, api);
            load.growTo(warmUp);
            Sample sample = load.growTo(namespaces);
            figures.side("rss", "MiB", our, cluster.sum(Proc::rssMib, true));
            figures.side("rss.servers", "MiB", our, cluster.rssMib());
            figures.side("rate", "/s", our, sample.rate());
            figures.side("cpu", "ms per Pod", our, sample.cpu() / 1e3);
            figures.side("write.p99", "ms", our, sample.p99());
            figures.side("write.worst", "ms", our, sample.longest());
            figures.side("writes.failed", "writes", our, api.failedWrites.doubleValue());
            figures.side("events.delivered", "Events", our, (double) load.storedEvents());
            figures.side("database", "MiB", our, databaseMib(cluster));
            if (our) {
                addHeap(figures, load);
            }
        }
    }

    private void oneMember(int namespaces) throws IOException, InterruptedException {
        String method =
                """
                The same load up to %,d Pods, with `-Xmx4g`, in steps of %,d. The rate, CPU time and p99 are those
                of the last step, and the worst wait is that of all steps. `heap.pod` is the whole live heap,
                divided by the Pods. `writes.refused` counts the statuses 403, 429 and 5xx in the API server's metrics;
                lost Leases and unready nodes are counted by their Events.

                Then come `kubectl get pods -A`, `status`, the console, a rolling update of one namespace, and a
                Service for each Deployment, after which `later` counts the faults again. A node is stopped until
                its Pods are unready, which includes the grace period, and started again. After `snapshot save`,
                a restart and one more Deployment, all namespaces are deleted, and etcd is compacted and
                defragmented. Memory is read %d s after each of these two, before the benchmark forces a
                collection; `anonymous` leaves out mapped files.
                """
                        .formatted(
                                namespaces * podsPerNamespace,
                                step * podsPerNamespace,
                                FollowUps.restSeconds(run));
        measure(
                Section.LARGEST,
                method,
                figures -> {
                    try (Cluster cluster = cluster("one", true, 1, nodes, "-Xmx4g");
                            PatientClient api = new PatientClient(cluster)) {
                        LargeLoad load = new LargeLoad(cluster, api);
                        Faults faults = new Faults(api, nodes);
                        fill(figures, load, faults, namespaces);
                        figures.attempt("heap", () -> addHeap(figures, load));
                        new FollowUps(load, faults, figures).run();
                    }
                });
    }

    private void threeMembers(int namespaces) throws IOException, InterruptedException {
        String method =
                "The same steps up to %,d Pods, with three members and the default heap."
                        .formatted(namespaces * podsPerNamespace);
        measure(
                Section.LARGE_WITH_THREE,
                method,
                figures -> {
                    try (Cluster cluster = cluster("three", true, 3, nodes, "");
                            PatientClient api = new PatientClient(cluster)) {
                        LargeLoad load = new LargeLoad(cluster, api);
                        Faults faults = new Faults(api, nodes);
                        fill(figures, load, faults, namespaces);
                        figures.attempt("heap", () -> addHeap(figures, load));
                        new FollowUps(load, faults, figures).status();
                    }
                });
    }

    private void manyNodes() throws IOException, InterruptedException {
        int rounds = run.rounds(3, 1);
        int few = mostNodes / 10;
        String method =
                """
                A new `up` with one member and `%s`, until it is ready. `cpu.growth` is the CPU time of
                that start, less that of a start with %d nodes, divided by the additional nodes. It
                includes their certificates, and the heartbeats of those that are ready first.
                Rounds: %d, in turn.
                """
                        .formatted(MAXIMUM_HEAP, USUAL_NODES, rounds);
        measure(
                Section.MANY_NODES,
                method,
                figures -> {
                    String baseline = "ours with %,d nodes".formatted(few);
                    for (int round = 0; round < rounds; round++) {
                        Start usual = start(USUAL_NODES);
                        Start small = start(few);
                        Start large = start(mostNodes);
                        figures.beside(
                                "cpu.growth",
                                "ms per node",
                                large.cpuPerNodeOver(usual),
                                baseline,
                                small.cpuPerNodeOver(usual));
                        figures.beside("ready", "s", large.seconds, baseline, small.seconds);
                        figures.beside("rss", "MiB", large.rssMib, baseline, small.rssMib);
                    }
                });
    }

    private record Start(int nodes, double seconds, double cpuMillis, double rssMib) {
        double cpuPerNodeOver(Start smaller) {
            return (cpuMillis - smaller.cpuMillis) / (nodes - smaller.nodes);
        }
    }

    private Start start(int size) throws IOException, InterruptedException {
        Progress.say("starting %,d nodes".formatted(size));
        try (Cluster cluster = cluster("nodes-" + size, true, 1, size, MAXIMUM_HEAP)) {
            double millis = cluster.start();
            return new Start(size, millis / 1e3, cluster.cpuMillis(), cluster.rssMib());
        }
    }

    private void maximum(int namespaces) throws IOException, InterruptedException {
        String javaOptions = (MAXIMUM_HEAP + " " + run.options().javaOptions()).strip();
        String method =
                """
                One member and %,d nodes get %,d Pods, with `%s`. The load, the steps and the figures
                are those of `%s`, and only `status` follows.
                """
                        .formatted(
                                mostNodes,
                                namespaces * podsPerNamespace,
                                javaOptions,
                                Section.LARGEST.command());
        measure(
                Section.MAXIMUM,
                method,
                figures -> {
                    try (Cluster cluster = cluster("max", true, 1, mostNodes, javaOptions);
                            PatientClient api = new PatientClient(cluster)) {
                        LargeLoad load = new LargeLoad(cluster, api);
                        Faults faults = new Faults(api, mostNodes);
                        fill(figures, load, faults, namespaces);
                        new FollowUps(load, faults, figures).status();
                        // This comes last, because its pause may be long enough to cost a Lease.
                        figures.attempt("heap", () -> addHeap(figures, load));
                    }
                });
    }

    private void fill(LargeFigures figures, LargeLoad load, Faults faults, int namespaces)
            throws InterruptedException {
        figures.attempt(
                "empty",
                () -> {
                    figures.alone("empty.rss", "MiB", load.cluster.rssMib());
                    figures.alone("empty.heap", "MiB", load.liveHeapMib("empty"));
                });
        figures.time("load", () -> grow(figures, load, namespaces));
        figures.beside(
                "pods",
                "ready Pods",
                load.readyPods(),
                "those wanted",
                namespaces * podsPerNamespace);
        figures.attempt(
                "events",
                () ->
                        figures.beside(
                                "events",
                                "objects",
                                (double) load.storedEvents(),
                                "the Pods",
                                load.readyPods()));
        figures.attempt("faults", () -> faults.addTo(figures, ""));
    }

    private void grow(LargeFigures figures, LargeLoad load, int namespaces)
            throws IOException, InterruptedException {
        double worst = load.growTo(warmUp).longest();
        List<Sample> steps = new ArrayList<>();
        for (int count = step; count <= namespaces; count += step) {
            steps.add(load.growTo(count));
            worst = Math.max(worst, steps.getLast().longest());
        }
        Sample last = steps.getLast();
        String early =
                "ours from %,d to %,d Pods"
                        .formatted(warmUp * podsPerNamespace, step * podsPerNamespace);
        figures.beside("rate", "/s", last.rate(), early, steps.getFirst().rate());
        figures.beside(
                "cpu.growth", "ms per Pod", last.cpu() / 1e3, early, steps.getFirst().cpu() / 1e3);
        figures.beside("write.p99", "ms", last.p99(), "Kubernetes' objective", WRITE_BOUND_MILLIS);
        figures.alone("write.worst", "ms", worst);
        figures.alone("rss", "MiB", load.cluster.rssMib());
        figures.alone("rss.anonymous", "MiB", Proc.anonymousMib(load.cluster.lastPid()));
        figures.alone("database", "MiB", databaseMib(load.cluster));
    }

    private static void addHeap(LargeFigures figures, LargeLoad load)
            throws IOException, InterruptedException {
        double mib = load.liveHeapMib("full");
        figures.alone("heap", "MiB", mib);
        figures.beside(
                "heap.pod",
                "kB",
                mib * (1 << 20) / 1e3 / load.readyPods(),
                "its bound",
                HEAP_BOUND_KB);
    }

    private static double databaseMib(Cluster cluster) throws IOException {
        return Folders.mib(cluster.folder.resolve("data/etcd-1"), file -> file.endsWith("db"));
    }
}
