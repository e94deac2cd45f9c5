package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.text.RecordJson;
import io.jarnetes.etcd.ctl.etcdctl.session.UpVariables;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.MemberCommand;
import io.jarnetes.launcher.cli.RegistryCommand;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.launcher.cli.StopCommand;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Breaks one real {@code up} by the console's routes and by the command, and watches it by the
 * routes.
 */
@Tag("kubernetes")
@SuppressWarnings("NullAway.Init") // set before all tests
class MemberFaultsTest {
    @TempDir static Path home;
    private static Path data;
    private static Jar up;
    private static URI address;
    private static Tools tools;
    private static UrlClient client;

    private String leader;
    private String follower;
    private long cursor;

    @BeforeAll
    static void start() throws IOException {
        up = Jar.start(home, List.of("up", "--ephemeral-ports", "--nodes=1"));
        up.awaitOutput("Start over:");
        data = home.resolve("jarnetes-data");
        address = URI.create(Files.readString(data.resolve("console.url")).strip());
        tools = Tools.ofEnv(Files.readString(data.resolve("jarnetes.env")));
        client = new UrlClient(null);
    }

    @AfterAll
    static void stopsInOrderDespiteFaults() throws Exception {
        try (Jar _ = up;
                UrlClient _ = client) {
            member("pause", "1");
            member("cut", "2");
            Commands.run(new StopCommand(), "--data-dir=" + data);
            assertThat(up.await(240)).isZero();
            assertThat(up.output()).doesNotContain("time ran out", token());
            assertThat(tools.run("grep -rl " + token() + " " + data.resolve("logs")).output())
                    .isEmpty();
        }
    }

    @BeforeEach
    void mend() throws Exception {
        act("mend", "");
        Eventually.until(
                "one leader of all",
                () -> {
                    JsonNode raft = get("raft");
                    leader = raft.path("leader").asString();
                    return raft.path("status").asString().equals("ok")
                            && raft.path("members")
                                    .valueStream()
                                    .allMatch(
                                            one -> one.path("leader").equals(raft.path("leader")));
                });
        follower = leader.equals("etcd-1") ? "etcd-2" : "etcd-1";
        cursor = get("raft/events").path("next").asLong();
    }

    private static String token() {
        return address.getQuery().substring("token=".length());
    }

    private static JsonNode call(String method, String path, String body) throws IOException {
        Map<String, String> headers =
                Map.of("Authorization", "Bearer " + token(), "Content-Type", "application/json");
        WholeResponse answer =
                client.send(
                        method,
                        address.resolve("/api/" + path),
                        headers,
                        body.getBytes(StandardCharsets.UTF_8),
                        Duration.ofMinutes(2));
        String text = answer.text(StandardCharsets.UTF_8);
        assertThat(answer.status()).as("%s", text).isEqualTo(200);
        return JsonMapper.shared().readTree(text);
    }

    private static JsonNode get(String path) throws IOException {
        return call("GET", path, "");
    }

    private static String act(String action, String member) throws IOException {
        String body =
                JsonMapper.shared().writeValueAsString(Map.of("action", action, "member", member));
        return call("POST", "raft/action", body).path("command").asString();
    }

    private static void member(String... words) throws Exception {
        Commands.run(
                new MemberCommand(),
                Stream.concat(Stream.of(words), Stream.of("--data-dir=" + data))
                        .toArray(String[]::new));
    }

    private static String field(String member, String name) throws IOException {
        return get("raft")
                .path("members")
                .path(member.charAt(member.length() - 1) - '1')
                .path(name)
                .asString("");
    }

    private static String etcdctlAt(String member) throws IOException {
        return "ETCDCTL_ENDPOINTS=" + field(member, "endpoint") + " etcdctl ";
    }

    /** The etcdctl in the PATH of {@link Tools} is upstream's. */
    private static String ourSnapshot(String file) {
        return Shell.line(JavaCommand.ofJar(List.of()))
                + " etcdctl snapshot save "
                + home.resolve(file);
    }

