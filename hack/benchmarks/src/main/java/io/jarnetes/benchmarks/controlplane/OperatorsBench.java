package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Programs;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** {@code hack/bench operators}: what the tests of an operator wait for in a new cluster. */
public final class OperatorsBench {
    private static final String GROUP = "plain.test";

    private final Run run;
    private final int busyLoops = Runtime.getRuntime().availableProcessors() * 3 / 2;

    private interface Round {
        void play(Figures figures, Cluster cluster, OperatorSteps steps)
                throws IOException, InterruptedException;
    }

    public OperatorsBench(Run run) {
        this.run = run;
    }

    public void run() throws IOException, InterruptedException {
        inNewClusters(
                Section.FIRST_USES,
                """
                As soon as a new cluster with one member is ready, in this order: a CRD until it is
                established; a server-side apply; a CRD with a CEL rule, until that has refused an
                object; the first request that reaches an admission webhook.
                """,
                OperatorsBench::firstUses);
        inNewClusters(
                Section.BUSY_CRD,
                """
                A new cluster's first CRD beside %d busy loops. `gap` is the time from the response until
                a watch gets a condition; the creator's `kubectl wait` can fall into it. Jarnetes delays
                its response to close that gap, so `gap.watched` begins with the watch's first event
                instead. `crd` and `polled` end when a GET has returned a condition, and begin with the
                request and with its response.
                """
                        .formatted(busyLoops),
                this::busyDefinition);
        int rounds = run.rounds(7, 3);
        String method =
                """
                The CPU time of `etcd --help` and `kube-apiserver --help` together, which envtest calls
                before each start. Rounds: %d.
                """
                        .formatted(rounds);
        run.measure(
                Section.PROBES,
                Cluster.peer(run),
                method,
                figures -> {
                    for (int round = 0; round < rounds; round++) {
                        probe(figures);
                    }
                });
    }

    private void inNewClusters(Section section, String method, Round round)
            throws IOException, InterruptedException {
        int rounds = run.rounds(7, 3);
        run.measure(
                section,
                Cluster.peer(run),
                method + "Rounds: " + rounds + ", in turn.",
                figures -> {
                    for (int turn = 0; turn < 2 * rounds; turn++) {
                        try (Cluster cluster = Cluster.fresh(run, turn % 2 == 0, 1, 1)) {
                            cluster.start();
                            try (OperatorSteps steps = new OperatorSteps(cluster)) {
                                round.play(figures, cluster, steps);
                            }
                        }
                    }
                });
    }

    private static void firstUses(Figures figures, Cluster cluster, OperatorSteps steps)
            throws IOException, InterruptedException {
        figures.add("operators.first.crd", "ms", cluster.our(), steps.define(GROUP, ""));
        figures.add("operators.first.apply", "ms", cluster.our(), steps.apply());
        figures.add("operators.first.cel", "ms", cluster.our(), steps.breakRule());
        figures.add("operators.first.webhook", "ms", cluster.our(), steps.callWebhook());
    }

    private void busyDefinition(Figures figures, Cluster cluster, OperatorSteps steps)
            throws IOException, InterruptedException {
        for (int i = 0; i < busyLoops; i++) {
            cluster.spawn("busy", List.of("sh", "-c", "while :; do :; done"));
        }
        CompletableFuture<OperatorSteps.Seen> watch = steps.watchConditions();
        double created = steps.create(GROUP, "");
        long responded = System.nanoTime();
        double polled = steps.awaitConditions(GROUP);
        OperatorSteps.Seen seen = watch.join();
        double gap = Math.max(0, seen.conditionNanos() - responded) / 1e6;
        double watched = (seen.conditionNanos() - seen.addedNanos()) / 1e6;
        figures.add("operators.busy.gap", "ms", cluster.our(), gap);
        figures.add("operators.busy.gap.watched", "ms", cluster.our(), watched);
        figures.add("operators.busy.crd", "ms", cluster.our(), created + polled);
        figures.add("operators.busy.polled", "ms", cluster.our(), polled);
    }

    private void probe(Figures figures) throws IOException, InterruptedException {
        Programs programs = run.programs();
        double ours = 0;
        double theirs = 0;
        double withJvm = 0;
        for (String name : List.of("etcd", "kube-apiserver")) {
            ours += helpCpuMillis(List.of(programs.cache().resolve("bin", name).toString()));
            theirs += helpCpuMillis(List.of(programs.upstream(name)));
            withJvm += helpCpuMillis(programs.ours(name).command());
        }
        figures.add("operators.probes.cpu", "ms", true, ours);
        figures.add("operators.probes.cpu", "ms", false, theirs);
        Figures own = figures.besideItself("`jarnetes PROGRAM --help`, which starts a JVM");
        own.add("operators.probes.cpu.ours", "ms", true, ours);
        own.add("operators.probes.cpu.ours", "ms", false, withJvm);
    }

    /** Java can't tell the CPU time of a process that has ended, but a shell can. */
    private static double helpCpuMillis(List<String> program)
            throws IOException, InterruptedException {
        String script = "TIMEFORMAT='%U %S'; time \"$0\" \"$@\" --help > /dev/null 2>&1";
        String seconds =
                Processes.output(
                        Processes.plus(
                                List.of("bash", "-c", script), program.toArray(String[]::new)));
        return 1e3
                * Stream.of(seconds.replace(',', '.').split(" "))
                        .mapToDouble(Double::parseDouble)
                        .sum();
    }
}
