package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code hack/bench orphans}: deleting an owner, and keeping its dependents. */
public final class OrphansBench {
    private static final String DEPENDENT =
            """
            {"apiVersion":"v1","kind":"Secret","metadata":{"generateName":"s-","ownerReferences":[\
            {"apiVersion":"v1","kind":"Secret","name":"owner","uid":"%s"}]}}
            """;

    private OrphansBench() {}

    public static void run(Run run) throws IOException, InterruptedException {
        int rounds = run.rounds(3, 2);
        int dependents = run.size(300, 300, 5);
        String method =
                """
                `kubectl delete --cascade=orphan` of a Secret that owns %d others. `first` is the first
                such call in a new control plane with one member, and `fifth` is the fifth. Rounds: %d,
                in turn.
                """
                        .formatted(dependents, rounds);
        run.measure(
                Section.ORPHANS,
                Cluster.peer(run),
                method,
                figures -> {
                    for (int turn = 0; turn < 2 * rounds; turn++) {
                        try (Cluster cluster = Cluster.fresh(run, turn % 2 == 0, 1, 2)) {
                            measure(figures, cluster, dependents);
                        }
                    }
                });
    }

    private static void measure(Figures figures, Cluster cluster, int dependents)
            throws IOException, InterruptedException {
        cluster.start();
        figures.add("orphans.first", "ms", cluster.our(), orphan(cluster, dependents));
        for (int call = 2; call < 5; call++) {
            orphan(cluster, dependents);
        }
        figures.add("orphans.fifth", "ms", cluster.our(), orphan(cluster, dependents));
        String owners = "-ojsonpath={range .items[*]}({.metadata.ownerReferences}){end}";
        if (!cluster.kubectl("get", "secrets", owners).equals("()".repeat(5 * dependents))) {
            throw new IOException("some dependents were deleted, or still have their owner");
        }
    }

    private static double orphan(Cluster cluster, int dependents)
            throws IOException, InterruptedException {
        String uid =
                cluster.kubectl(
                        "create", "secret", "generic", "owner", "-ojsonpath={.metadata.uid}");
        Path file = cluster.folder.resolve("dependents.json");
        Files.writeString(file, DEPENDENT.formatted(uid).repeat(dependents));
        cluster.kubectl("create", "--filename=" + file);
        long began = System.nanoTime();
        cluster.kubectl("delete", "secret", "owner", "--cascade=orphan");
        return Processes.millisSince(began);
    }
}
