package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code hack/bench definitions}: a restart with many large CustomResourceDefinitions. */
public final class DefinitionsBench {
    private static final int GROUP_SIZE = 10;
    private static final String DESCRIPTION =
            """
            "description":"What this field means, in as many words as the definitions of operators \
            usually spend on one: who sets it, what its default is, and when it may change."\
            """;
    private static final String SCHEMA =
            "{\"type\":\"object\",\"properties\":{\"spec\":%s,\"status\":%s}}"
                    .formatted(schema(3), schema(2));

    private final Run run;
    private final int count;

    public DefinitionsBench(Run run) {
        this.run = run;
        count = run.options().number("--definitions", run.size(1_000, 1_000, GROUP_SIZE));
    }

    /** Creates both sides' data directories, which later runs copy. */
    public void prepare() throws IOException, InterruptedException {
        filled(true);
        filled(false);
    }

    public void run() throws IOException, InterruptedException {
        int rounds = run.rounds(11, 3);
        int peerRounds = run.rounds(3, 1);
        String method =
                """
                A restart of three members with %,d definitions, each with a schema of %d kB: until
                ready, until kubectl has listed a custom resource (`served`), until a second call has
                read `/apis`, which needs all definitions (`discovered`), and the memory by then.
                Without definitions, kubectl lists the nodes. Rounds: %d of ours, then %d of upstream.
                """
                        .formatted(count, SCHEMA.length() / 1000, rounds, peerRounds);
        run.measure(
                Section.DEFINITIONS,
                Cluster.peer(run),
                method,
                figures -> {
                    Figures own = figures.besideItself("ours without definitions");
                    try (Cluster without = Cluster.fresh(run, true, 3, 2);
                            Cluster with = copy(true)) {
                        without.start();
                        without.stop();
                        for (int round = 0; round < rounds; round++) {
                            restart(without, "/api/v1/nodes").addOwn(own, false);
                            Restart restart = restart(with, path(count - 1));
                            restart.addOwn(own, true);
                            restart.add(figures, true);
                        }
                    }
                    try (Cluster with = copy(false)) {
                        for (int round = 0; round < peerRounds; round++) {
                            restart(with, path(count - 1)).add(figures, false);
                        }
                    }
                });
    }

    private record Restart(
            double readyMillis, double servedMillis, double discoveredMillis, double rssMib) {
        void add(Figures figures, boolean our) {
            figures.add("definitions.restart.ready", "ms", our, readyMillis);
            figures.add("definitions.restart.served", "ms", our, servedMillis);
            figures.add("definitions.restart.rss", "MiB", our, rssMib);
        }

        void addOwn(Figures figures, boolean with) {
            figures.add("definitions.start", "ms", with, readyMillis);
            figures.add("definitions.served", "ms", with, servedMillis);
            figures.add("definitions.discovered", "ms", with, discoveredMillis);
        }
    }

    private static Restart restart(Cluster cluster, String path)
            throws IOException, InterruptedException {
        double ready = cluster.start();
        long began = System.nanoTime();
        cluster.awaitKubectl("get", "--raw", path);
        double served = ready + Processes.millisSince(began);
        cluster.awaitKubectl("get", "--raw", "/apis");
        Restart restart =
                new Restart(ready, served, ready + Processes.millisSince(began), cluster.rssMib());
        cluster.stop();
        return restart;
    }

    private Cluster copy(boolean our) throws IOException, InterruptedException {
        Path filled = filled(our);
        return Cluster.in(
                Folders.copy(filled, run.work().resolve(filled.getFileName())), run, our, 3, 2);
    }

    private Path filled(boolean our) throws IOException, InterruptedException {
        String name = "definitions-" + count + (our ? "-ours" : "-upstream");
        return Folders.once(
                run.programs().cache().resolve(name),
                folder -> {
                    try (Cluster cluster = Cluster.in(folder, run, our, 3, 2)) {
                        cluster.start();
                        // Upstream's garbage collector would watch each new kind, which slows the
                        // filling.
                        cluster.kill(UpstreamCluster.CLIENTS::contains);
                        Path file =
                                Files.write(
                                        run.work().resolve("definitions.json"),
                                        IntStream.range(0, count)
                                                .mapToObj(DefinitionsBench::definition)
                                                .toList());
                        cluster.kubectl("create", "--validate=false", "-f", file.toString());
                        cluster.awaitKubectl("get", "--raw", path(count - 1));
                        cluster.stop();
                    }
                });
    }

    private static String group(int number) {
        return "group" + number / GROUP_SIZE + ".example.com";
    }

    private static String path(int number) {
        return "/apis/" + group(number) + "/v1/things" + number;
    }

    private static String definition(int number) {
        return """
        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
        "metadata":{"name":"things%1$d.%2$s"},"spec":{"group":"%2$s","scope":"Cluster",
        "names":{"plural":"things%1$d","kind":"Thing%1$d"},"versions":[{"name":"v1",
        "served":true,"storage":true,"schema":{"openAPIV3Schema":%3$s}}]}}
        """
                .formatted(number, group(number), SCHEMA);
    }

    /** A tree of described fields, seven at each level. */
    private static String schema(int depth) {
        if (depth == 0) {
            return "{\"type\":\"string\"," + DESCRIPTION + "}";
        }
        String child = schema(depth - 1);
        String fields =
                IntStream.rangeClosed(1, 7)
                        .mapToObj(i -> "\"field" + i + "\":" + child)
                        .collect(Collectors.joining(","));
        return "{\"type\":\"object\"," + DESCRIPTION + ",\"properties\":{" + fields + "}}";
    }
}
