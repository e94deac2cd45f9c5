package io.jarnetes.tests.kubernetes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.ServedApi;
import io.jarnetes.tests.kubernetes.comparison.UpstreamEtcd;
import io.jarnetes.tests.kubernetes.comparison.UpstreamProcess;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Upstream's etcd and API server write a cluster, in protobuf and encrypted. Through its snapshot,
 * kubectl and Helm show what they showed there.
 */
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenComparisonTest {
    private static final Path DATA = Path.of("src/test/testdata/backup").toAbsolutePath();
    private static final String KEYS =
            "--encryption-provider-config=" + DATA.resolve("encryption.yaml");
    private static final String HELM = "$JARNETES_PEERS/helm-3/usr/bin/helm -n shop ";
    private static final String KINDS =
            "po,deploy,sts,job,svc,pvc,hpa,ing,cm,secret,role,rolebinding,wg,events.v1.events.k8s.io";

    private static final List<String> COMMANDS =
            List.of(
                    "kubectl -n shop get " + KINDS + ",sa,no,ns -o yaml --show-managed-fields",
                    "kubectl -n shop get " + KINDS + ",ev -o wide --chunk-size=1",
                    "kubectl get crd,clusterrole,clusterrolebinding,priorityclass -o json",
                    "kubectl -n shop get hpa.v1.autoscaling,widgets.v1.example.com,gadgets.v1.hooked.example.com -o yaml",
                    "kubectl -n shop get deploy/web wg/small --subresource=scale -o yaml",
                    "kubectl get pods -A -l app=web --field-selector spec.nodeName=node-1",
                    "kubectl -n shop describe pod/web deploy/web svc/web secret/password wg/small no/node-1",
                    "kubectl -n shop events",
                    "kubectl -n shop get pod nothing",
                    "kubectl explain widgets.spec",
                    "kubectl -n shop auth can-i list pods --as bob",
                    "kubectl -n shop auth can-i get secrets --as bob",
                    "kubectl -n shop auth can-i get secret/password --as system:node:node-1 --as-group system:nodes",
                    "kubectl -n shop auth can-i --list --as bob | sort",
                    "kubectl -n shop get secrets --as bob",
                    "kubectl auth whoami --as bob",
                    HELM + "list",
                    HELM + "get manifest db");

    private final Map<String, Tools.Result> upstreams = new HashMap<>();
    private final AtomicInteger connections = new AtomicInteger();
    private Path dir;
    private ServerSocket listener;
    private UpstreamEtcd etcd;
    private long revision;
    private Opened opened;

    @BeforeAll
    void writeAndOpen(@TempDir Path temporary) throws Exception {
        dir = temporary;
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::count);
        etcd = new UpstreamEtcd(dir);
        int port = TestPorts.take(1).getFirst();
        List<String> args =
                ServedApi.arguments(
                        dir,
                        etcd.url(),
                        "--secure-port=" + port,
                        "--endpoint-reconciler-type=none",
                        KEYS);
        try (var _ =
                new UpstreamProcess(
                        UpstreamPrograms.KUBERNETES + "kube-apiserver", args, dir.resolve("log"))) {
            Tools upstream = upstreamTools(port);
            upstream.until("kubectl get --raw /readyz", "ok"::equals);
            create(upstream, "definitions.yaml");
            upstream.ok("kubectl wait crd --all --for=condition=Established --timeout=50s");
            create(upstream, "objects.yaml");
            upstream.ok(HELM + "install db " + DATA.resolveSibling("chart") + " --no-hooks");
            COMMANDS.forEach(command -> upstreams.put(command, comparable(upstream.run(command))));
            create(upstream, "hooks.yaml");
            // The listener does count what an API server does with these addresses.
            connections.set(0);
            upstream.run("kubectl -n shop logs web");
            assertThat(connections).hasPositiveValue();
        }
        revision = etcd.revision();
        etcdctl("snapshot save " + dir.resolve("backup.db"));
        connections.set(0);
        opened = Opened.start(dir, "backup.db", KEYS);
    }

    private Tools upstreamTools(int port) throws IOException {
        Path kubeconfig =
                Files.writeString(
                        dir.resolve("kubeconfig"),
                        """
                        clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}]
                        users: [{name: u, user: {token: admin}}]
                        contexts: [{name: c, context: {cluster: c, user: u}}]
                        current-context: c
                        """
                                .formatted(port));
        return Tools.of(
                Map.of(
                        "KUBECONFIG",
                        kubeconfig.toString(),
                        "KUBECACHEDIR",
                        dir.resolve("cache").toString()));
    }

    private void create(Tools tools, String file) {
        tools.ok(
                "sed s/PORT/%d/ %s | kubectl -n shop create -f -"
                        .formatted(listener.getLocalPort(), DATA.resolve(file)));
    }

    private void etcdctl(String words) {
        Tools.of(Map.of("ETCDCTL_ENDPOINTS", etcd.url())).ok("etcdctl " + words);
    }

    private void count() {
        try {
            while (true) {
                try (var _ = listener.accept()) {
                    connections.incrementAndGet();
                }
            }
        } catch (IOException _) {
            // The test has ended.
        }
    }

    /** Ages grow between the two runs, and with them the columns. */
    private static Tools.Result comparable(Tools.Result result) {
        return new Tools.Result(
                result.output()
                        .replaceAll("(?<=[ (])\\d+[ms](\\d+s)?(?=\\s)", "AGE")
                        .replaceAll("(?<=\\S) +", " "),
                result.status());
    }

    @AfterAll
    void stop() throws IOException {
        try (var _ = listener;
                var _ = etcd;
                var _ = opened) {
            assertThat(connections).hasValue(0);
        }
    }

    @ParameterizedTest
    @FieldSource("COMMANDS")
    void aCommandShowsWhatItShowedOnUpstream(String command) throws IOException {
        assertAsUpstream(opened, command);
    }

    private void assertAsUpstream(Opened api, String command) throws IOException {
        Tools.Result ours = comparable(api.tools().run(command));
        Tools.Result theirs = Objects.requireNonNull(upstreams.get(command));
        assertThat(ours.output()).isNotBlank().isEqualTo(theirs.output());
        assertThat(ours.status()).isEqualTo(theirs.status());
    }

    @Test
    void noAddressInTheBackupIsDialled() throws IOException {
        Tools tools = opened.tools();
        assertThat(tools.ok("kubectl api-resources")).contains("gadgets").doesNotContain("metrics");
        assertThat(tools.ok("kubectl -n shop get gadgets -o yaml"))
                .contains("hooked.example.com/v1", "old: true");
        assertThat(tools.ok("kubectl get apiservices,mutatingwebhookconfigurations,cs"))
                .contains("shop/local", "everything");
        for (String command :
                List.of(
                        "logs web",
                        "exec web -- ls",
                        "port-forward web :80",
                        "get --raw /api/v1/nodes/node-1/proxy/pods")) {
            assertThat(tools.run("kubectl -n shop " + command).output())
                    .as(command)
                    .containsAnyOf("is ever dialled", "pod is not running");
        }
        assertThat(tools.run("kubectl get --raw /apis/metrics.k8s.io/v1beta1").output())
                .contains("NotFound");
        assertThat(tools.run("kubectl -n shop delete pod web").output()).contains("read-only");
        assertThat(tools.run("kubectl -n shop create cm x --dry-run=server").output())
                .contains("read-only");
        assertThat(connections).hasValue(0);
        assertThat(opened.jar().output()).doesNotContain("Warning");
    }

    @Test
    void theConsoleShowsTheBackup() throws IOException {
        String address = opened.after("The console is at ");
        assertThat(
                        opened.tools()
                                .ok(
                                        "curl -s --noproxy '*' -H 'Authorization: Bearer %s' %sapi/info"
                                                .formatted(
                                                        address.split("=")[1],
                                                        address.split("\\?")[0])))
                .contains("backup.db");
    }

    @Test
    void aCommandHasTheOutputAndTheStatusAndLeavesNothing() throws IOException {
        Path temporary = Files.createDirectory(dir.resolve("temporary"));
        String open = Shell.line(JavaCommand.of(List.of(), "io.jarnetes.Main")) + " open ";
        Tools.Result result =
                Tools.of(Map.of("TMPDIR", temporary.toString()))
                        .run(
                                "cd %s && tar czf backup.tgz --format=pax backup.db && %s backup.tgz -- sh -c 'kubectl -n shop get po -o name; kubectl get secret -A || exit 7' 2> errors"
                                        .formatted(dir, open));
        assertThat(result).isEqualTo(new Tools.Result("pod/web\n", 7));
        assertThat(dir.resolve("errors"))
                .content()
                .contains("2 secrets can't be shown", "--encryption-provider-config");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aSignalReachesTheCommand() throws IOException {
        String script =
                "trap 'kill $!; exit 9' TERM; sleep 300 & echo \"ready $KUBECONFIG.\"; wait";
        try (Jar jar =
                Jar.start(dir, List.of("open", "backup.db", KEYS, "--", "sh", "-c", script))) {
            jar.awaitOutput("kubeconfig.");
            Path kubeconfig = Path.of(jar.output().replaceAll("(?s).*ready (.*)\\.\n", "$1"));
            assertThat(Files.getPosixFilePermissions(kubeconfig))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            jar.terminate();
            assertThat(jar.await(60)).isEqualTo(9);
            assertThat(kubeconfig.getParent()).doesNotExist();
        }
    }

    @Test
    void aRunningClustersPastStaysOpenWhenItIsCompacted() throws Exception {
        etcdctl("del --prefix /registry/pods/");
        String[] past = {"--endpoints=" + etcd.url(), "--rev=" + revision, KEYS};
        try (Opened cluster = Opened.start(dir, past)) {
            etcdctl("compact " + etcd.revision());
            assertAsUpstream(cluster, COMMANDS.getFirst());
        }
        try (Jar late = Jar.start(dir, List.of("open", past[0], past[1]))) {
            assertThat(late.await(60)).isEqualTo(1);
            assertThat(late.output()).contains("has been compacted").hasLineCount(1);
        }
    }
}
