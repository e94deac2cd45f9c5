package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Programs;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * {@code hack/bench cluster}: measures clusters of one and of three members from a client's view.
 */
final class ClusterBench {
    private static final int WATCHERS = 100;

    /**
     * Both sides get etcd 3.5's snapshot count: by default ours keeps fewer entries, and so needs
     * less memory.
     */
    static final List<String> FLAGS =
            List.of("--quota-backend-bytes=8589934592", "--snapshot-count=100000");

    private final Run run;
    private final Contender ours;
    private final Contender theirs;
    private final int rounds;
    private final int measureMillis;
    private final int puts;
    private final String method;

    ClusterBench(Run run) throws IOException, InterruptedException {
        this.run = run;
        ours = run.programs().ours("etcd");
        theirs = run.programs().theirs("etcd");
        rounds = run.rounds(5, 3);
        measureMillis = run.size(1_500, 600, 200);
        puts = run.size(150_000, 150_000, 500);
        method =
                """
                Each side first gets %,d puts of 256 bytes, after which its memory is measured.
                The number in a name is that of the clients. Rounds: %d of %,d ms, in turn.
                """
                        .formatted(puts, rounds, measureMillis);
    }

    void run() throws IOException, InterruptedException {
        if (run.wants(Section.WRITES, Section.READS)) {
            try (Fleet a = start(run, ours, 1);
                    Fleet b = start(run, theirs, 1)) {
                Side our = fill(a, true);
                Side their = fill(b, false);
                run.measure(
                        Section.WRITES,
                        theirs.name(),
                        method,
                        figures -> {
                            writes(new Pair(figures, "cluster.one", our, their));
                            moreMemory(figures);
                        });
                run.measure(
                        Section.READS,
                        theirs.name(),
                        method,
                        figures -> reads(new Pair(figures, "cluster.one", our, their)));
            }
        }
        if (run.wants(Section.TOGETHER, Section.THREE)) {
            try (Fleet b = start(run, theirs, 3)) {
                Side their = fill(b, false);
                run.measure(
                        Section.TOGETHER,
                        theirs.name(),
                        method + "Upstream has three processes.",
                        figures -> together(figures, their));
                run.measure(Section.THREE, theirs.name(), method, figures -> three(figures, their));
            }
        }
        failover();
    }

    static Fleet start(Run run, Contender contender, int members)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(run.work(), "members");
        return Fleet.start(contender, folder, members, run.loops(), FLAGS);
    }

    /** A cluster, with its memory after the puts that every cluster gets. */
    private record Side(Fleet fleet, boolean our, double rssMib) {}

    private Side fill(Fleet fleet, boolean our) throws InterruptedException {
        try (Connections connections = fleet.connect(12)) {
            Load.run(Workload.put(), connections, 100, puts);
        }
        return new Side(fleet, our, fleet.rssMib());
    }

    private void writes(Pair pair) throws InterruptedException {
        pair.memory();
        pair.compare("put", Workload.put(), 1, 100, 1000);
        pair.compare("txn", Workload.txn(), 100);
        pair.compare("lease", Workload.lease(), 100);
    }

    /** Memory can be measured only once for each member, so the other rounds take new ones. */
    private void moreMemory(Figures figures) throws IOException, InterruptedException {
        for (int turn = 2; turn < 2 * rounds; turn++) {
            boolean our = turn % 2 == 0;
            try (Fleet member = start(run, our ? ours : theirs, 1)) {
                figures.add("cluster.one.rss", "MiB", our, fill(member, our).rssMib);
            }
        }
    }

    private void reads(Pair pair) throws InterruptedException {
        pair.compare("get", Workload.get(false), 1, 100, 1000);
        pair.compare("serializable", Workload.get(true), 100, 1000);
        pair.watch();
    }

    /** Compares three members in one JVM, as in {@code up}, with three processes. */
    private void together(Figures figures, Side their) throws IOException, InterruptedException {
        Programs programs = run.programs();
        Contender members =
                new Contender(
                        "Jarnetes, one JVM",
                        programs.running(programs.javaFor("etcd"), Members.class));
        try (Fleet a =
                Fleet.startTogether(
                        members, run.work().resolve("together"), 3, run.loops(), FLAGS)) {
            Pair pair = new Pair(figures, "cluster.together", fill(a, true), their);
            pair.memory();
            pair.compare("put", Workload.put(), 100, 1000);
        }
    }

    private void three(Figures figures, Side their) throws IOException, InterruptedException {
        try (Fleet a = start(run, ours, 3)) {
            Pair pair = new Pair(figures, "cluster.three", fill(a, true), their);
            pair.memory();
            pair.compare("put", Workload.put(), 1, 100, 1000);
            pair.compare("get", Workload.get(false), 100);
            pair.compare("serializable", Workload.get(true), 100);
        }
    }

    /** Uses new clusters, because a killed member of a filled one takes long to come back. */
    private void failover() throws IOException, InterruptedException {
        int kills = run.rounds(7, 3);
        run.measure(
                Section.FAILOVER,
                theirs.name(),
                "From `kill -9` of the leader to the next put. Rounds: " + kills + ".",
                figures -> {
                    try (Fleet a = start(run, ours, 3);
                            Fleet b = start(run, theirs, 3)) {
                        new Failover(figures, run.loops()).run(kills, a, b);
                    }
                });
    }

    /** Two clusters that run at the same time, and get the load in turn. */
    private final class Pair {
        private final Figures figures;
        private final String prefix;
        private final List<Side> sides;

        Pair(Figures figures, String prefix, Side our, Side their) {
            this.figures = figures;
            this.prefix = prefix;
            this.sides = List.of(our, their);
        }

        void memory() {
            sides.forEach(side -> figures.add(prefix + ".rss", "MiB", side.our, side.rssMib));
        }

        void compare(String operation, Workload workload, int... clientCounts)
                throws InterruptedException {
            // Filling has already warmed up the compilers for puts.
            if (!operation.equals("put")) {
                for (Side side : sides) {
                    sample(run, workload, 100, side.fleet, run.size(4_000, 1_000, 200));
                }
            }
            for (int clients : clientCounts) {
                String name = prefix + "." + operation + "." + clients;
                for (int round = 0; round < rounds; round++) {
                    for (Side side : sides) {
                        sample(run, workload, clients, side.fleet, measureMillis)
                                .addTo(figures, name, side.our);
                    }
                }
            }
        }

        void watch() throws InterruptedException {
            String name = prefix + ".watch." + WATCHERS;
            for (int round = 0; round < rounds; round++) {
                for (Side side : sides) {
                    try (Connections all = side.fleet.connect(10);
                            WatchLoad load = WatchLoad.start(all, WATCHERS)) {
                        rampUp(run);
                        Sample sample = load.measure(measureMillis, side.fleet::cpuMicros);
                        figures.add(name + ".rate", "events/s", side.our, sample.rate());
                        figures.add(name + ".cpu", "µs per event", side.our, sample.cpu());
                    }
                }
            }
        }
    }

    static Sample sample(Run run, Workload workload, int clients, Fleet fleet, int millis)
            throws InterruptedException {
        int connections = Math.min(clients, fleet.ports().size() == 1 ? 10 : 12);
        try (Connections all = fleet.connect(connections);
                Load load = Load.start(workload, all, clients)) {
            rampUp(run);
            return load.measure(millis, fleet::cpuMicros);
        }
    }

    private static void rampUp(Run run) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(run.size(300, 200, 0));
    }
}
