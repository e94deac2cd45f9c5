package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * {@code hack/bench startup} and {@code hack/bench --against}: the time and the CPU time until a
 * control plane is ready, and until it has run a Deployment.
 */
public final class StartupBench {
    private StartupBench() {}

    public static void run(Run run) throws IOException, InterruptedException {
        int rounds = run.rounds(5, 2);
        String method =
                """
                Three members of etcd and two nodes: in a new directory, after a stop, and after
                `kill -9`. Ready means that /readyz is ok, `default` has its ServiceAccount, both
                leases are taken, and the nodes are Ready. Objects from before a restart count, so
                upstream's wait for its old leases isn't included. Memory is measured %d s after the
                first start. Rounds: %d, in turn.
                """
                        .formatted(settleSeconds(run), rounds);
        run.measure(
                Section.STARTUP,
                Cluster.peer(run),
                method,
                figures -> {
                    for (int turn = 0; turn < 2 * rounds; turn++) {
                        try (Cluster cluster = Cluster.fresh(run, turn % 2 == 0, 3, 2)) {
                            threeStarts(figures, "startup", cluster, _ -> cluster.start());
                        }
                    }
                });
    }

    public static void firstDeployment(Run run) throws IOException, InterruptedException {
        int rounds = run.rounds(7, 5);
        String method =
                """
                `up` with three members and two nodes: in a new directory, after a stop, and after
                `kill -9`. Once it is ready, kubectl creates a new Deployment with two Pods, and waits
                for them. Memory is measured %d s after the first Deployment. Rounds: %d, in turn.
                """
                        .formatted(settleSeconds(run), rounds);
        run.measure(
                Section.DEPLOYMENT,
                run.programs().earlier().name(),
                method,
                figures -> {
                    for (int turn = 0; turn < 2 * rounds; turn++) {
                        Path folder = Files.createTempDirectory(run.work(), "cluster");
                        try (Cluster cluster = new OurCluster(run, folder, turn % 2 == 0, 3, 2)) {
                            threeStarts(
                                    figures,
                                    "deployment",
                                    cluster,
                                    kind -> {
                                        long began = System.nanoTime();
                                        cluster.start();
                                        new Deployments(2).deploy(cluster, kind, 2);
                                        return Processes.millisSince(began);
                                    });
                        }
                    }
                });
    }

    private interface Start {
        double millis(String kind) throws IOException, InterruptedException;
    }

    private static int settleSeconds(Run run) {
        return run.size(5, 5, 0);
    }

    private static void threeStarts(Figures figures, String prefix, Cluster cluster, Start start)
            throws IOException, InterruptedException {
        for (String kind : List.of("fresh", "restart", "killed")) {
            String name = prefix + "." + kind;
            figures.add(name, "ms", cluster.our(), start.millis(kind));
            figures.add(name + ".cpu", "ms", cluster.our(), cluster.cpuMillis());
            if (kind.equals("fresh")) {
                TimeUnit.SECONDS.sleep(settleSeconds(cluster.run));
                figures.add(prefix + ".rss", "MiB", cluster.our(), cluster.rssMib());
                cluster.stop();
            } else {
                cluster.kill();
            }
        }
    }
}
