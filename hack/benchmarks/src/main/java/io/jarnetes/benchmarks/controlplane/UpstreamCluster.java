package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.apiserver.ApiReader;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Upstream's programs with the flags of {@code up --print-commands}, and our simulated nodes. */
final class UpstreamCluster extends Cluster {
    private static final long TRY_MILLIS = 50;
    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/";
    static final List<String> CLIENTS = List.of("kube-controller-manager", "kube-scheduler");
    private static final Pattern READY = Pattern.compile("\"type\":\"Ready\",\"status\":\"True\"");

    UpstreamCluster(Run run, Path folder, int members, int nodes) throws IOException {
        super(run, folder, members, nodes);
    }

    /** Each program starts as soon as its server is ready, so that none waits in a back-off. */
    @Override
    double start() throws IOException, InterruptedException {
        UpstreamCommands commands = commands();
        try (ApiReader api =
                new ApiReader(run.loops(), folder.resolve("data/pki"), commands.apiserverPort())) {
            long began = System.nanoTime();
            for (Path log : launch(commands, "etcd")) {
                awaitLine(log, "ready to serve client requests");
            }
            launch(commands, "kube-apiserver");
            awaitObject(api, "/readyz", _ -> true);
            for (String program : CLIENTS) {
                launch(commands, program);
            }
            launch(commands, "node");
            // These are the checks of `up`.
            for (String program : CLIENTS) {
                if (!commands.of(program).getFirst().contains("--leader-elect=false")) {
                    awaitObject(api, LEASES + program, _ -> true);
                }
            }
            for (int node = 0; node < nodes; node++) {
                awaitObject(api, "/api/v1/nodes/node-" + node, READY.asPredicate());
            }
            awaitObject(api, "/api/v1/namespaces/default/serviceaccounts/default", _ -> true);
            return Processes.millisSince(began);
        }
    }

    private void awaitObject(ApiReader api, String path, Predicate<String> wanted)
            throws IOException, InterruptedException {
        await(path, TRY_MILLIS, () -> api.get(path).filter(wanted).isPresent());
    }

    private List<Path> launch(UpstreamCommands commands, String program) throws IOException {
        List<String> command =
                program.equals("node")
                        ? run.programs().ours(program).command()
                        : List.of(run.programs().upstream(program));
        List<Path> logs = new ArrayList<>();
        for (List<String> args : commands.of(program)) {
            logs.add(spawn(program, Processes.plus(command, args.toArray(String[]::new))));
        }
        return logs;
    }

    /** The folder keeps the commands, with their ports. Paths are relative, so it can be copied. */
    private UpstreamCommands commands() throws IOException, InterruptedException {
        Path file = folder.resolve("commands");
        if (!Files.exists(file)) {
            String printed =
                    Processes.output(Processes.plus(up(), "--print-commands"))
                            .replace(folder + "/", "");
            String[] init =
                    new UpstreamCommands(printed)
                            .of("pki").getFirst().stream()
                                    .map(word -> word.replace("--out=", "--out=" + folder + "/"))
                                    .toArray(String[]::new);
            Processes.output(Processes.plus(run.programs().ours("pki").command(), init));
            Files.writeString(file, printed);
        }
        return new UpstreamCommands(Files.readString(file));
    }
}
