package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Options;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** {@code hack/bench pods}: how long a user waits for 3,000 Pods in a new cluster. */
public final class PodsBench {
    private static final Pattern MORE_ITEMS = Pattern.compile("\"remainingItemCount\":(\\d+)");

    private PodsBench() {}

    public static void run(Run run) throws IOException, InterruptedException {
        run(run, Section.PODS, "pods", 1);
        run(run, Section.PODS_WITH_THREE, "pods.three", 3);
    }

    private static void run(Run run, Section section, String prefix, int members)
            throws IOException, InterruptedException {
        int pods = run.size(3_000, 3_000, 10);
        int nodes = run.size(100, 100, 2);
        int rounds = run.rounds(3, run.programs().against() ? 2 : 3);
        Deployments deployments = new Deployments(run.size(Options.POD_STEP, Options.POD_STEP, 5));
        String method =
                """
                A new control plane with %s of etcd and %d nodes gets %,d Pods at once, in
                Deployments of %d, with nothing to warm it up. Measured until all are ready. Events may
                be written later, so `cpu.all` goes on until their number has stayed the same for a
                second. Rounds: %d.
                """
                        .formatted(
                                members == 1 ? "one member" : members + " members",
                                nodes,
                                pods,
                                deployments.step(),
                                rounds);
        run.measure(
                section,
                Cluster.peer(run),
                method,
                figures -> {
                    for (int turn = 0; turn < 2 * rounds; turn++) {
                        try (Cluster cluster = Cluster.fresh(run, turn % 2 == 0, members, nodes)) {
                            measure(figures, prefix, cluster, deployments, pods);
                        }
                    }
                });
    }

    private static void measure(
            Figures figures, String prefix, Cluster cluster, Deployments deployments, int pods)
            throws IOException, InterruptedException {
        cluster.start();
        double before = cluster.cpuMillis();
        long began = System.nanoTime();
        double cpu = deployments.deploy(cluster, "web", pods);
        figures.add(
                prefix + ".rate", "/s", cluster.our(), pods * 1e3 / Processes.millisSince(began));
        figures.add(prefix + ".cpu", "ms per Pod", cluster.our(), cpu);
        figures.add(prefix + ".rss", "MiB", cluster.our(), cluster.rssMib());
        figures.add(prefix + ".events.delivered", "Events", cluster.our(), awaitEvents(cluster));
        figures.add(
                prefix + ".cpu.all",
                "ms per Pod",
                cluster.our(),
                (cluster.cpuMillis() - before) / pods);
    }

    private static long awaitEvents(Cluster cluster) throws IOException, InterruptedException {
        long before = -1;
        while (true) {
            String page =
                    cluster.kubectl("get", "--raw", "/api/v1/namespaces/default/events?limit=1");
            long now =
                    1
                            + MORE_ITEMS
                                    .matcher(page)
                                    .results()
                                    .mapToLong(more -> Long.parseLong(more.group(1)))
                                    .sum();
            if (now == before) {
                return now;
            }
            before = now;
            TimeUnit.SECONDS.sleep(1);
        }
    }
}
