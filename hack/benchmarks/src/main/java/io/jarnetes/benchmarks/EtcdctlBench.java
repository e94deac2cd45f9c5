package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code hack/bench etcdctl}: how long one call takes, without TLS and against {@code up}. */
final class EtcdctlBench {
    /** These rounds aren't counted: a new {@code up} is slow to answer its first handshakes. */
    private static final int WARM_UP_ROUNDS = 5;

    /** Runs a command with the variables of file $0. The shell prints its user and system time. */
    private static final String TIMED = ". \"$0\"; TIMEFORMAT='%3R %3U %3S'; time \"$@\"";

    private static final Path NO_VARIABLES = Path.of("/dev/null");

    private final Run run;
    private final String ours;
    private final String theirs;
    private final int rounds;

    private record Times(double wallMillis, double cpuMillis) {}

    private EtcdctlBench(Run run) {
        this.run = run;
        ours = run.programs().cache().resolve("bin/etcdctl").toString();
        theirs =
                run.programs().against()
                        ? run.programs().earlier().top().resolve("bin/etcdctl").toString()
                        : run.programs().upstream("etcdctl");
        rounds = run.rounds(20, 20);
    }

    static void run(Run run) throws IOException, InterruptedException {
        Contender etcd = run.programs().theirs("etcd");
        EtcdctlBench bench = new EtcdctlBench(run);
        String method =
                """
                `etcdctl get foo`, until the process ends. `get` asks one member without TLS.
                `get.tls` asks a default `up` with the variables of its jarnetes.env: three
                endpoints, TLS and a client certificate. `cpu` is the user and system time of the
                call, and `cpu.plain` compares it with our own call without TLS. Rounds: %d, in turn.
                """
                        .formatted(bench.rounds);
        run.measure(
                Section.ETCDCTL,
                etcd.name(),
                method,
                figures -> {
                    try (Fleet member = Fleet.start(etcd, run.work(), 1, run.loops(), List.of())) {
                        String endpoint =
                                "--endpoints=http://127.0.0.1:" + member.ports().getFirst();
                        bench.withoutTls(figures, endpoint);
                        bench.againstUp(figures, endpoint);
                    }
                });
    }

    private void withoutTls(Figures figures, String endpoint)
            throws IOException, InterruptedException {
        Processes.output(List.of(theirs, endpoint, "put", "foo", "bar"));
        get(NO_VARIABLES, ours, endpoint);
        for (int round = 0; round < rounds; round++) {
            figures.add("etcdctl.get", "ms", true, get(NO_VARIABLES, ours, endpoint).wallMillis);
            figures.add("etcdctl.get", "ms", false, get(NO_VARIABLES, theirs, endpoint).wallMillis);
        }
    }

    private void againstUp(Figures figures, String plainEndpoint)
            throws IOException, InterruptedException {
        Path data = run.work().resolve("up");
        List<String> command = run.programs().ours("up").command();
        Process up =
                new ProcessBuilder(
                                Processes.plus(command, "--data-dir=" + data, "--ephemeral-ports"))
                        .redirectErrorStream(true)
                        .start();
        try (BufferedReader output = up.inputReader()) {
            if (output.lines().noneMatch(line -> line.startsWith("ready in"))) {
                throw new IOException("up has ended before it was ready");
            }
            withTls(figures, data.resolve("jarnetes.env"), plainEndpoint);
        } finally {
            up.destroyForcibly().waitFor();
        }
    }

    private void withTls(Figures figures, Path variables, String plainEndpoint)
            throws IOException, InterruptedException {
        Processes.output(timed(variables, theirs, "put", "foo", "bar"));
        for (int round = 0; round < Math.min(WARM_UP_ROUNDS, rounds); round++) {
            get(variables, ours);
            get(variables, theirs);
        }
        Figures own = figures.besideItself("our call without TLS");
        for (int round = 0; round < rounds; round++) {
            Times our = get(variables, ours);
            Times their = get(variables, theirs);
            Times plain = get(NO_VARIABLES, ours, plainEndpoint);
            figures.add("etcdctl.get.tls", "ms", true, our.wallMillis);
            figures.add("etcdctl.get.tls", "ms", false, their.wallMillis);
            figures.add("etcdctl.get.tls.cpu", "ms", true, our.cpuMillis);
            figures.add("etcdctl.get.tls.cpu", "ms", false, their.cpuMillis);
            own.add("etcdctl.get.tls.cpu.plain", "ms", true, our.cpuMillis);
            own.add("etcdctl.get.tls.cpu.plain", "ms", false, plain.cpuMillis);
        }
    }

    private static List<String> timed(Path variables, String... command) {
        return Processes.plus(List.of("bash", "-c", TIMED, variables.toString()), command);
    }

    /**
     * @param etcdctl the program and its flags
     */
    private static Times get(Path variables, String... etcdctl)
            throws IOException, InterruptedException {
        String said =
                Processes.output(
                        Processes.plus(
                                timed(variables, etcdctl), "get", "foo", "--print-value-only"));
        List<String> lines = said.lines().toList();
        if (lines.size() < 2 || !lines.get(lines.size() - 2).equals("bar")) {
            throw new IllegalStateException(etcdctl[0] + " said " + said);
        }
        // Seconds with three decimals, whose separator depends on the locale.
        String[] millis = lines.getLast().replaceAll("[.,]", "").split(" ", -1);
        return new Times(
                Double.parseDouble(millis[0]),
                Double.parseDouble(millis[1]) + Double.parseDouble(millis[2]));
    }
}
