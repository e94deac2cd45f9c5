package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.apiserver.ApiCrowd;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.List;

/**
 * {@code hack/bench growth}: what one Pod or namespace costs among 10,000, beside its cost among
 * 1,000. The small case runs last: cold code would make it dearer, and so hide growth.
 */
public final class GrowthBench {
    /** Those that every cluster has. */
    private static final int SYSTEM_NAMESPACES = 4;

    private final Run run;
    private final int few;
    private final int many;
    private final String beside;

    /** Adds objects to a cluster, and waits until the controllers have done their part. */
    private interface Population {
        void add(int first, int count) throws IOException, InterruptedException;
    }

    private interface Kind {
        Population in(RenewableCluster cluster, ApiCrowd crowd)
                throws IOException, InterruptedException;
    }

    public GrowthBench(Run run) {
        this.run = run;
        few = run.size(1_000, 1_000, 10);
        many = run.size(10_000, 10_000, 30);
        beside = "ours with %,d".formatted(few);
    }

    public void run() throws IOException, InterruptedException {
        WatcherGrowth watchers = new WatcherGrowth(run, few, many);
        run.measure(
                Section.MANY_WATCHERS,
                beside,
                watchers.method(),
                figures -> watchers.measure(figures.besideItself(beside)));
        run.measure(
                Section.MANY_NAMESPACES,
                beside,
                method("Namespaces, until each has its ServiceAccount and its ConfigMap."),
                figures ->
                        measure(
                                figures.besideItself(beside),
                                "growth.namespace",
                                2,
                                (_, crowd) -> namespaces(crowd)));
        int nodes = run.size(100, 100, 2);
        run.measure(
                Section.MANY_PODS,
                beside,
                method(
                        "Pods on %d nodes, in Deployments of %d, until they are ready."
                                .formatted(nodes, few / 2)),
                figures ->
                        measure(
                                figures.besideItself(beside),
                                "growth.pod",
                                nodes,
                                (cluster, _) -> pods(cluster)));
    }

    private String method(String what) {
        return """
        %1$s
        `up` with one member is filled once. `cpu` is for the last %2$,d of %3$,d, beside those from
        %4$,d to %5$,d in a new cluster that runs afterwards in the same JVM, and so has
        warm code. Both begin after a full collection, and the compilers' threads aren't counted.
        `heap` is what survives a full collection, less that of the empty cluster, for each object.
        It includes histories of a fixed length, which weigh more in the small case. `rss` is the
        whole process.
        """
                .formatted(what, few, many, few / 2, few + few / 2);
    }

    private void measure(Figures figures, String name, int nodes, Kind kind)
            throws IOException, InterruptedException {
        try (RenewableCluster cluster = new RenewableCluster(run, nodes)) {
            cluster.start();
            try (ApiCrowd crowd = cluster.crowd()) {
                Population population = kind.in(cluster, crowd);
                double empty = cluster.liveHeapKib();
                population.add(0, few);
                memory(figures, name, cluster, empty, few);
                for (int first = few; first < many - few; first += few) {
                    Progress.say(name + ": " + first + " of " + many);
                    population.add(first, few);
                }
                figures.add(name + ".cpu", "µs", true, cpuMicros(cluster, population, many - few));
                memory(figures, name, cluster, empty, many);
            }
            cluster.start();
            try (ApiCrowd crowd = cluster.crowd()) {
                Population population = kind.in(cluster, crowd);
                // These pay for first uses, and for code that the start has deoptimized.
                population.add(0, few / 2);
                figures.add(name + ".cpu", "µs", false, cpuMicros(cluster, population, few / 2));
            }
        }
    }

    private void memory(
            Figures figures, String name, RenewableCluster cluster, double emptyKib, int size)
            throws IOException, InterruptedException {
        figures.add(name + ".rss", "MiB", size == many, cluster.rssMib());
        figures.add(name + ".heap", "KiB", size == many, (cluster.liveHeapKib() - emptyKib) / size);
    }

    private double cpuMicros(RenewableCluster cluster, Population population, int first)
            throws IOException, InterruptedException {
        return cluster.cpuMicrosOf(() -> population.add(first, few)) / few;
    }

    private Population pods(Cluster cluster) {
        return (first, count) -> new Deployments(few / 2).deploy(cluster, "from-" + first, count);
    }

    private static Population namespaces(ApiCrowd crowd) throws IOException, InterruptedException {
        List<String> contents =
                List.of(
                        "/api/v1/serviceaccounts?watch=true&fieldSelector=metadata.name%3Ddefault",
                        "/api/v1/configmaps?watch=true&fieldSelector=metadata.name%3Dkube-root-ca.crt");
        crowd.watch(contents.size(), contents::get);
        crowd.awaitEvents(contents.size() * SYSTEM_NAMESPACES);
        return (first, count) -> {
            crowd.create("/api/v1/namespaces", first, count);
            crowd.awaitEvents(contents.size() * count);
        };
    }
}