    private static long put(String member, String key) throws IOException {
        String json =
                tools.until(
                        etcdctlAt(member) + "put -w json " + key + " written",
                        text -> text.startsWith("{\"header"));
        return JsonMapper.shared().readTree(json).at("/header/revision").asLong();
    }

    private void awaitAnotherLeader() {
        Eventually.until(
                "another leader", () -> !List.of("", leader).contains(field(follower, "leader")));
    }

    @Test
    void aWriteHasItsWholeWayAndItsAuthor() throws IOException {
        assertThat(get("way?revision=2").path("reason").asString())
                .as("before the first request")
                .isEqualTo("not-recorded");
        String create =
                "kubectl --as=anna --as-group=system:masters create namespace n$RANDOM -o jsonpath={.metadata.resourceVersion}";
        Eventually.until(
                "a way with all steps",
                () -> {
                    JsonNode way = get("way?revision=" + tools.ok(create));
                    assertThat(way.at("/request/user").asString()).isEqualTo("anna");
                    assertThat(way.findValuesAsString("step"))
                            .startsWith("request", "store", "propose")
                            .containsSubsequence(
                                    "send", "append", "answer", "commit", "apply", "stored",
                                    "respond")
                            .containsSubsequence("apply", "watch", "notify");
                    return true;
                });
    }

    @Test
    void aCutLeaderIsReplacedAndCatchesUp() throws Exception {
        assertThat(act("cut", leader)).isEqualTo("jarnetes member cut " + leader);
        awaitAnotherLeader();
        put(follower, "cut");
        String read = etcdctlAt(leader) + "get cut --consistency=s --command-timeout=50s";
        assertThat(tools.ok(read)).isEmpty();
        assertThat(get("raft/events?after=" + cursor).findValuesAsString("type"))
                .containsSubsequence("fault", "role", "vote", "append", "commit", "apply");
        member("connect", leader);
        tools.until(read, text -> text.contains("written"));
    }

    @Test
    void aPausedMemberAnswersNobodyAndMissesTheElection() throws Exception {
        member("pause", leader);
        awaitAnotherLeader();
        assertThat(
                        tools.run(etcdctlAt(leader) + "get a --consistency=s --command-timeout=1s")
                                .status())
                .isNotZero();
        assertThat(field(leader, "state")).isEqualTo("paused");
        assertThat(field(leader, "role")).isEqualTo("leader");
        assertThat(get("raft").path("leader").asString("")).isNotEqualTo(leader);
        member("unpause", leader);
        put(leader, "paused");
    }

    @Test
    void aSlowMemberWaitsForARoundTripAndCanLeadAfterwards() throws Exception {
        member("slow", follower);
        assertThat(get("way?revision=" + put(follower, "slow")).path("totalMillis").asDouble())
                .isGreaterThan(400);
        member("unslow", follower);
        Eventually.until(
                "the leader to move",
                () ->
                        field(follower, "role").equals("leader")
                                || act("move-leader", follower).isEmpty());
    }

