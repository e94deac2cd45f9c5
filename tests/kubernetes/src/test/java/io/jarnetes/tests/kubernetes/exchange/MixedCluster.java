package io.jarnetes.tests.kubernetes.exchange;

import static io.jarnetes.tests.kubernetes.exchange.UpstreamProgram.API_SERVER;
import static io.jarnetes.tests.kubernetes.exchange.UpstreamProgram.CONTROLLER_MANAGER;
import static io.jarnetes.tests.kubernetes.exchange.UpstreamProgram.SCHEDULER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Our control plane, in which upstream's programs can replace ours. They get the command lines of
 * {@code up --print-commands}, without the marked flags.
 */
final class MixedCluster implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(4);

    private static final List<String> LEADERS = List.of(CONTROLLER_MANAGER, SCHEDULER);
    private static final List<String> CLIENTS = List.of(CONTROLLER_MANAGER, SCHEDULER, "node");
    private static final int REPORTED_LINES = 20;

    enum Maker {
        JARNETES,
        UPSTREAM
    }

    private final Map<String, UpstreamProgram> upstream = new HashMap<>();
    private final Path logs;
    private final String kubectl;
    private final ControlPlane ours;
    private final Tools tools;
    private final Printed printed;

    /** Starts with only our programs. */
    MixedCluster(Path dir, String storageMediaType) throws IOException {
        Path data = dir.resolve("data");
        logs = data.resolve("logs");
        kubectl = "kubectl --cache-dir=" + dir.resolve("cache") + " ";
        UpOptions options =
                new UpOptions(
                        ClusterSpec.ephemeral(data)
                                .withMembers(1)
                                .with(draft -> draft.storageMediaType = storageMediaType));
        // These tests compare stored objects, so a Pod must not depend on those that they delete.
        ours =
                ControlPlane.start(
                        options.withTemporaryData().withCheckedPods(false), Progress.silent());
        try {
            tools = Tools.ofUp(ours.kubeconfig()).patient();
            printed = Printed.of(dir, data);
        } catch (IOException | RuntimeException | Error e) {
            ours.close();
            throw e;
        }
    }

    Printed printed() {
        return printed;
    }

    Tools tools() {
        return tools;
    }

    ApiClient connect() throws IOException {
        return ApiClient.connect(KubeConfig.load(ours.kubeconfig()), "author");
    }

    String kubectl(String words) {
        return tools.ok(kubectl + words);
    }

    String etcdctl(String words) {
        return tools.ok("etcdctl --dial-timeout=4m --command-timeout=4m " + words);
    }

    /** Repeats a call of kubectl until its output is as wanted. */
    void until(String words, Predicate<String> wanted) {
        tools.until(
                kubectl + words,
                text -> {
                    upstream.forEach((name, program) ->
                            assertThat(program.process().isAlive())
                                    .as("upstream's %s runs", name)
                                    .isTrue());
                    return wanted.test(text);
                });
    }

    /** Stops all clients of the API server, so that objects stay as they are. */
    void stopClients() {
        CLIENTS.forEach(this::stop);
    }

    void startOurClients() {
        CLIENTS.forEach(ours::startComponent);
    }

    void startOurNodes() {
        ours.startComponent("node");
    }

    /** Stops all but etcd, and empties it. */
    void erase() {
        stopClients();
        stop(API_SERVER);
        etcdctl("del --prefix /registry/");
    }

    void useApiServer(Maker maker) throws IOException {
        stop(API_SERVER);
        start(API_SERVER, maker);
        until("get --raw /readyz", "ok"::equals);
    }

    void useControllersAndScheduler(Maker maker) throws IOException {
        LEADERS.forEach(this::stop);
        // Saves the wait for the leases to expire.
        kubectl("-n kube-system delete leases --ignore-not-found " + String.join(" ", LEADERS));
        for (String program : LEADERS) {
            start(program, maker);
        }
    }

    private void start(String program, Maker maker) throws IOException {
        switch (maker) {
            case JARNETES -> ours.startComponent(program);
            case UPSTREAM ->
                    upstream.put(
                            program,
                            UpstreamProgram.start(program, printed.unmarked(program), logs));
        }
    }

    private void stop(String program) {
        ours.stopComponent(program);
        UpstreamProgram running = upstream.remove(program);
        if (running != null) {
            running.close();
        }
    }

    List<String> log(String file) throws IOException {
        return new String(Files.readAllBytes(logs.resolve(file)), UTF_8).lines().toList();
    }

    /** The end of each log, for the report of a failure. */
    String lastLogLines() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(logs)) {
            for (Path file : files.map(Path::getFileName).sorted().toList()) {
                List<String> lines = log(file.toString());
                text.append("\n== ").append(file);
                lines.stream()
                        .skip(Math.max(0, lines.size() - REPORTED_LINES))
                        .forEach(line -> text.append('\n').append(line));
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        upstream.values().forEach(UpstreamProgram::close);
        ours.close();
    }
}
