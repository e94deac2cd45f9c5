package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code up} starts, stops, survives kills and reports errors, as a process. */
@Tag("kubernetes")
class LifeCycleTest {

    @TempDir Path dir;

    private List<String> up(String... more) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "up",
                                "--data-dir",
                                dir.resolve("data").toString(),
                                "--ephemeral-ports"));
        words.addAll(List.of(more));
        return words;
    }

    private Tools tools() throws IOException {
        return Tools.ofEnv(Files.readString(dir.resolve("data/jarnetes.env")));
    }

    @Test
    @Tag("integration")
    void stateSurvivesAStopAndAKill() throws IOException {
        List<Integer> ports;
        try (Jar jar = Jar.start(dir, up())) {
            jar.awaitOutput("ready in ");
            Path env = dir.resolve("data/jarnetes.env");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(env)))
                    .isEqualTo("rw-------");
            tools().ok("kubectl create configmap kept --from-literal=a=b");
            ports = ports(Files.readString(env));
            jar.terminate();
            assertThat(jar.await(10)).isZero();
            assertThat(env).doesNotExist();
            for (int port : ports) {
                new ServerSocket(port).close();
            }
        }
        try (Jar jar = Jar.start(dir, up())) {
            jar.awaitOutput("ready in ");
            assertThat(tools().ok("kubectl get configmap kept -o jsonpath={.data.a}"))
                    .isEqualTo("b");
            tools().ok("kubectl create configmap killed --from-literal=a=c");
            jar.kill();
            jar.await(10);
        }
        assertThat(dir.resolve("data/jarnetes.env")).exists();
        try (Jar jar = Jar.start(dir, up());
                Jar env = command("env", "--wait=80")) {
            // The variables of the new control plane, not those of the killed one.
            assertThat(env.await(90)).as(env.output()).isZero();
            assertThat(jar.output()).contains("node-1 ");
            assertThat(env.output()).isEqualTo(Files.readString(dir.resolve("data/jarnetes.env")));
            jar.awaitOutput("ready in ");
            assertThat(
                            tools().ok(
                                            "kubectl get configmap kept killed -o"
                                                    + " jsonpath={.items[*].data.a}"))
                    .isEqualTo("b c");
            // The cluster is still writing, so compare members at the same revision.
            String revision = tools().ok("etcdctl get x -w json | jq .header.revision").strip();
            tools().until(
                            "etcdctl endpoint hashkv --cluster --rev=" + revision,
                            text -> text.lines().count() == 3 && hashes(text) == 1);
        }
    }

    /** Runs a printed command line, whose first word is the program's name. */
    private Jar jarnetes(List<String> line) throws IOException {
        assertThat(line.getFirst()).isEqualTo("jarnetes");
        return Jar.start(dir, line.subList(1, line.size()));
    }

    private static long hashes(String text) {
        return text.lines().map(line -> line.substring(line.indexOf(", "))).distinct().count();
    }

    private Jar command(String name, String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of(name, "--data-dir=" + dir.resolve("data")));
        words.addAll(List.of(more));
        return Jar.start(dir, words);
    }

    @Test
    void statusAndAnOrderlyStop() throws IOException {
        try (Jar jar = Jar.start(dir, up("--members=1", "--nodes=1"))) {
            jar.awaitOutput("ready in ");
            try (Jar status = command("status")) {
                assertThat(status.await(60)).as(status.output()).isZero();
                assertThat(status.output().lines())
                        .hasSize(6)
                        .anyMatch(line -> line.matches("etcd-1 +ok +yes +3\\.\\S+ +https://.*"))
                        .anyMatch(line -> line.matches("kube-scheduler +ok +yes +v1\\..*"))
                        .anyMatch(line -> line.matches("simulated nodes +1 of 1 ready .*"));
            }
            assertThat(tools().ok("kubectl get componentstatuses -o wide"))
                    .doesNotContain("Unhealthy");
            try (Jar stop = command("stop")) {
                assertThat(stop.await(60)).as(stop.output()).isZero();
            }
            assertThat(jar.await(10)).isZero();
            assertThat(jar.output()).endsWith("stopping\n");
            try (Jar status = command("status")) {
                assertThat(status.await(60)).isEqualTo(1);
                assertThat(status.output()).startsWith("status: no control plane is ready on ");
            }
        }
    }

    /** A closed terminal sends SIGHUP; nohup makes the process ignore it. */
    @Test
    void aClosedTerminalStopsInOrder() throws IOException {
        // The tests themselves may run under nohup.
        List<String> heeding = List.of("env", "--default-signal=HUP");
        try (Jar jar = Jar.start(dir, heeding, List.of(), up("--members=1", "--nodes=0"));
                Jar kept =
                        Jar.start(
                                dir,
                                List.of("nohup"),
                                List.of(),
                                List.of("logs", "-f", "--data-dir=" + kept()))) {
            kept.awaitOutput("line 1");
            kept.signal("HUP");
            for (String line : List.of("line 2\n", "line 3\n")) {
                Files.writeString(
                        dir.resolve("kept/logs/etcd-1.log"), line, StandardOpenOption.APPEND);
                kept.awaitOutput(line);
            }
            jar.awaitOutput("waiting for ");
            jar.signal("HUP");
            assertThat(jar.await(30)).as(jar.output()).isZero();
            assertThat(jar.output()).endsWith("stopping\n");
        }
    }

    private Path kept() throws IOException {
        Path logs = Files.createDirectories(dir.resolve("kept/logs"));
        Files.writeString(logs.resolve("etcd-1.log"), "line 1\n");
        return dir.resolve("kept");
    }

    private static List<Integer> ports(String env) {
        List<Integer> ports = new ArrayList<>();
        Matcher matcher = Pattern.compile("127\\.0\\.0\\.1:(\\d+)").matcher(env);
        while (matcher.find()) {
            ports.add(Integer.valueOf(matcher.group(1)));
        }
        assertThat(ports).hasSize(3);
        return ports;
    }

    @Test
    void thePrintedCommandsStartAControlPlane() throws IOException {
        String printed;
        try (Jar jar = Jar.start(dir, up("--print-commands"))) {
            assertThat(jar.await(60)).as(jar.output()).isZero();
            printed = jar.output();
        }
        assertThat(dir.resolve("data")).doesNotExist();
        List<List<String>> commands =
                printed.lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> List.of(line.split(" ")))
                        .toList();
        try (Jar pki = jarnetes(commands.getFirst())) {
            assertThat(pki.await(60)).as(pki.output()).isZero();
        }
        List<Jar> running = new ArrayList<>();
        try {
            for (List<String> command : commands.subList(1, commands.size())) {
                running.add(jarnetes(command));
            }
            assertThat(running).hasSize(7);
            Path pki = dir.resolve("data/pki");
            Tools tools = Tools.ofEnv("export KUBECONFIG=" + pki.resolve("admin.kubeconfig"));
            tools.until("kubectl get --raw /readyz", text -> text.equals("ok"));
            tools.until(
                    "kubectl get sa default -o name",
                    text -> text.contains("serviceaccount/default"));
            tools.ok("kubectl create deployment web --image=web --replicas=2");
            tools.until(
                    "kubectl get pods --no-headers",
                    text -> text.lines().filter(line -> line.contains("Running")).count() == 2);
        } finally {
            running.forEach(Jar::close);
        }
    }
}
