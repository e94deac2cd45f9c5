package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Progress;
import java.io.IOException;

/**
 * Makes Pods in thousands.
 *
 * @param step the Pods of one Deployment
 */
record Deployments(int step) {
    /** Waits until all Pods are ready, and returns the milliseconds of CPU time for each. */
    double deploy(Cluster cluster, String name, int count)
            throws IOException, InterruptedException {
        Progress.say(
                "%s: %d Pods on %d nodes"
                        .formatted(cluster.our() ? "ours" : "theirs", count, cluster.nodes));
        double before = cluster.cpuMillis();
        for (int i = 0; i < count / step; i++) {
            cluster.kubectl(
                    "create",
                    "deployment",
                    name + "-" + i,
                    "--image=registry.example/pause:3.10",
                    "--replicas=" + step);
        }
        for (int i = 0; i < count / step; i++) {
            cluster.awaitKubectl(
                    "wait",
                    "deployment/" + name + "-" + i,
                    "--for=jsonpath={.status.readyReplicas}=" + step);
        }
        return (cluster.cpuMillis() - before) / count;
    }
}
