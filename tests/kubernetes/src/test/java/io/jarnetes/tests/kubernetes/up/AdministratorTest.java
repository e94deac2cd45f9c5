package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.MemberCommand;
import io.jarnetes.launcher.cli.SnapshotCommand;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.launcher.cli.StopCommand;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The exercises of a course for administrators, one after the other, on one detached cluster. */
@Tag("kubernetes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before all tests
class AdministratorTest {
    private static final String RAW_SECRET =
            "etcdctl get /registry/secrets/default/s --print-value-only | head -c 23";
    private static final String READ_SECRET =
            "kubectl get secret s -o jsonpath={.data.a} | base64 -d";

    @TempDir static Path home;
    private static Path data;
    private static Tools tools;

    @BeforeAll
    static void start() throws Exception {
        data = home.resolve("jarnetes-data");
        Files.writeString(
                home.resolve("policy.yaml"),
                """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                rules: [{level: Metadata, resources: [{resources: [secrets]}]}]
                """);
        Files.writeString(
                home.resolve("scheduler.yaml"),
                """
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                profiles:
                - schedulerName: default-scheduler
                - schedulerName: careless
                  plugins: {multiPoint: {disabled: [{name: NodeResourcesFit}]}}
                """);
        writeKeys("key1");
        assertThat(
                        up(
                                0,
                                "--nodes=3",
                                "--kube-apiserver-arg=audit-policy-file=policy.yaml",
                                "--kube-apiserver-arg=audit-log-path=audit.log",
                                "--kube-apiserver-arg=enable-admission-plugins+=AlwaysPullImages",
                                "--kube-apiserver-arg=encryption-provider-config=keys.yaml",
                                "--kube-apiserver-arg=default-unreachable-toleration-seconds=1",
                                "--kube-controller-manager-arg=node-monitor-grace-period=15s",
                                "--kube-controller-manager-arg=node-monitor-period=1s",
                                "--kube-scheduler-arg=config=scheduler.yaml"))
                .contains("ready in ", "`jarnetes stop` stops everything");
        tools = Tools.ofEnv(Files.readString(data.resolve("jarnetes.env")));
    }

    @AfterAll
    static void stop() throws Exception {
        run(new StopCommand());
        Commands.run(new StopCommand(), "--data-dir=" + home.resolve("copy"));
    }

    private static String up(int status, String... flags) throws IOException {
        try (Jar jar =
                Jar.start(
                        home,
                        Stream.concat(
                                        Stream.of("up", "--detach", "--ephemeral-ports"),
                                        Stream.of(flags))
                                .toList())) {
            assertThat(jar.await(240)).as(jar.output()).isEqualTo(status);
            return jar.output();
        }
    }

    private static Commands.Result run(Program command, String... words) throws Exception {
        return Commands.run(
                command,
                Stream.concat(Stream.of(words), Stream.of("--data-dir=" + data))
                        .toArray(String[]::new));
    }

    private static Commands.Result ourEtcdctl(String... words) throws Exception {
        return Commands.run(
                new EtcdctlProgram(InputStream.nullInputStream()), tools.variables(), words);
    }

    private static void writeKeys(String... names) throws IOException {
        List<String> keys =
                Stream.of(names)
                        .map(name ->
                                "{name: %s, secret: %s}"
                                        .formatted(
                                                name,
                                                Base64.getEncoder()
                                                        .encodeToString(
                                                                name.repeat(8)
                                                                        .getBytes(
                                                                                StandardCharsets
                                                                                        .UTF_8))))
                        .toList();
        Files.writeString(
                home.resolve("keys.yaml"),
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aescbc: {keys: %s}}]}]
                """
                        .formatted(keys));
    }

    private static String pod(String name, String spec) {
        return "kubectl run %s --image=web:1 --overrides='{\"spec\": {%s}}' --override-type=strategic"
                .formatted(name, spec.replace('\'', '"'));
    }

    @Test
    @Order(1)
    void theClusterHasLeftTheTerminalAndIsStartedOnlyOnce() throws IOException {
        long pid = StateFile.read(data).process().pid();
        assertThat(tools.ok("ps -o sid= -p " + pid).strip()).isEqualTo(String.valueOf(pid));
        assertThat(tools.ok("ps -ww -o args= -p " + pid)).contains("-XX:TieredStopAtLevel=1");
        assertThat(up(1)).contains("is in use by a running jarnetes");
        assertThat(data.resolve("logs/up.log")).content().contains("ready in ");
    }

    @Test
    @Order(2)
    void aNodeStops() throws Exception {
        tools.ok(pod("stranded", "'nodeName': 'node-2'"));
        tools.until("kubectl get pod stranded", text -> text.contains("Running"));
        run(new MemberCommand(), "stop", "node-2");
        Commands.Result status = run(new StatusCommand());
        assertThat(status.output()).containsPattern("\nnode-2 +stopped");
        assertThat(status.status()).isOne();
        assertThatThrownBy(() -> run(new MemberCommand(), "stop", "node-3"))
                .hasMessageContaining("single nodes up to node-2");
    }

    @Test
    @Order(3)
    void keysAreRotatedAndRequestsAudited() throws Exception {
        tools.ok("kubectl create secret generic s --from-literal=a=kept");
        assertThat(tools.ok(RAW_SECRET)).isEqualTo("k8s:enc:aescbc:v1:key1:");
        Eventually.until(
                "the audit log",
                () -> Files.readString(home.resolve("audit.log")).contains("\"name\":\"s\""));
        writeKeys("key2", "key1");
        run(new MemberCommand(), "stop", "kube-apiserver");
        run(new MemberCommand(), "start", "kube-apiserver");
        tools.until(
                "kubectl get secret s -o json | kubectl replace -f -",
                text -> text.contains("replaced"));
        assertThat(tools.ok(RAW_SECRET)).isEqualTo("k8s:enc:aescbc:v1:key2:");
    }

    @Test
    @Order(4)
    void podsWaitForTheSchedulerAndItsProfile() throws Exception {
        run(new MemberCommand(), "stop", "kube-scheduler");
        String huge = "'containers': [{'name': '%s', 'resources': {'requests': {'cpu': '9999'}}}]";
        tools.ok(pod("strict", huge.formatted("strict")));
        tools.ok(pod("lax", "'schedulerName': 'careless', " + huge.formatted("lax")));
        assertThat(run(new StatusCommand()).output()).containsPattern("kube-scheduler +stopped");
        assertThat(tools.ok("kubectl get pod lax -o jsonpath={.spec.nodeName}{..imagePullPolicy}"))
                .isEqualTo("Always");
        run(new MemberCommand(), "start", "kube-scheduler");
        tools.until(
                "kubectl get pod lax -o jsonpath={.spec.nodeName}",
                text -> text.startsWith("node-"));
        tools.until(
                "kubectl get pod strict -o jsonpath={..message}",
                text -> text.contains("Insufficient cpu"));
    }

    @Test
    @Order(5)
    void theStoppedNodeLosesItsPodsAndComesBack() throws Exception {
        tools.until("kubectl get node node-2", text -> text.contains("NotReady"));
        tools.until("kubectl get pod stranded", text -> text.contains("Terminating"));
        run(new MemberCommand(), "mend");
        tools.until("kubectl get node node-2", text -> text.contains(" Ready"));
    }

    @Test
    @Order(6)
    void etcdctlSavesAsTypedAndARunningClusterIsRestored() throws Exception {
        String file = home.resolve("plain.db").toString();
        String first =
                Objects.requireNonNull(tools.variables().get("ETCDCTL_ENDPOINTS"))
                        .split(",", -1)[0];
        Path pki = data.resolve("pki/etcd");
        assertThat(
                        ourEtcdctl(
                                        "--endpoints=" + first,
                                        "--cacert=" + pki + "/ca.crt",
                                        "--cert=" + pki + "/server.crt",
                                        "--key=" + pki + "/server.key",
                                        "snapshot",
                                        "save",
                                        file)
                                .output())
                .contains("Snapshot saved");
        if (Files.notExists(Path.of("/etc/kubernetes/pki/etcd"))) {
            assertThat(
                            ourEtcdctl(
                                            "--cacert",
                                            "/etc/kubernetes/pki/etcd/ca.crt",
                                            "snapshot",
                                            "save",
                                            "f")
                                    .output())
                    .endsWith("\n  etcdctl snapshot save f\n");
        }
        run(new MemberCommand(), "stop", "1");
        assertThat(ourEtcdctl("snapshot", "save", file).output()).contains("Snapshot saved");

        String seen =
                tools.until(
                        "kubectl create configmap c$RANDOM -o jsonpath={.metadata.resourceVersion}",
                        text -> text.matches("[0-9]+"));
        tools.ok("kubectl delete secret s");
        run(new SnapshotCommand(), "restore", file);
        assertThat(tools.ok(READ_SECRET)).isEqualTo("kept");
        assertThat(tools.ok("kubectl get configmaps -o name")).doesNotContain("configmap/c");
        assertThat(
                        tools.run(
                                        "kubectl get --raw '/api/v1/configmaps?watch&timeoutSeconds=30&resourceVersion="
                                                + seen
                                                + "'")
                                .output())
                .contains("too old resource version");
        Eventually.until("health", () -> run(new StatusCommand()).status() == 0);
    }

    @Test
    @Order(7)
    void aMemberThatIsRestoredByItselfIsNeverServedFrom() throws Exception {
        run(new SnapshotCommand(), "save", "class");
        tools.ok(
                "cd %s && rm -r etcd-3 && etcdutl snapshot restore ../plain.db --data-dir=etcd-3"
                        .formatted(data));
        Commands.Result status = run(new StatusCommand());
        assertThat(status.output())
                .contains(
                        "not one cluster",
                        "the folder of etcd-3 was replaced",
                        "jarnetes snapshot restore rescue-");
        assertThat(status.status()).isOne();
        run(new MemberCommand(), "stop", "3");
        assertThatThrownBy(() -> run(new MemberCommand(), "start", "3"))
                .hasMessageContaining("was replaced");
        run(new StopCommand());
        assertThat(up(1)).contains("one cluster");
        assertThat(run(new SnapshotCommand(), "save", "rest").output())
                .contains("only 2 of 3 members");
        assertThat(run(new SnapshotCommand(), "restore", "rest").output())
                .contains("the control plane is ready");
        run(new StopCommand());
    }

    @Test
    @Order(8)
    void aCopyHasTheSecretsButNotTheCas() throws Exception {
        Path file = data.resolve("snapshots/class.zip");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(up(1, "--from=" + file)).contains("holds one already");
        Path copy = home.resolve("copy");
        up(0, "--from=" + file, "--data-dir=copy");
        assertThat(Tools.ofEnv(Files.readString(copy.resolve("jarnetes.env"))).ok(READ_SECRET))
                .isEqualTo("kept");
        assertThat(Files.mismatch(copy.resolve("pki/ca.crt"), data.resolve("pki/ca.crt")))
                .isNotNegative();
        assertThat(Remembered.read(copy).usual().nodes()).isEqualTo(3);

        Commands.run(new StopCommand(), "--data-dir=" + copy);
        assertThat(
                        up(
                                1,
                                "--data-dir=copy",
                                "--kube-apiserver-arg=audit-policy-file=missing.yaml",
                                "--kube-apiserver-arg=audit-log-path=-"))
                .containsPattern("up: kube-apiserver ended .*missing.yaml");
        assertThat(Commands.run(new SnapshotCommand(), "save", "--data-dir=" + copy).output())
                .startsWith("saved revision 2000");
    }
}
