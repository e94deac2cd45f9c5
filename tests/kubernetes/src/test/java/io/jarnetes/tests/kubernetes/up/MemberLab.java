package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.MemberCommand;
import io.jarnetes.launcher.cli.SnapshotCommand;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An {@code up} in its own process, whose members a test changes with upstream's etcdctl. */
final class MemberLab implements AutoCloseable {

    /** Columns of {@code etcdctl member list}. */
    static final int PEER_URL = 3;

    static final int CLIENT_URL = 4;

    private final Path home;
    private final Path data;
    private final List<String> words;
    private final List<String> written = new ArrayList<>();
    private Jar up;

    MemberLab(Path home, int members) throws IOException {
        this.home = home;
        this.data = home.resolve("jarnetes-data");
        this.words = List.of("up", "--ephemeral-ports", "--api-only", "--members=" + members);
        this.up = Jar.start(home, words);
    }

    Path data() {
        return data;
    }

    void await(String output) throws IOException {
        up.awaitOutput(output);
    }

    /** Ends {@code up} with kill -9, and starts it with its first flags; it needn't get ready. */
    void crash() throws IOException {
        up.kill();
        up.await(60);
        up.close();

        up = Jar.start(home, words);
        Eventually.until("the variables", () -> !tools().variables().isEmpty());
    }

    void crashAndAwaitReady() throws IOException {
        crash();
        await("\nready in ");
    }

    Tools tools() throws IOException {
        return Tools.ofEnv(
                StateFile.live(data).map(state -> state.access().variables()).orElse(""));
    }

    String run(Program command, String... args) throws Exception {
        return Commands.run(
                        command,
                        Stream.concat(Stream.of(args), Stream.of("--data-dir=" + data))
                                .toArray(String[]::new))
                .output();
    }

    String member(String... args) throws Exception {
        return run(new MemberCommand(), args);
    }

    /** etcd refuses changes until its members have been connected for five seconds. */
    void change(String args) throws IOException {
        List<Object> before = recordedMembers();
        changeThrough("$ETCDCTL_ENDPOINTS", args);
        // A member that removes itself may answer before `up` has recorded that.
        Eventually.until("up to follow " + args, () -> !recordedMembers().equals(before));
    }

    void changeThrough(String endpoints, String args) throws IOException {
        // A request that times out may still make the change, and then etcd may never answer a
        // second one: it has lost its quorum, or the endpoint is gone.
        List<Object> before = recordedMembers();
        tools().until(
                        "ETCDCTL_ENDPOINTS=%s etcdctl member %s".formatted(endpoints, args),
                        text -> text.startsWith("Member ") || !recordedMembers().equals(before));
    }

    private List<Object> recordedMembers() {
        return List.of(
                Remembered.read(data).slots(), StateFile.read(data).members().unstarted().size());
    }

    /** Returns the member's ID. */
    String makeLeader(String name) throws IOException {
        String id = id(name);
        tools().until("etcdctl move-leader " + id, text -> text.contains("transferred"));
        return id;
    }

    /** A column of {@code member list}. */
    String listed(String name, int column) throws IOException {
        String row = ", started, " + name + ",";
        return tools().until("etcdctl member list", text -> text.contains(row))
                .lines()
                .filter(line -> line.contains(row))
                .findFirst()
                .orElseThrow()
                .split(", ", -1)[column];
    }

    String id(String name) throws IOException {
        return listed(name, 0);
    }

    static String freeUrl() {
        return "https://127.0.0.1:" + TestPorts.take(1).getFirst();
    }

    void add(String name, String flags) throws IOException {
        change("add %s --peer-urls=%s %s".formatted(name, freeUrl(), flags));
    }

    /** Expects that a member is refused for this cause, and runs the commands of the message. */
    void followAdvice(String name, String cause) throws Exception {
        Throwable refusal = catchThrowable(() -> member("start", name));
        assertThat(refusal).hasMessageContaining(cause);
        Matcher commands =
                Pattern.compile("(?:run|then) `([^`]+)`")
                        .matcher(String.valueOf(refusal.getMessage()));
        while (commands.find()) {
            String command = commands.group(1);
            String[] args = command.replaceFirst("^jarnetes \\w+ ", "").split(" ", -1);
            if (command.startsWith("jarnetes etcdctl member ")) {
                change(command.replace("jarnetes etcdctl member ", ""));
            } else if (command.startsWith("jarnetes member ")) {
                member(args);
            } else if (command.startsWith("jarnetes snapshot ")) {
                run(new SnapshotCommand(), args);
            } else {
                tools().ok(command);
            }
        }
    }

    void awaitConsole(String route, String text) throws IOException {
        URI url =
                URI.create(Files.readString(data.resolve("console.url")).strip())
                        .resolve("/api/" + route);
        Map<String, String> login =
                Map.of(
                        "Authorization",
                        "Bearer " + Files.readString(data.resolve("console.token")).strip());
        try (UrlClient client = new UrlClient(null)) {
            Eventually.until(
                    text,
                    () ->
                            client.send("GET", url, login, new byte[0], Duration.ofMinutes(1))
                                    .text(StandardCharsets.UTF_8)
                                    .contains(text));
        }
    }

    /** Writes an object, and checks that no earlier one is lost. */
    void write() throws IOException {
        await("\nready in ");
        String name = "write-" + written.size();
        tools().until(
                        "kubectl --request-timeout=10s create configmap " + name,
                        text -> text.contains(" created") || text.contains("already exists"));
        written.add("configmap/" + name);
        assertThat(
                        tools().until(
                                        "kubectl --request-timeout=10s get configmaps -o name",
                                        text -> text.contains(name))
                                .lines())
                .containsAll(written);
    }

    /** Checks that these are the voters, for etcd, the variables and {@code status}. */
    void expect(String... names) throws Exception {
        write();
        Eventually.until(
                "the members",
                () -> {
                    List<String[]> rows =
                            tools().ok("etcdctl member list")
                                    .lines()
                                    .map(line -> line.split(", ", -1))
                                    .toList();
                    assertThat(rows.stream().map(row -> row[2])).containsExactlyInAnyOrder(names);
                    assertThat(rows.stream().map(row -> row[CLIENT_URL]))
                            .containsExactlyInAnyOrder(
                                    tools().variables()
                                            .getOrDefault("ETCDCTL_ENDPOINTS", "")
                                            .split(",", -1));
                    Commands.Result status =
                            Commands.run(new StatusCommand(), "--data-dir=" + data);
                    assertThat(status.status()).as(status.output()).isZero();
                    assertThat(status.output()).contains(names);
                    return true;
                });
    }

    @Override
    public void close() {
        up.close();
    }
}
