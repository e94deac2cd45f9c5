package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.OS;

/** ServiceAccount clients, redirected webhooks and faults. They share a cluster to save time. */
@Tag("packages")
@Tag("integration")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before all tests
class OperatorToolsTest {

    private static final String GADGETS = "/apis/example.org/%s/namespaces/ops/gadgets";
    private static final String DENIAL =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: denial}
            webhooks:
            - name: denial.example.org
              admissionReviewVersions: [v1]
              sideEffects: None
              timeoutSeconds: 30
              clientConfig: {caBundle: Cg==, service: {namespace: ops, name: hooks}}
              rules:
              - {apiGroups: ["*"], apiVersions: [v1], resources: [gadgets], operations: [CREATE]}
            """;

    private static JarnetesCluster cluster;

    /** The administrator, without the retries that would delay each expected error. */
    private static KubernetesClient admin;

    @BeforeAll
    static void start() {
        cluster = JarnetesCluster.builder().load("gadget-operator.yaml").start();
        admin =
                Clients.build(
                        new ConfigBuilder(cluster.client().getConfiguration())
                                .withRequestRetryBackoffLimit(0)
                                .withRequestTimeout(60_000)
                                .build());
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            admin.close();
            cluster.close();
        }
    }

    @AfterEach
    void reset() {
        cluster.reset();
    }

    private static UserInfo user(KubernetesClient client) {
        String answer =
                client.raw(
                        "/apis/authentication.k8s.io/v1/selfsubjectreviews",
                        "POST",
                        new SelfSubjectReview());
        return admin.getKubernetesSerialization()
                .unmarshal(answer, SelfSubjectReview.class)
                .getStatus()
                .getUserInfo();
    }

    private static UserInfo user(Config config) {
        try (KubernetesClient client = Clients.build(config)) {
            return user(client);
        }
    }

    private static String createGadget() {
        return admin.raw(
                GADGETS.formatted("v1"),
                "POST",
                Map.of(
                        "apiVersion",
                        "example.org/v1",
                        "kind",
                        "Gadget",
                        "metadata",
                        Map.of("generateName", "g-")));
    }

    private static HasMetadata create(KubernetesClient client, String kind, String name) {
        return client.resource("apiVersion: v1\nkind: " + kind + "\nmetadata: {name: " + name + "}")
                .create();
    }

    @Test
    void aClientIsTheUserOfARealTokenWithOnlyItsPermissions() {
        KubernetesClient operator = cluster.clientFor("ops", "operator");
        String token =
                admin.serviceAccounts()
                        .inNamespace("ops")
                        .withName("operator")
                        .tokenRequest()
                        .getStatus()
                        .getToken();
        UserInfo real =
                user(new ConfigBuilder(admin.getConfiguration()).withOauthToken(token).build());
        real.setExtra(Map.of());

        assertThat(user(operator)).isEqualTo(real);
        assertThat(user(new ConfigBuilder(operator.getConfiguration()).build())).isEqualTo(real);
        operator.close();
        assertThat(create(operator, "ConfigMap", "own").getMetadata().getNamespace())
                .isEqualTo("ops");
        assertThatThrownBy(() -> operator.secrets().list())
                .hasMessageContaining("\"system:serviceaccount:ops:operator\" cannot list");

        admin.rbac().roleBindings().inNamespace("ops").withName("operator").delete();
        assertThatThrownBy(() -> cluster.clientFor("ops", "operator").configMaps().list())
                .hasMessageContaining("cannot list");
    }

    @Test
    @Order(Integer.MAX_VALUE) // The clock never goes back.
    void aClientOutlivesItsAccountAndTheYears() {
        create(admin, "ServiceAccount", "passing");
        KubernetesClient client = cluster.clientFor("default", "passing");
        cluster.reset();
        cluster.advance(Duration.ofDays(20 * 365));
        create(admin, "ServiceAccount", "passing");

        assertThat(user(client).getUsername()).isEqualTo("system:serviceaccount:default:passing");
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> cluster.clientFor("ops", "nobody"))
                .hasMessageContaining("no ServiceAccount \"nobody\" in the namespace \"ops\"");
        assertThatThrownBy(() -> cluster.clientFor("ops", "a\nb"))
                .hasMessageContaining("can't be the name of a ServiceAccount");
        assertThatThrownBy(() -> cluster.redirectWebhooks("ops", "hook", 9443))
                .hasMessageContaining("the webhooks name ops/hooks;");
        assertThatThrownBy(() -> cluster.redirectWebhooks("ops", "hooks", 0))
                .hasMessageContaining("from 1 to 65535");
        assertThatThrownBy(() -> cluster.stopNode("kube-scheduler"))
                .hasMessageEndingWith("the nodes are node-0, node-1");
    }

    @Test
    void allKindsOfWebhooksReachTheTest() throws IOException {
        try (GadgetWebhooks hooks = GadgetWebhooks.start(cluster, "first")) {
            assertThat(createGadget()).contains("\"by\":\"first\"");
            assertThat(admin.raw(GADGETS.formatted("v2"))).contains("\"by\":\"first\"");
            admin.resource(DENIAL).create();
            assertThatThrownBy(OperatorToolsTest::createGadget)
                    .hasMessageContaining("no gadgets today");
            if (!OS.WINDOWS.isCurrentOs()) {
                assertThat(Files.getPosixFilePermissions(hooks.redirect().key()))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    @Test
    void anOwnerFromBeforeTheRedirectTakesItsDependentsAlong() throws IOException {
        HasMetadata owner = admin.resource(createGadget()).item();
        cluster.save("unconverted");
        GadgetWebhooks hooks = GadgetWebhooks.start(cluster, "first");
        try (hooks) {
            HasMetadata owned = create(cluster.clientFor("ops", "operator"), "ConfigMap", "owned");
            owned.getMetadata()
                    .getOwnerReferences()
                    .add(
                            new OwnerReferenceBuilder()
                                    .withApiVersion(owner.getApiVersion())
                                    .withKind(owner.getKind())
                                    .withName(owner.getMetadata().getName())
                                    .withUid(owner.getMetadata().getUid())
                                    .build());
            admin.resource(owned).update();
            cluster.save("owned");
            admin.resource(owner).delete();
            cluster.awaitDeleted(owned);
        }
    }

    @Test
    void theLatestRedirectCountsUntilItIsClosed() throws IOException {
        try (GadgetWebhooks first = GadgetWebhooks.start(cluster, "first")) {
            assertThat(createGadget()).contains("\"first\"");
            try (GadgetWebhooks second = GadgetWebhooks.start(cluster, "second")) {
                first.redirect().close();
                assertThat(createGadget()).contains("\"second\"");
                second.redirect().close();
                assertThat(createGadget()).doesNotContain("\"by\"");
            }
        }
    }

    @Test
    void withoutTheServerTheFailurePolicyDecidesAndAResetStillWorks() throws IOException {
        try (GadgetWebhooks hooks = GadgetWebhooks.start(cluster, "first")) {
            createGadget();
            hooks.server().stop(0);
            assertThat(createGadget()).doesNotContain("\"by\"");
            assertThatThrownBy(() -> admin.raw(GADGETS.formatted("v2")))
                    .hasMessageContaining("conversion webhook");
            admin.resource(DENIAL).create();
            assertThatThrownBy(OperatorToolsTest::createGadget)
                    .hasMessageContainingAll(
                            "failed calling webhook \"denial.example.org\"", "sslContext()");

            admin.namespaces().withName("ops").delete();
            cluster.save("deleted");
            cluster.advance(Duration.ofMinutes(1));
            admin.namespaces()
                    .withName("ops")
                    .waitUntilCondition(
                            stuck -> stuck.getStatus().toString().contains("conversion webhook"),
                            2,
                            TimeUnit.MINUTES);
            cluster.compact();
            cluster.reset();
            assertThat(admin.raw(GADGETS.formatted("v2"))).contains("\"items\":[]");
        }
    }

    private record Seen(CountDownLatch lists, CountDownLatch additions)
            implements ResourceEventHandler<ConfigMap> {
        @Override
        public void onList(String version, boolean remainedEmpty) {
            lists.countDown();
        }

        @Override
        public void onAdd(ConfigMap added) {
            additions.countDown();
        }

        @Override
        public void onUpdate(ConfigMap before, ConfigMap after) {}

        @Override
        public void onDelete(ConfigMap deleted, boolean missed) {}
    }

    /**
     * Expects the API server to forget its history in the fault, and an informer to go on.
     *
     * @param newLists how often the informer must list again. After a restart, it needn't if
     *     nothing was written since its last bookmark
     */
    private static void expectRecovery(Runnable fault, int newLists) throws Exception {
        KubernetesClient operator = cluster.clientFor("ops", "operator");
        String version = admin.pods().list().getMetadata().getResourceVersion();
        create(operator, "ConfigMap", "before");
        Seen seen = new Seen(new CountDownLatch(1 + newLists), new CountDownLatch(1));
        // This returns when the watch is open. An informer gives up if it fails before that.
        var informer = operator.configMaps().withName("later").inform(seen);
        try (informer) {
            fault.run();

            assertThat(
                            cluster.client()
                                    .raw(
                                            "/api/v1/pods?watch=1&timeoutSeconds=30&resourceVersion="
                                                    + version))
                    .contains("\"code\":410");
            assertThat(seen.lists().await(2, TimeUnit.MINUTES)).isTrue();
            create(operator, "ConfigMap", "later");
            assertThat(seen.additions().await(2, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void compactionExpiresWatchesAndVersions() throws Exception {
        String version = admin.pods().list().getMetadata().getResourceVersion();
        CompletableFuture<WatcherException> ended = new CompletableFuture<>();
        Watch watch =
                admin.configMaps()
                        .watch(
                                new Watcher<>() {
                                    @Override
                                    public void eventReceived(Action action, ConfigMap item) {}

                                    @Override
                                    public void onClose(WatcherException cause) {
                                        ended.complete(cause);
                                    }
                                });
        try (watch) {
            expectRecovery(cluster::compact, 1);
            assertThat(ended.get(2, TimeUnit.MINUTES).isHttpGone()).isTrue();
        }
        String past = "/api/v1/pods?resourceVersionMatch=Exact&resourceVersion=" + version;
        assertThatThrownBy(() -> admin.raw(past)).hasMessageContaining("code=410");
    }

    private static void restartWithoutFalseDenials() {
        Config operator = cluster.clientFor("ops", "operator").getConfiguration();
        URI list = URI.create(operator.getMasterUrl() + "api/v1/namespaces/ops/configmaps");
        CompletableFuture<Void> restart =
                CompletableFuture.runAsync(
                        cluster::restartApiServer, task -> new Thread(task).start());
        while (!restart.isDone()) {
            try {
                var request = (HttpURLConnection) list.toURL().openConnection(Proxy.NO_PROXY);
                request.setRequestProperty("Authorization", "Bearer " + operator.getOauthToken());
                request.setReadTimeout(30_000);
                assertThat(request.getResponseCode()).isNotIn(401, 403);
                request.disconnect();
            } catch (IOException e) {
                // The server is down.
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        restart.join();
    }

    @Test
    void clientsWebhooksAndControllersSurviveARestart() throws Exception {
        GadgetWebhooks hooks = GadgetWebhooks.start(cluster, "first");
        try (hooks) {
            expectRecovery(OperatorToolsTest::restartWithoutFalseDenials, 0);
            cluster.reset();
            assertThat(createGadget()).contains("\"first\"");
            cluster.awaitReady(admin.resource(ClusterTest.deployment("web", 1)).create());
        }
    }

    private static boolean ready(String node) {
        return admin.nodes().withName(node).isReady();
    }

    private static Pod startPod(String node) {
        Pod pod =
                new PodBuilder()
                        .withNewMetadata()
                        .withGenerateName("web-")
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(node)
                        .addNewContainer()
                        .withName("web")
                        .withImage("nginx")
                        .endContainer()
                        .endSpec()
                        .build();
        return cluster.awaitReady(admin.resource(pod).create());
    }

    @Test
    void aStoppedNodeLosesItsPodsUnlessItComesBackInTime() {
        PodResource pod = admin.pods().resource(startPod("node-0"));
        cluster.stopNode("node-0");
        assertThat(List.of(ready("node-0"), ready("node-1"), pod.isReady()))
                .containsExactly(false, true, false);
        cluster.startNode("node-0");
        assertThat(List.of(ready("node-0"), pod.isReady())).containsOnly(true);

        cluster.stopNode("node-0");
        cluster.advance(Duration.ofMinutes(6));
        pod.waitUntilCondition(Pod::isMarkedForDeletion, 2, TimeUnit.MINUTES);
    }

    @Test
    void endlessConflictsEndWithTheirReason() throws IOException {
        GadgetWebhooks hooks = GadgetWebhooks.start(cluster, "first");
        try (hooks) {
            String denial =
                    DENIAL.replace("gadgets", "nodes/status").replace("CREATE", "UPDATE")
                            + "  objectSelector: {matchLabels: {kubernetes.io/hostname: node-0}}";
            admin.resource(denial).create();
            assertThatThrownBy(() -> cluster.stopNode("node-0"))
                    .hasMessageContainingAll("node-0 can't be written", "no gadgets today");
        }
    }

    @Test
    void aResetRunsTheNodesThatRanAtTheSave() {
        cluster.stopNode("node-0");
        cluster.save("degraded");
        cluster.stopNode("node-1");
        cluster.reset();
        assertThat(admin.pods().resource(startPod("node-0")).getLog()).isNotEmpty();

        cluster.reset("degraded");
        assertThat(List.of(ready("node-0"), ready("node-1"))).containsExactly(false, true);
        cluster.startNode("node-0");
        assertThat(ready("node-0")).isTrue();
    }
}
