package io.jarnetes.tests.workers;

import static io.jarnetes.tests.workers.WorkerLab.quoted;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.labs.TypedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/**
 * The lab {@code compose/12-exam}, without a way out. Its folder, names, network and port are its
 * own, so a user's lab may run beside it.
 */
final class ExamLab implements AutoCloseable {

    static final Path TRANSCRIPTS = Checkout.path("tests/workers/src/test/testdata/exam");
    static final String UP = "docker compose up --wait --no-build";

    private static final Path LABS = Checkout.path("compose");
    private static final long COMMAND_LIMIT_SECONDS = 600;

    /** Docker would pass unknown names on to the host's resolver. No route leads to this one. */
    private static final String OVERRIDE =
            """
            services:
              controlplane: {dns: 192.0.2.1, container_name: "${COMPOSE_PROJECT_NAME}-controlplane"}
              node01: {dns: 192.0.2.1, container_name: "${COMPOSE_PROJECT_NAME}-node01"}
            """;

    private static final String THIRD_NODE =
            """
              node02:
                extends: {file: %s/11-kubeadm/compose.yaml, service: node-1}
                command: exam-node
                container_name: ${COMPOSE_PROJECT_NAME}-node02
                hostname: node02
                dns: 192.0.2.1
                depends_on: {programs: {condition: service_completed_successfully}}
                environment: {POD_RANGE: 10.244.0.0/16, SERVICE_RANGE: 10.96.0.0/12}
                networks: {default: {ipv4_address: "${NODE_NETWORK}.12"}}
                volumes: ["node02:/var", "exam:/exam"]
            volumes:
              node02:
            """;

    private final Path folder = Files.createTempDirectory("exam");
    private final int nodePort = TestPorts.take(1).getFirst();
    private final String functions = Files.readString(TRANSCRIPTS.resolve("functions.bash"));

    /** Writes the lab's files, and starts nothing. */
    ExamLab() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                Files.readString(LABS.resolve("12-exam/compose.yaml"))
                        .replaceAll("(context|file): \\.\\.", "$1: " + LABS));
        Files.writeString(folder.resolve("compose.override.yaml"), OVERRIDE);
        Files.writeString(
                folder.resolve(".env"),
                "OFFLINE=true\nNODE_PORT=%d\nNODE_NETWORK=172.16.%d\n"
                        .formatted(nodePort, 100 + nodePort % 100));
    }

    /** Adds the machine node02, which joins nothing by itself. */
    void addThirdNode() throws IOException {
        Files.writeString(
                folder.resolve("compose.override.yaml"),
                THIRD_NODE.formatted(LABS),
                StandardOpenOption.APPEND);
    }

    /** The port on the host that leads to the node port 30080. */
    int nodePort() {
        return nodePort;
    }

    /** Runs a command line on the host, in the lab's folder; it must succeed. */
    String onHost(String line) {
        return Tools.of(Map.of()).patient().ok("cd " + quoted(folder.toString()) + " && " + line);
    }

    /** Runs a script in the lab's shell, with the transcripts' functions; it must succeed. */
    String inShell(String script) {
        String whole = functions + "set -e\n" + script;
        return onHost("docker compose run --rm -T tools bash -c " + quoted(whole));
    }

    /** Opens the lab's shell, with the transcripts' functions. */
    TypedShell openShell() throws IOException {
        String tools = "cd \"$0\" && exec docker compose run --rm -T tools";
        TypedShell shell =
                new TypedShell(
                        List.of("bash", "-c", tools, folder.toString()),
                        Map.of(),
                        COMMAND_LIMIT_SECONDS);
        shell.run("\n" + functions);
        return shell;
    }

    /** Keeps the logs of the last lab in {@code target/exam.log}. */
    @Override
    public void close() {
        String log = quoted(Path.of("target/exam.log").toAbsolutePath().toString());
        String ofNodes = "crictl ps --all; tail -n 100 /var/log/exam-*.log; journalctl --lines=200";
        onHost(
                """
                {
                  docker compose logs --no-color
                  for node in controlplane node01; do docker compose exec -T $node sh -c %s; done
                } &> %s
                docker compose down --volumes --remove-orphans && rm -r "$PWD"
                """
                        .formatted(quoted(ofNodes), log));
    }
}
