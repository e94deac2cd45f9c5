package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code hack/bench commands}: our commands and upstream's, when they move much data. */
public final class CommandsBench {
    private static final int VALUE_BYTES = 1_000;

    /** etcd accepts 128 operations in a transaction. */
    private static final int PUTS_AT_ONCE = 125;

    private static final String ROLE =
            """
            {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"r%d"},\
            "rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]}
            """;

    private final Run run;
    private final Cluster cluster;
    private final int rounds;

    private CommandsBench(Run run, Cluster cluster, int rounds) {
        this.run = run;
        this.cluster = cluster;
        this.rounds = rounds;
    }

    public static void run(Run run) throws IOException, InterruptedException {
        int rounds = run.rounds(7, 3);
        int roles = run.size(2_000, 2_000, 10);
        int keys = run.size(40_000, 40_000, PUTS_AT_ONCE);
        String method =
                """
                Both sides' commands use one `up` with one member, over TLS. `export` is `registry export`
                of a namespace with %,d Roles, beside `kubectl get roles -o yaml`. Then etcd gets %,d
                values of 1 kB, for etcdctl's `get --prefix` and `snapshot save`, and etcdutl's `snapshot
                status` and `restore`. Each `more` leaves out the start: it is the time less that of the
                same command with one Role, or before those values. Rounds: %d, in turn.
                """
                        .formatted(roles, keys, rounds);
        run.measure(
                Section.COMMANDS,
                run.programs().theirs("etcd").name(),
                method,
                figures -> {
                    try (Cluster cluster = Cluster.fresh(run, true, 1, 2)) {
                        cluster.start();
                        CommandsBench bench = new CommandsBench(run, cluster, rounds);
                        bench.export(figures.beside("kubectl 1.34.3"), roles);
                        bench.bulk(figures, keys);
                    }
                });
    }

    private void export(Figures figures, int roles) throws IOException, InterruptedException {
        createRoles("few", 1);
        createRoles("many", roles);
        for (int turn = 0; turn < 2 * rounds; turn++) {
            boolean our = turn % 2 == 0;
            String line =
                    our ? "jarnetes registry export ns/" : "kubectl get roles -o yaml --namespace=";
            add(figures, "export", our, time(our, line + "many"), time(our, line + "few"));
        }
    }

    private void createRoles(String namespace, int count) throws IOException, InterruptedException {
        Path file = cluster.folder.resolve("roles.json");
        Files.writeString(
                file,
                IntStream.range(0, count).mapToObj(ROLE::formatted).collect(Collectors.joining()));
        cluster.kubectl("create", "namespace", namespace);
        cluster.kubectl("create", "--namespace=" + namespace, "--filename=" + file);
    }

    private void bulk(Figures figures, int keys) throws IOException, InterruptedException {
        double[] smallSaves = new double[2 * rounds];
        for (int turn = 0; turn < smallSaves.length; turn++) {
            smallSaves[turn] = time(turn % 2 == 0, "etcdctl snapshot save small.db");
        }
        putValues(keys);
        for (int turn = 0; turn < smallSaves.length; turn++) {
            boolean our = turn % 2 == 0;
            String get = "etcdctl get --prefix ";
            add(figures, "get", our, time(our, get + "/bulk/"), time(our, get + "/none/"));
            add(
                    figures,
                    "save",
                    our,
                    time(our, "etcdctl snapshot save large.db"),
                    smallSaves[turn]);
            String status = "etcdutl snapshot status ";
            add(
                    figures,
                    "status",
                    our,
                    time(our, status + "large.db"),
                    time(our, status + "small.db"));
            add(figures, "restore", our, restore(our, "large.db"), restore(our, "small.db"));
        }
    }

    private void putValues(int keys) throws IOException, InterruptedException {
        Random random = new Random(1);
        byte[] value = new byte[VALUE_BYTES / 2];
        for (int first = 0; first < keys; first += PUTS_AT_ONCE) {
            StringBuilder txn = new StringBuilder("\n");
            for (int key = first; key < first + PUTS_AT_ONCE; key++) {
                random.nextBytes(value);
                txn.append("put /bulk/%d %s\n".formatted(key, HexFormat.of().formatHex(value)));
            }
            Files.writeString(cluster.folder.resolve("txn"), txn.append("\n\n"));
            time(false, "etcdctl txn < txn");
        }
    }

    private double restore(boolean our, String snapshot) throws IOException, InterruptedException {
        double millis = time(our, "etcdutl snapshot restore --data-dir=restored " + snapshot);
        Folders.delete(cluster.folder.resolve("restored"));
        return millis;
    }

    private static void add(Figures figures, String step, boolean our, double large, double small) {
        figures.add("commands." + step, "ms", our, large);
        figures.add("commands." + step + ".more", "ms", our, large - small);
    }

    /**
     * Runs a line in the cluster's folder and with its variables, and returns the milliseconds.
     *
     * @param line begins with the name of a program, which is taken from one side
     */
    private double time(boolean our, String line) throws IOException, InterruptedException {
        String[] parts = line.split(" ", 2);
        String program =
                our
                        ? run.programs().cache().resolve("bin/" + parts[0]).toString()
                        : run.programs().upstream(parts[0]);
        String script = "cd \"$0\" && . data/jarnetes.env && \"$1\" " + parts[1] + " > /dev/null";
        long began = System.nanoTime();
        Processes.output(List.of("bash", "-c", script, cluster.folder.toString(), program));
        return Processes.millisSince(began);
    }
}
