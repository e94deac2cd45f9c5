package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Options;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;

/** {@code hack/bench scheduler}: what Pods cost, from their Deployment until they are ready. */
public final class SchedulerBench {
    private final Run run;
    private final int step;
    private final Deployments deployments;
    private final int pods;
    private final int large;
    private final int fewNodes;
    private final int manyNodes;

    public SchedulerBench(Run run) {
        this.run = run;
        step = run.size(Options.POD_STEP, Options.POD_STEP / 2, 5);
        deployments = new Deployments(step);
        pods = run.options().number("--pods", run.size(5_000, 1_000, 10));
        large = run.options().number("--large", run.size(5_000, 1_000, 10));
        fewNodes = run.size(100, 100, 2);
        manyNodes = run.size(1_000, 1_000, 3);
    }

    public void run() throws IOException, InterruptedException {
        String method =
                """
                One member of etcd, and Deployments of %d Pods, after one to warm up. `cpu.first` is
                the CPU time for each Pod of the first Deployment on %d nodes, and `cpu` for the
                following Pods, up to %,d. `rate` is for %,d Pods that are created at once on %,d
                nodes, until all are ready. Each side runs once.
                """
                        .formatted(step, fewNodes, pods, large, manyNodes);
        run.measure(
                Section.SCHEDULER,
                Cluster.peer(run),
                method,
                figures -> {
                    cost(figures, true);
                    cost(figures, false);
                    figures.addQuotient("scheduler.growth", "scheduler.cpu", "scheduler.cpu.first");
                    rate(figures, true);
                    rate(figures, false);
                });
    }

    private void cost(Figures figures, boolean our) throws IOException, InterruptedException {
        try (Cluster cluster = Cluster.fresh(run, our, 1, fewNodes)) {
            cluster.start();
            deployments.deploy(cluster, "warm", step);
            cluster.kubectl("delete", "deployment", "warm-0", "--cascade=foreground");
            figures.add(
                    "scheduler.cpu.first", "ms", our, deployments.deploy(cluster, "first", step));
            figures.add(
                    "scheduler.cpu", "ms", our, deployments.deploy(cluster, "rest", pods - step));
        }
    }

    private void rate(Figures figures, boolean our) throws IOException, InterruptedException {
        try (Cluster cluster = Cluster.fresh(run, our, 1, manyNodes)) {
            cluster.start();
            deployments.deploy(cluster, "warm", step);
            long began = System.nanoTime();
            deployments.deploy(cluster, "large", large);
            figures.add("scheduler.rate", "/s", our, large * 1e3 / Processes.millisSince(began));
        }
    }
}
