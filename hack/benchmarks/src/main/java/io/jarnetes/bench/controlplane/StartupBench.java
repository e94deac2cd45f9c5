package io.jarnetes.bench.controlplane;

import io.jarnetes.bench.measure.Run;
import io.jarnetes.bench.report.Figures;
import io.jarnetes.bench.report.Section;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** {@code hack/bench startup}: the time and the CPU time until a control plane is ready. */
public final class StartupBench {
    private StartupBench() {}

    public static void run(Run run) throws IOException, InterruptedException {
        int rounds = run.rounds(5, 2);
        int seconds = run.size(5, 5, 0);
        String method =
                """
                Three members of etcd and two nodes: in a new directory, after a stop, and after
                `kill -9`. Ready means that /readyz is ok, `default` has its ServiceAccount, both
                leases are taken, and the nodes are Ready. Objects from before a restart count, so
                upstream's wait for its old leases isn't included. Memory is measured %d s after the
                first start. Rounds: %d, in turn.
                """
                        .formatted(seconds, rounds);
        run.measure(
                Section.STARTUP,
                Cluster.peer(run),
                method,
                figures -> {
                    for (int turn = 0; turn < 2 * rounds; turn++) {
                        try (Cluster cluster = Cluster.fresh(run, turn % 2 == 0, 3, 2)) {
                            start(figures, "startup.fresh", cluster);
                            TimeUnit.SECONDS.sleep(seconds);
                            figures.add("startup.rss", "MiB", cluster.our(), cluster.rssMib());
                            cluster.stop();
                            start(figures, "startup.restart", cluster);
                            cluster.kill();
                            start(figures, "startup.killed", cluster);
                        }
                    }
                });
    }

    private static void start(Figures figures, String name, Cluster cluster)
            throws IOException, InterruptedException {
        figures.add(name, "ms", cluster.our(), cluster.start());
        figures.add(name + ".cpu", "ms", cluster.our(), cluster.cpuMillis());
    }
}
