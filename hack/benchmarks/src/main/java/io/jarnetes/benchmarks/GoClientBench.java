package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.List;

/** {@code hack/bench go-client}: three members after a long load, as clients in Go see them. */
final class GoClientBench {
    private static final List<String> OPERATIONS = List.of("put", "get");

    private final Run run;
    private final int fillMillis;
    private final int firstMillis;
    private final int roundMillis;
    private final int rounds;

    GoClientBench(Run run) {
        this.run = run;
        fillMillis = run.size(40_000, 40_000, 200);
        firstMillis = run.size(4_000, 4_000, 200);
        roundMillis = run.size(4_000, 1_000, 200);
        rounds = run.rounds(5, 3);
    }

    void run() throws IOException, InterruptedException {
        String method =
                """
                Three members as processes, and %d clients of etcd's Go library on %d connections,
                four to each member. Reads are linearizable. Each side gets %,d ms of puts, and then
                %,d ms of each operation (`first`). Rounds after that: %d of %,d ms, in turn.
                `client.cpu` is what the clients themselves take from the shared processors. `java`
                is the load generator of `cluster.three` on these same members.
                """
                        .formatted(
                                GoLoad.CLIENTS,
                                GoLoad.CONNECTIONS,
                                fillMillis,
                                firstMillis,
                                rounds,
                                roundMillis);
        run.measure(Section.GO_CLIENT, run.programs().theirs("etcd").name(), method, this::measure);
    }

    private void measure(Figures figures) throws IOException, InterruptedException {
        try (Fleet ours = ClusterBench.start(run, run.programs().ours("etcd"), 3);
                Fleet theirs = ClusterBench.start(run, run.programs().theirs("etcd"), 3)) {
            fill(figures, ours, true);
            fill(figures, theirs, false);
            for (String operation : OPERATIONS) {
                // The first round of the Java generator warms it up.
                java(theirs, operation);
                for (int round = 0; round < rounds; round++) {
                    round(figures, ours, true, operation);
                    round(figures, theirs, false, operation);
                }
            }
        }
    }

    private void fill(Figures figures, Fleet fleet, boolean our)
            throws IOException, InterruptedException {
        GoLoad.run(run, fleet, "put", GoLoad.CLIENTS, fillMillis);
        for (String operation : OPERATIONS) {
            Sample first = GoLoad.run(run, fleet, operation, GoLoad.CLIENTS, firstMillis).sample();
            figures.add("go." + operation + ".first.rate", "/s", our, first.rate());
        }
    }

    private void round(Figures figures, Fleet fleet, boolean our, String operation)
            throws IOException, InterruptedException {
        String name = "go." + operation;
        GoLoad load = GoLoad.run(run, fleet, operation, GoLoad.CLIENTS, roundMillis);
        load.sample().addTo(figures, name, our);
        figures.add(name + ".client.cpu", Sample.CPU_UNIT, our, load.clientCpu());
        Sample java = java(fleet, operation);
        figures.add(name + ".java.rate", "/s", our, java.rate());
        figures.add(name + ".java.cpu", Sample.CPU_UNIT, our, java.cpu());
    }

    private Sample java(Fleet fleet, String operation) throws InterruptedException {
        Workload workload = operation.equals("put") ? Workload.put() : Workload.get(false);
        return ClusterBench.sample(run, workload, GoLoad.CLIENTS, fleet, roundMillis);
    }
}
