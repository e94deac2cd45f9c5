package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** {@code hack/bench idle}: what a control plane uses when nothing happens. */
public final class IdleBench {
    private IdleBench() {}

    public static void run(Run run) throws IOException, InterruptedException {
        int nodes = run.size(100, 100, 3);
        int settle = run.size(40, 30, 0);
        int seconds = run.size(30, 20, 1);
        String method =
                """
                Three members of etcd, with 2 nodes (`up`) and with %d (`nodes`). All four control
                planes run at once, and are measured for %d s, from %d s after the last is ready.
                """
                        .formatted(nodes, seconds, settle);
        run.measure(
                Section.IDLE,
                Cluster.peer(run),
                method,
                figures -> {
                    try (Cluster ours = Cluster.fresh(run, true, 3, 2);
                            Cluster theirs = Cluster.fresh(run, false, 3, 2);
                            Cluster oursLarge = Cluster.fresh(run, true, 3, nodes);
                            Cluster theirsLarge = Cluster.fresh(run, false, 3, nodes)) {
                        List<Cluster> all = List.of(theirs, ours, theirsLarge, oursLarge);
                        for (Cluster cluster : all) {
                            cluster.start();
                        }
                        TimeUnit.SECONDS.sleep(settle);
                        measure(figures, all, seconds);
                    }
                });
    }

    private static void measure(Figures figures, List<Cluster> all, int seconds)
            throws IOException, InterruptedException {
        List<Double> before = new ArrayList<>();
        for (Cluster cluster : all) {
            before.add(cluster.cpuMillis());
        }
        TimeUnit.SECONDS.sleep(seconds);
        for (Cluster cluster : all) {
            String name = cluster.nodes == 2 ? "idle.up" : "idle.nodes";
            double percent = (cluster.cpuMillis() - before.removeFirst()) / seconds / 10;
            figures.add(name, "% of a processor", cluster.our(), percent);
            figures.add(name + ".rss", "MiB", cluster.our(), cluster.rssMib());
        }
    }
}
