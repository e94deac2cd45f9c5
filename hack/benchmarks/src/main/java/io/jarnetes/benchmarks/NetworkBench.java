package io.jarnetes.benchmarks;

import io.jarnetes.base.FreePorts;
import io.jarnetes.benchmarks.apiserver.ApiServers;
import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code hack/bench network}: three members and two API servers, as if on five machines. */
final class NetworkBench {
    private static final int MEMBERS = 3;
    private static final int SERVERS = 2;
    private static final int ROUND_TRIP_MILLIS = 5;

    private final Run run;
    private final int warmUpMillis;
    private final int roundMillis;
    private final int rounds;

    /** Keeps the servers under one kind of load. */
    private interface Clients {
        Sample runFor(int millis) throws IOException, InterruptedException;
    }

    /**
     * @param servers the IDs of the processes that do the work
     */
    private record Step(String name, Clients clients, List<Long> servers) {}

    NetworkBench(Run run) {
        this.run = run;
        warmUpMillis = run.size(20_000, 5_000, 100);
        roundMillis = run.size(3_000, 1_000, 200);
        rounds = run.rounds(5, 3);
    }

    void run() throws IOException, InterruptedException {
        String method =
                """
                Three members and two API servers, all ours or all upstream's, each in a network
                namespace. A relay for TCP adds %d ms to a round trip between any two; `roundtrip` is
                what one really takes in the rounds. Clients pass the relay without a delay. All
                share this machine's processors, which limit the rates.

                `etcd` has %d clients of the Go library, or one for each member (`alone`): puts,
                linearizable reads, and renewals of leases. `api` has 64 clients on both servers:
                they create and read ConfigMaps, and update Leases as kubelets do. Its CPU time
                includes etcd's. Each operation runs for %,d ms to warm up. Rounds: %d of %,d ms.
                Five JVMs may still be compiling by then; `cpu.work` leaves out their compilers.
                """
                        .formatted(
                                ROUND_TRIP_MILLIS,
                                GoLoad.CLIENTS,
                                warmUpMillis,
                                rounds,
                                roundMillis);
        String peer =
                program("etcd", false).name() + ", " + program("kube-apiserver", false).name();
        run.measure(
                Section.NETWORK,
                peer,
                method,
                figures -> {
                    measure(figures, true);
                    measure(figures, false);
                });
        if (run.wants(Section.RENEWALS)) {
            renewals(run.programs().etcd36());
        }
    }

    private void renewals(Contender theirs) throws IOException, InterruptedException {
        String method =
                """
                Three members as above, without API servers. %d clients of the Go library renew
                their leases for %,d ms to warm up. Rounds: %d of %,d ms.
                """
                        .formatted(GoLoad.CLIENTS, warmUpMillis, rounds, roundMillis);
        run.measure(
                Section.RENEWALS,
                theirs.name(),
                method,
                figures -> {
                    renewals(figures, program("etcd", true), true);
                    renewals(figures, theirs, false);
                });
    }

