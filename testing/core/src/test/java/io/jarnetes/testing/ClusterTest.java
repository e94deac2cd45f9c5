package io.jarnetes.testing;

import static io.fabric8.kubernetes.client.Config.fromKubeconfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.util.Config;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resets, snapshots and waiting, without JUnit's extension. */
@Tag("packages")
@Tag("integration")
@SuppressWarnings("NullAway.Init") // set before all tests
class ClusterTest {

    private static JarnetesCluster cluster;
    private static KubernetesClient client;

    @BeforeAll
    static void start() {
        cluster = JarnetesCluster.start();
        client = cluster.client();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @AfterEach
    void reset() {
        cluster.reset();
    }

    private static ConfigMap settings(String name, String value) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .endMetadata()
                .withData(Map.of("key", value))
                .build();
    }

    static Deployment deployment(String name, int replicas) {
        Map<String, String> labels = Map.of("app", name);
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .withMatchLabels(labels)
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("c")
                .withImage("nginx")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    /** All objects, including those that controllers, scheduler and nodes might leave behind. */
    private static TreeSet<String> objects() {
        TreeSet<String> names = new TreeSet<>();
        List<HasMetadata> all = new ArrayList<>();
        all.addAll(client.namespaces().list().getItems());
        all.addAll(client.nodes().list().getItems());
        all.addAll(client.pods().inAnyNamespace().list().getItems());
        all.addAll(client.apps().deployments().inAnyNamespace().list().getItems());
        all.addAll(client.apps().replicaSets().inAnyNamespace().list().getItems());
        all.addAll(client.configMaps().inAnyNamespace().list().getItems());
        all.addAll(client.serviceAccounts().inAnyNamespace().list().getItems());
        all.addAll(client.v1().events().inAnyNamespace().list().getItems());
        all.forEach(item ->
                names.add(
                        item.getKind()
                                + " "
                                + item.getMetadata().getNamespace()
                                + "/"
                                + item.getMetadata().getName()));
        return names;
    }

    @Test
    void resetUndoesWhatControllersAreStillDoing() {
        TreeSet<String> before = objects();
        for (int round = 0; round < 5; round++) {
            Deployment web = client.resource(deployment("web", 10)).create();
            if (round % 2 == 0) {
                cluster.awaitReady(web);
            }
            cluster.reset();
            assertThat(objects()).as("round " + round).isEqualTo(before);
        }
    }

    @Test
    void finalizersDoNotDelayAReset() {
        ConfigMap held = settings("held", "x");
        held.getMetadata().setFinalizers(List.of("example.org/never"));
        client.resource(held).create();
        client.resource(held).delete();
        assertThat(client.resource(held).get()).isNotNull();
        cluster.reset();
        assertThat(client.resource(held).get()).isNull();
    }

    /**
     * The saved state has no ConfigMap of this name, and the controller insists on one. It is as if
     * the state had been saved before the controller got to its work.
     */
    @Test
    void aControllerThatRepeatsItsWriteDoesNotHoldUpAReset() {
        ConfigMap wanted = settings("wanted", "x");
        client.resource(wanted).create();
        client.resource(settings("other", "x")).create();
        Watcher<ConfigMap> controller =
                new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, ConfigMap item) {
                        if (action == Action.DELETED) {
                            client.resource(wanted).create();
                        }
                    }

                    @Override
                    public void onClose(WatcherException cause) {}
                };
        try (Watch watch = client.resource(wanted).watch(controller)) {
            assertThat(watch).isNotNull();
            cluster.reset();
            assertThat(client.resource(settings("other", "")).get()).isNull();
            client.resource(wanted)
                    .waitUntilCondition(
                            Objects::nonNull,
                            JarnetesCluster.PATIENCE.toSeconds(),
                            TimeUnit.SECONDS);
        }
    }

    @Test
    void theFirstSnapshotHasTheStatusOfFlowSchemas() {
        cluster.reset();
        assertThat(client.flowControl().v1().flowSchema().list().getItems())
                .isNotEmpty()
                .allSatisfy(schema -> assertThat(schema.getStatus().getConditions()).hasSize(1));
    }

    @Test
    void aSnapshotRestoresDeletedObjectsAndControllersContinue() {
        Deployment web = cluster.awaitReady(client.resource(deployment("web", 2)).create());
        client.resource(settings("s", "before")).create();
        cluster.save("web");
        List<String> pods = pods();
        assertThat(pods).hasSize(2);

        client.resource(settings("s", "after")).update();
        client.resource(web).delete();
        cluster.awaitDeleted(web);
        client.pods().inNamespace("default").list().getItems().forEach(cluster::awaitDeleted);
        cluster.reset("web");

        assertThat(client.resource(web).get().getMetadata().getUid())
                .isEqualTo(web.getMetadata().getUid());
        assertThat(pods()).isEqualTo(pods);
        assertThat(client.resource(settings("s", "")).get().getData())
                .isEqualTo(Map.of("key", "before"));
        client.resource(web).scale(3);
        cluster.awaitReady(client.resource(web).get());
        assertThat(pods()).hasSize(3).containsAll(pods);
        client.resource(web).scale(0);
        client.pods().inNamespace("default").list().getItems().forEach(cluster::awaitDeleted);
        assertThat(pods()).isEmpty();
    }

    private static List<String> pods() {
        return client.pods().inNamespace("default").list().getItems().stream()
                .map(Pod::getMetadata)
                .map(pod -> pod.getName() + " " + pod.getUid())
                .sorted()
                .toList();
    }

    @Test
    void watchesSeeTheChanges() throws InterruptedException {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        client.resource(settings("kept", "1")).create();
        cluster.save("one");
        List<String> versions = new CopyOnWriteArrayList<>();
        Watcher<ConfigMap> watcher =
                new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, ConfigMap item) {
                        String name = item.getMetadata().getName();
                        if (!name.startsWith("kube-")) {
                            versions.add(item.getMetadata().getResourceVersion());
                            seen.add(action + " " + name + item.getData());
                        }
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        seen.add("closed");
                    }
                };
        try (Watch watch = client.configMaps().inNamespace("default").watch(watcher)) {
            assertThat(watch).isNotNull();
            assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo("ADDED kept{key=1}");
            client.resource(settings("kept", "2")).update();
            client.resource(settings("new", "1")).create();
            cluster.reset("one");
            List<String> four = new ArrayList<>();
            while (four.size() < 4) {
                four.add(seen.poll(30, TimeUnit.SECONDS));
            }
            assertThat(four)
                    .startsWith("MODIFIED kept{key=2}", "ADDED new{key=1}")
                    .containsOnlyOnce("MODIFIED kept{key=1}", "DELETED new{key=1}");
            assertThat(versions).doesNotHaveDuplicates();
        }
    }

    /** Moves hours forward: a CronJob runs, and its finished Job reaches its time to live. */
    @Test
    void timeCanBeMovedForward() throws Exception {
        CronJob hourly =
                new CronJobBuilder()
                        .withNewMetadata()
                        .withName("hourly")
                        .withNamespace("default")
                        .endMetadata()
                        .withNewSpec()
                        .withSchedule("0 * * * *")
                        .withNewJobTemplate()
                        .withNewSpec()
                        .withTtlSecondsAfterFinished(3600)
                        .withTemplate(deployment("c", 1).getSpec().getTemplate())
                        .endSpec()
                        .endJobTemplate()
                        .endSpec()
                        .build();
        hourly.getSpec()
                .getJobTemplate()
                .getSpec()
                .getTemplate()
                .getSpec()
                .setRestartPolicy("Never");
        client.resource(hourly).create();
        cluster.advance(Duration.ofHours(1));
        List<Job> jobs =
                client.batch()
                        .v1()
                        .jobs()
                        .inNamespace("default")
                        .informOnCondition(all -> !all.isEmpty())
                        .get(JarnetesCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(jobs).hasSize(1);
        Job first = cluster.awaitReady(jobs.get(0));

        cluster.advance(Duration.ofMinutes(61));
        cluster.awaitDeleted(first);
        assertThat(client.nodes().list().getItems())
                .allSatisfy(node -> assertThat(Readiness.isNodeReady(node)).isTrue());
        assertThatThrownBy(() -> cluster.advance(Duration.ofSeconds(-1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("time only moves forward, not by PT-1S");
    }

    @Test
    void theOfficialClientTakesTheKubeconfig() throws IOException, ApiException {
        ApiClient official = Config.fromConfig(cluster.kubeconfig().toString());
        assertThat(new CoreV1Api(official).listNode().execute().getItems())
                .extracting("metadata.name")
                .containsExactly("node-0", "node-1");
    }

    @Test
    void theKubeconfigHasAKeyThatOlderClientsCanRead() throws GeneralSecurityException {
        String key = fromKubeconfig(cluster.kubeconfig().toFile()).getClientKeyData();
        String pem = new String(Base64.getDecoder().decode(key), StandardCharsets.US_ASCII);
        byte[] encoded = Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
        assertThat(KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(encoded)))
                .isInstanceOf(RSAPrivateKey.class);
    }

    @Test
    void theClientIsTheSameUserAsThatOfTheKubeconfig() throws IOException {
        try (KubernetesClient secure =
                new KubernetesClientBuilder()
                        .withConfig(fromKubeconfig(cluster.kubeconfig().toFile()))
                        .build()) {
            assertThat(secure.getMasterUrl()).hasProtocol("https");
            for (KubernetesClient each : List.of(client, secure)) {
                UserInfo user =
                        each.resource(new SelfSubjectReview()).create().getStatus().getUserInfo();
                assertThat(user.getUsername()).isEqualTo("admin");
                assertThat(user.getGroups())
                        .containsExactly("system:masters", "system:authenticated");
            }
        }
        Path tokens = cluster.kubeconfig().resolveSibling("tokens.csv");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tokens)))
                .isEqualTo("rw-------");
    }

    @Test
    void errorsSayWhatIsMissing() {
        assertThatThrownBy(() -> cluster.reset("other"))
                .isInstanceOf(JarnetesException.class)
                .hasMessageStartingWith(
                        "reset other: there is no snapshot \"other\"; the saved ones are ")
                .hasMessageContaining("start");
        Deployment web = client.resource(deployment("web", 1)).create();
        assertThatThrownBy(() -> cluster.awaitReady(settings("none", ""), Duration.ofMillis(50)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(
                        "ConfigMap default/none isn't ready after 0.05 s: it doesn't exist");
        assertThatThrownBy(() -> cluster.awaitDeleted(web, Duration.ofMillis(50)))
                .hasMessageStartingWith("Deployment default/web isn't deleted after 0.05 s: ");
    }
}