    @Test
    void everythingOutlivesALostQuorum() throws Exception {
        put(leader, "confirmed");
        Path log = data.resolve("logs/" + leader + ".log");
        int logged = Files.readString(log).length();
        int printed = up.output().length();
        member("kill", leader);
        member("stop", follower);
        assertThat(Files.readString(log).substring(logged)).doesNotContain("leadership transfer");
        assertThat(get("raft").path("status").asString()).isEqualTo("no-quorum");
        assertThat(get("state").path("status").asString()).isEqualTo("no-quorum");
        assertThat(get("lesson/check?id=02-cluster-and-leader&check=1").path("why").asString())
                .isEqualTo("The key color doesn't exist.");
        Eventually.until(
                "no leader",
                () -> get("raft").findValues("leader").stream().allMatch(JsonNode::isNull));
        assertThat(status().output())
                .containsPattern(follower + " +stopped")
                .containsPattern("simulated nodes +unknown")
                .contains("no leader", leader + " was killed on purpose")
                .doesNotContain(" ok ");
        for (String words : List.of("get ns/default", "history ns/default", "ls ns")) {
            String[] args = (words + " --data-dir=" + data).split(" ");
            assertThat(Commands.run(new RegistryCommand(), args).output())
                    .contains("Warning: etcd has no leader, so this is what the member at")
                    .containsAnyOf("namespaces/default", "created");
        }
        assertThat(tools.ok(ourSnapshot("alone.db")))
                .contains("Warning: no quorum", "Snapshot saved");
        Eventually.until("a lost lease", () -> up.output().indexOf("restarted kube-", printed) > 0);
        mend();
        Eventually.until("health", () -> status().status() == 0);
        assertThat(status().output()).doesNotContain("on purpose");
        tools.until(etcdctlAt(leader) + "get confirmed", text -> text.contains("written"));
        tools.until(
                "kubectl create deployment web --image=web; kubectl get pods",
                text -> text.contains("Running"));
    }

    private static Commands.Result status() throws Exception {
        return Commands.run(new StatusCommand(), "--data-dir=" + data);
    }

    @Test
    void etcdctlSaysWhyItWaitsForAMemberThatWantsACertificate() throws IOException {
        String save =
                "env -u ETCDCTL_CERT -u ETCDCTL_KEY -u %s ETCDCTL_ENDPOINTS=%s %s"
                        .formatted(
                                UpVariables.DEFAULTS,
                                field(leader, "endpoint"),
                                ourSnapshot("refused.db"));
        assertThat(
                        tools.ok(
                                "{ %s 2>&1 & echo $! > %2$s; } | grep -m1 Warning; kill $(cat %2$s)"
                                        .formatted(save, home.resolve("pid"))))
                .contains("check --cacert, --cert and --key", "remote error: tls: ");
    }

    @Test
    void aMetricsServerThatIsMissingIsNoFaultBesideTheSimulatedMetrics() {
        String name = "v1beta1.metrics.k8s.io";
        tools.ok(
                """
                kubectl create -f - <<< '{apiVersion: apiregistration.k8s.io/v1, kind: APIService,
                  metadata: {name: %1$s}, spec: {service: {name: none, namespace: default},
                  group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 1, versionPriority: 1}}' &&
                kubectl wait --for=condition=Available=False apiservice/%1$s --timeout=5m &&
                kubectl create namespace gone && kubectl delete namespace gone
                """
                        .formatted(name));
        Eventually.until("no finding", () -> status().status() == 0);
        tools.ok("kubectl delete apiservice " + name);
    }

    @Test
    void mistakesAndStrangersChangeNothing() throws Exception {
        assertThatThrownBy(() -> member("kill", "1", "kube-apiserver"))
                .hasMessageEndingWith("the members are etcd-1, etcd-2, etcd-3");
        assertThatThrownBy(() -> member("kill")).hasMessageStartingWith("name a member");
        assertThatThrownBy(() -> act("explode", leader)).hasMessageContaining("there is no action");
        URI port = URI.create("http://127.0.0.1:" + StateFile.read(data).access().controlPort());
        byte[] kill =
                RecordJson.MAPPER.writeValueAsBytes(
                        new Request.Act(MemberAction.KILL, List.of("etcd-1")));
        assertThat(
                        client.send(
                                        "POST",
                                        port,
                                        Map.of("Authorization", "Bearer " + token()),
                                        kill,
                                        Duration.ofMinutes(1))
                                .status())
                .isEqualTo(401);
        assertThat(field("etcd-1", "state")).isEqualTo("running");
        for (String file : List.of("jarnetes.state", "console.url", "console.token")) {
            assertThat(Files.getPosixFilePermissions(data.resolve(file)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }
}
