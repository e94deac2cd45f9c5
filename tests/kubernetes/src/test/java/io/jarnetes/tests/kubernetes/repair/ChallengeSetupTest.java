package io.jarnetes.tests.kubernetes.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.up.UpProcess;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the set-up steps on a real cluster. */
@Tag("labs")
@SuppressWarnings("NullAway.Init") // set before each test
class ChallengeSetupTest {

    private static final String OBJECTS =
            """
            {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: prices}, data: {tea: cheap}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: web, namespace: shop}
            spec: {containers: [{name: web, image: nginx}]}
            """;

    private static final String WEBHOOK =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: gate}
            webhooks:
              - name: gate.example.com
                admissionReviewVersions: [v1]
                sideEffects: None
                clientConfig: {url: "https://127.0.0.1:%d"}
                rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
            """;

    @TempDir Path home;

    static Stream<Named<ThrowingConsumer<ChallengeSetupTest>>> steps() {
        return Cases.of(
                Stream.of(
                        Named.of("objects", ChallengeSetupTest::objects),
                        Named.of("webhook", ChallengeSetupTest::webhook),
                        Named.of("components", ChallengeSetupTest::components),
                        Named.of("files", ChallengeSetupTest::files),
                        Named.of("members", ChallengeSetupTest::members)));
    }

    @CaseTest
    @MethodSource
    void steps(ThrowingConsumer<ChallengeSetupTest> group) throws Throwable {
        write("task.md", "# Mine\n\nRepair it.\n");
        write("hints.md", "## 1\n\nOne.\n\n## 2\n\nTwo.\n\n## 3\n\nThree.\n");
        write("solution.md", "Do this.\n\n```sh\ntrue\n```\n");
        write("objects.yaml", OBJECTS);
        group.accept(this);
    }

    @AfterEach
    void kill() {
        UpProcess.kill(home.resolve("data"), Policy.USUAL);
    }

    private void objects() throws IOException {
        write(
                "kinds.yaml",
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: teas.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {kind: Tea, plural: teas}
                  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
                ---
                {apiVersion: example.com/v1, kind: Tea, metadata: {name: green}}
                ---
                {apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: 1}}}
                """);
        start(
                0,
                "members: 1",
                """
                - patch:
                    object: lease/kube-scheduler
                    namespace: kube-system
                    merge: {spec: {holderIdentity: other, leaseDurationSeconds: 86400}}
                - apply: objects.yaml
                - apply: kinds.yaml
                - patch: {object: configmap/prices, merge: {data: {tea: dear}}}
                - delete: {object: tea/green}
                - put: {key: /registry/deployments/shop/x, value: text}
                """);
        await("kubectl get teas", "No resources");
        await("kubectl -n shop get pods", "Pending");
        await("kubectl get deployments -A", "Error from server");
        await("kubectl -n kube-system logs kube-scheduler-controlplane", "attempting to acquire");
        assertThat(await("kubectl get configmap prices -o yaml", "tea: dear"))
                .doesNotContain("cheap");
        assertThat(await("kubectl apply -f ../mine/objects.yaml", "pod/web"))
                .doesNotContain("Warning");
    }

    private void webhook() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                    .configureBlocking(false);
            write("gate.yaml", WEBHOOK.formatted(server.socket().getLocalPort()));
            assertThat(start(1, "members: 1", "- apply: gate.yaml\n- apply: objects.yaml\n"))
                    .contains(
                            "challenge.yaml:3: apply failed",
                            "objects.yaml:5",
                            "operation not permitted");
            start(0, "members: 1", "- apply: gate.yaml\n");
            jarnetes(1, "status");
            assertThat(server.accept()).isNull();
        }
    }

    private void components() throws IOException {
        assertThat(start(1, "members: 1, flags: {kube-scheduler: {v: loud}}", "- compact: {}"))
                .contains("challenge.yaml:3", "loud");
        start(
                0,
                "flags: {kube-scheduler: {v: 1}}",
                """
                - stop: etcd-2
                - stop: node-1
                - stop: kube-controller-manager
                - flag: {component: kube-scheduler, set: {leader-elekt: true}, remove: [v]}
                """);
        assertThat(home.resolve("data/static-pods/kube-scheduler.yaml"))
                .content()
                .contains("elekt");
        assertThat(home.resolve("data/logs/up.log"))
                .content()
                .doesNotContain("stopped", "manifest");
        crashAndChangePort();
        assertThat(home.resolve("data/logs/up.log")).content().doesNotContain("overrides");
        assertThat(jarnetes(1, "status"))
                .containsPattern("etcd-2 .*stopped")
                .containsPattern("kube-controller-manager .*stopped");
        await(
                "kubectl -n kube-system logs kube-scheduler-controlplane",
                "unknown flag: --leader-elekt");
        jarnetes(0, "member", "restart");
        assertThat(home.resolve("data/challenge/stopped"))
                .hasContent("etcd-2\nnode-1\nkube-controller-manager");
        jarnetes(0, "member", "start", "etcd-2", "node-1");
        assertThat(home.resolve("data/challenge/stopped")).hasContent("kube-controller-manager");
        await("sed -i s/leader-elekt=true/v=2/ manifests/kube-scheduler.yaml; echo done", "done");
        await("kubectl -n kube-system get pod kube-scheduler-controlplane", "1/1 +Running");
        jarnetes(0, "snapshot", "save", "saved.db");
        assertThat(jarnetes(0, "snapshot", "restore", "saved.db")).contains("has restarted");
        assertThat(home.resolve("data/challenge/stopped")).hasContent("kube-controller-manager");
    }

    private void files() throws IOException {
        write("note.txt", "${random:word}");
        start(
                0,
                "members: 1",
                """
                - give: note.txt
                - encryption-keys: [key2]
                - restart: kube-apiserver
                - apply: objects.yaml
                - move: {from: pki/kube-scheduler.kubeconfig, to: files/old.conf}
                - move: {from: manifests/kube-controller-manager.yaml, to: files/old.yaml}
                - expire: pki/kube-api-server.crt
                """);
        assertThat(home.resolve("data/files/note.txt")).content().matches("[a-z]+");
        assertThat(await("cat pki/*encryption-config*", "name: key2")).doesNotContain("name: key1");
        await("kubectl get nodes", "certificate has expired");
        crashAndChangePort("--san=new.example.com");
        await("kubectl get nodes", "certificate has expired");
        assertThat(home.resolve("data/pki/kube-scheduler.kubeconfig")).doesNotExist();
        assertThat(home.resolve("data/manifests/kube-controller-manager.yaml")).doesNotExist();
    }

    private void members() throws IOException {
        start(
                0,
                "flags: {etcd: {quota-backend-bytes: 8000000}}",
                """
                - compact: {}
                - snapshot: files/backup.db
                - add-member: {learner: true}
                - fill: {prefix: /cache/, keys: 2}
                - corrupt-data: etcd-3
                """);
        crashAndChangePort();
        assertThat(home.resolve("data/files/backup.db")).isNotEmptyFile();
        await("etcdctl member list", "unstarted.*true");
        await("etcdctl alarm list", "NOSPACE");
        await("etcdctl get x --rev=1", "compacted");
        await("etcdctl get /cache/ --prefix --keys-only", "/cache/1\\s+/cache/2\\s*\\z");
        await("jq -c '.components[].status' jarnetes.state", "etcd-3.*(FAILED|WAITING)");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("mine")).resolve(file), text);
    }

    private String start(int status, String cluster, String steps) throws IOException {
        write(
                "challenge.yaml",
                """
                setup:
                %s
                cluster: {%s}
                topic: test
                level: 1
                goals: [{text: It exists., checks: [{exists: {object: configmap/never}}]}]
                """
                        .formatted(steps, cluster));
        return jarnetes(status, "challenge", "start", "./mine", "--ephemeral-ports");
    }

    private void crashAndChangePort(String... flags) throws IOException {
        kill();
        jarnetes(
                0,
                Stream.concat(
                                Stream.of(
                                        "up",
                                        "--detach",
                                        "--ephemeral-ports",
                                        "--apiserver-port=0"),
                                Stream.of(flags))
                        .toArray(String[]::new));
    }

    private String jarnetes(int status, String... words) throws IOException {
        List<String> all = Stream.concat(Stream.of(words), Stream.of("--data-dir=data")).toList();
        try (Jar jar = Jar.start(home, all)) {
            assertThat(jar.await(300)).as(jar.output()).isEqualTo(status);
            return jar.output();
        }
    }

    private String await(String command, String pattern) {
        return Tools.of(Map.of())
                .until(
                        "cd '%s/data' && . ./jarnetes.env && timeout 30 %s"
                                .formatted(home, command),
                        Pattern.compile(pattern).asPredicate());
    }
}