    private void renewals(Figures figures, Contender etcd, boolean our)
            throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.take(2 * MEMBERS);
        try (Machines machines = new Machines(run.programs(), ROUND_TRIP_MILLIS, byMachine(ports));
                Fleet fleet = fleet(etcd, ports)) {
            launch(fleet, machines);
            Step step = etcdStep("network.renew", "renew", fleet);
            step.clients.runFor(warmUpMillis);
            for (int round = 0; round < rounds; round++) {
                round(figures, our, step);
            }
        }
    }

    private Fleet fleet(Contender etcd, List<Integer> ports) throws IOException {
        Path folder = Files.createTempDirectory(run.work(), "members");
        return new Fleet(
                etcd,
                folder,
                ports.subList(0, 2 * MEMBERS),
                false,
                run.loops(),
                ClusterBench.FLAGS);
    }

    private static void launch(Fleet fleet, Machines machines)
            throws IOException, InterruptedException {
        for (int i = 0; i < MEMBERS; i++) {
            fleet.launch(i, machines.on(i, fleet.contender()));
        }
        fleet.awaitPut();
    }

    private Step etcdStep(String name, String operation, Fleet fleet) {
        return new Step(
                name,
                millis -> GoLoad.run(run, fleet, operation, GoLoad.CLIENTS, millis).sample(),
                fleet.pids());
    }

    private Contender program(String name, boolean our) throws IOException, InterruptedException {
        return our ? run.programs().ours(name) : run.programs().theirs(name);
    }

    private void measure(Figures figures, boolean our) throws IOException, InterruptedException {
        Contender etcd = program("etcd", our);
        List<Integer> ports = FreePorts.take(2 * MEMBERS + SERVERS);
        try (Machines machines = new Machines(run.programs(), ROUND_TRIP_MILLIS, byMachine(ports));
                Fleet fleet = fleet(etcd, ports);
                ApiServers api = new ApiServers(run, fleet.endpoints(), fleet::cpuMicros)) {
            launch(fleet, machines);
            for (int i = 0; i < SERVERS; i++) {
                api.start(
                        machines.on(MEMBERS + i, program("kube-apiserver", our)),
                        ports.get(2 * MEMBERS + i));
            }
            load(figures, our, machines, steps(fleet, api));
            alone(figures, our, machines, fleet);
            figures.add("network.etcd.rss", "MiB", our, fleet.rssMib());
            figures.add("network.api.rss", "MiB", our, api.rssMib());
        }
    }

    /** The members' client ports come first, then their peer ports, then the API servers' ports. */
    private static List<List<Integer>> byMachine(List<Integer> ports) {
        return Stream.concat(
                        IntStream.range(0, MEMBERS)
                                .mapToObj(i -> List.of(ports.get(i), ports.get(MEMBERS + i))),
                        ports.stream().skip(2 * MEMBERS).map(List::of))
                .toList();
    }

    private List<Step> steps(Fleet fleet, ApiServers api) {
        List<Step> steps = new ArrayList<>();
        for (String operation : List.of("put", "get", "renew")) {
            steps.add(etcdStep("network.etcd." + operation, operation, fleet));
        }
        List<Long> all = Stream.concat(fleet.pids().stream(), api.pids().stream()).toList();
        steps.add(new Step("network.api.create", api::create, all));
        steps.add(new Step("network.api.get", api::get, all));
        steps.add(new Step("network.api.renew", api::renew, all));
        return steps;
    }

    private void load(Figures figures, boolean our, Machines machines, List<Step> steps)
            throws IOException, InterruptedException {
        for (Step step : steps) {
            step.clients.runFor(warmUpMillis);
        }
        // Drops the round trips until now.
        machines.roundTripMillis();
        for (int round = 0; round < rounds; round++) {
            for (Step step : steps) {
                round(figures, our, step);
            }
            figures.add("network.roundtrip", "ms", our, machines.roundTripMillis());
        }
    }

    private void round(Figures figures, boolean our, Step step)
            throws IOException, InterruptedException {
        Cpu before = Cpu.of(step.servers);
        Sample sample = step.clients.runFor(roundMillis);
        Cpu after = Cpu.of(step.servers);
        sample.addTo(figures, step.name, our);
        // When a compiler thread ends, all its past time looks like work.
        double share = Math.min(1, (after.work - before.work) / (after.all - before.all));
        figures.add(step.name + ".cpu.work", Sample.CPU_UNIT, our, sample.cpu() * share);
    }

    /** The CPU time of some processes, with their compilers and without. */
    private record Cpu(double all, double work) {
        static Cpu of(List<Long> pids) throws IOException {
            double all = 0;
            double work = 0;
            for (long pid : pids) {
                all += Proc.cpuMicros(pid);
                work += Proc.cpuMicrosWithoutCompilers(pid);
            }
            return new Cpu(all, work);
        }
    }

    /** With few clients nothing queues, so the times show the round trips of each operation. */
    private void alone(Figures figures, boolean our, Machines machines, Fleet fleet)
            throws IOException, InterruptedException {
        for (String operation : List.of("put", "get")) {
            Sample sample = GoLoad.run(run, fleet, operation, MEMBERS, roundMillis).sample();
            figures.add("network.etcd." + operation + ".alone.p50", "ms", our, sample.p50());
        }
        figures.add("network.roundtrip.alone", "ms", our, machines.roundTripMillis());
    }
}
