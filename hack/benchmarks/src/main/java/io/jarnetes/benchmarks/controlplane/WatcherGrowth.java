package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.apiserver.ApiCrowd;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import java.io.IOException;
import java.util.List;

/** {@code hack/bench growth watchers}: what one watcher costs among many, and among few. */
final class WatcherGrowth {
    private static final int EVENTS = 10;

    private final Run run;
    private final int few;
    private final int many;
    private final int rounds;
    private int namespaces;

    WatcherGrowth(Run run, int few, int many) {
        this.run = run;
        this.few = few;
        this.many = many;
        rounds = run.rounds(5, 3);
    }

    String method() {
        return """
        %,d watchers of `up` beside %,d, with 100 on a connection. `cpu` is for opening a watch of a
        namespace's Secrets and getting %d events, and `heap` is what it adds to the live objects.
        For `change.cpu`, each watches one name, as kubelets do, and a creation reaches only one of
        them. For CPU time the small case runs last in the same JVM, so it has the warmer code, and
        the compilers' threads aren't counted. Rounds: %d, after a large case to warm up.
        """
                .formatted(many, few, EVENTS, rounds);
    }

    void measure(Figures figures) throws IOException, InterruptedException {
        try (RenewableCluster cluster = new RenewableCluster(run, 2)) {
            cluster.start();
            memory(figures, cluster);
            ofOneName(new Figures(""), cluster, many);
            for (int round = 0; round < rounds; round++) {
                ofCollection(figures, cluster, many);
                ofCollection(figures, cluster, few);
                ofOneName(figures, cluster, many);
                ofOneName(figures, cluster, few);
            }
        }
    }

    /** This comes first: what closed watches still hold would count for the empty cluster. */
    private void memory(Figures figures, RenewableCluster cluster)
            throws IOException, InterruptedException {
        try (ApiCrowd crowd = cluster.crowd()) {
            double empty = cluster.liveHeapKib();
            int open = 0;
            for (int size : List.of(few, many)) {
                String path = emptyCollection(crowd);
                crowd.watch(size - open, _ -> path + "?watch=true");
                sendEvents(crowd, path, size - open);
                open = size;
                figures.add("growth.watcher.rss", "MiB", size == many, cluster.rssMib());
                figures.add(
                        "growth.watcher.heap",
                        "KiB",
                        size == many,
                        (cluster.liveHeapKib() - empty) / size);
            }
        }
    }

    private static void sendEvents(ApiCrowd crowd, String path, int size)
            throws IOException, InterruptedException {
        for (int i = 0; i < EVENTS; i++) {
            crowd.create(path, i, 1);
            crowd.awaitEvents(size);
        }
    }

    private void ofCollection(Figures figures, RenewableCluster cluster, int size)
            throws IOException, InterruptedException {
        try (ApiCrowd crowd = cluster.crowd()) {
            String path = emptyCollection(crowd);

            double micros =
                    cluster.cpuMicrosOf(() -> {
                        crowd.watch(size, _ -> path + "?watch=true");
                        sendEvents(crowd, path, size);
                    });
            figures.add("growth.watcher.cpu", "µs", size == many, micros / size);
        }
    }

    private void ofOneName(Figures figures, RenewableCluster cluster, int size)
            throws IOException, InterruptedException {
        try (ApiCrowd crowd = cluster.crowd()) {
            String path = emptyCollection(crowd);
            crowd.watch(
                    size,
                    i -> path + "?watch=true&fieldSelector=metadata.name%3D" + ApiCrowd.name(i));
            double micros =
                    cluster.cpuMicrosOf(() -> {
                        crowd.create(path, 0, few);
                        crowd.awaitEvents(few);
                    });
            figures.add("growth.watcher.change.cpu", "µs", size == many, micros / few);
        }
    }

    /** Secrets, because no controller puts one into a new namespace. */
    private String emptyCollection(ApiCrowd crowd) throws InterruptedException {
        crowd.create("/api/v1/namespaces", ++namespaces, 1);
        return "/api/v1/namespaces/" + ApiCrowd.name(namespaces) + "/secrets";
    }
}
