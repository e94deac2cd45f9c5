package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("packages")
@Tag("integration")
class WaitingTest {

    private static final JarnetesCluster CLUSTER =
            JarnetesCluster.builder().load("shop-operator/crds").start();

    private final KubernetesClient client = CLUSTER.client();

    /** Its class drops the conditions. */
    @Group("example.org")
    @Version("v1")
    public static final class Shop extends CustomResource<Object, Shop.Status>
            implements Namespaced {
        private static final long serialVersionUID = 1;

        @JsonIgnoreProperties(ignoreUnknown = true)
        public record Status(String url) {}
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    private GenericKubernetesResource workload(
            String kind, String name, String image, String account) {
        String yaml =
                """
                apiVersion: apps/v1
                kind: %1$s
                metadata: {name: %2$s, namespace: default}
                spec:
                  %5$s
                  selector: {matchLabels: {app: %2$s}}
                  template:
                    metadata: {labels: {app: %2$s}}
                    spec:
                      containers: [{name: main, image: "%3$s"}]
                      serviceAccountName: %4$s
                      terminationGracePeriodSeconds: 0
                """
                        .formatted(
                                kind,
                                name,
                                image,
                                account,
                                kind.equals("DaemonSet") ? "" : "replicas: 2");
        return client.resource(
                        client.getKubernetesSerialization()
                                .unmarshal(yaml, GenericKubernetesResource.class))
                .serverSideApply();
    }

    private void patch(HasMetadata item, String json) {
        client.resource(item).patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }

    private static void assertNotReady(HasMetadata item, String... causes) {
        assertThatThrownBy(() -> CLUSTER.awaitReady(item, Duration.ofMillis(50)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(causes);
    }

    private void awaitWarning(String reason) throws Exception {
        client.v1()
                .events()
                .inNamespace("default")
                .withField("reason", reason)
                .informOnCondition(events -> !events.isEmpty())
                .get(1, TimeUnit.MINUTES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Deployment", "StatefulSet", "DaemonSet"})
    void aRolloutIsAwaited(String kind) {
        String name = kind.toLowerCase(Locale.ROOT);
        for (String image : List.of("web:1", "web:2")) {
            CLUSTER.awaitReady(workload(kind, name, image, "default"));
            assertThat(
                            client.pods()
                                    .inNamespace("default")
                                    .withLabel("app", name)
                                    .list()
                                    .getItems())
                    .filteredOn(pod -> !pod.isMarkedForDeletion())
                    .extracting(pod -> pod.getSpec().getContainers().get(0).getImage())
                    .containsExactly(image, image);
        }
    }

    @Test
    void aTypedResourceWaitsForItsController() {
        client.getKubernetesSerialization().registerKubernetesResource(Shop.class);
        Shop wanted = new Shop();
        wanted.getMetadata().setName("typed");
        wanted.getMetadata().setNamespace("default");
        Shop shop = client.resource(wanted).create();
        assertNotReady(
                shop,
                "Shop default/typed isn't ready after 0.05 s: it has no status",
                "It needs a status from a controller");

        client.resource(shop)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        """
                        {"status": {"url": "a", "conditions":
                          [{"type": "Ready", "status": "True", "observedGeneration": 1}]}}
                        """);
        assertThat(CLUSTER.awaitReady(shop).getStatus().url()).isEqualTo("a");
        patch(shop, "{'spec': {'size': 2}, 'metadata': {'finalizers': ['example.org/tidy']}}");
        assertNotReady(shop, "no controller has reported on generation 2");

        client.resource(shop).delete();
        assertThatThrownBy(() -> CLUSTER.awaitDeleted(shop, Duration.ZERO))
                .hasMessageContaining(
                        "it is being deleted, and has the finalizers [example.org/tidy]");
        assertThatThrownBy(() -> CLUSTER.awaitReady(client.pods().withName("none").get()))
                .hasMessageStartingWith("the object to wait for is null");
        patch(shop, "{'metadata': {'finalizers': null}}");
        client.resource(wanted).create();
        CLUSTER.awaitDeleted(shop);
        assertNotReady(shop, "it has no status");
    }

    private Shop createShop(String name) {
        Shop shop = new Shop();
        shop.getMetadata().setName(name);
        return client.resource(shop).inNamespace("default").create();
    }

    private void writeStatus(Shop shop, String json) {
        client.resource(shop)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        ("{'status': " + json + "}").replace('\'', '"'));
    }

    @Test
    void anUnknownStateIsNotReady() {
        Shop shop = createShop("unknown");
        writeStatus(shop, "{'phase': 'SyncFailed'}");
        assertNotReady(shop, "phase=SyncFailed", "awaitReady(item, predicate)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    batch/v1, kind: Job, spec: {backoffLimit: 0, template: {spec: POD}} | BackoffLimitExceeded
                    v1, kind: Pod, spec: POD | Pod default/failing
                    """)
    void aFailureEndsTheWaitWithItsCause(String fields, String cause) {
        String pod =
                "{restartPolicy: Never, containers: [{name: a, image: a, command: [sh, -c, exit 3]}]}";
        HasMetadata item =
                client.resource(
                                "--- {metadata: {name: failing}, apiVersion: %s}"
                                        .formatted(fields.replace("POD", pod)))
                        .create();
        assertThatThrownBy(() -> CLUSTER.awaitReady(item))
                .hasMessageContainingAll("has failed", cause, "container a exited with 3");
    }

    @Test
    void aPredicateReplacesTheRules() {
        Shop shop = createShop("own-rule");
        Predicate<Shop> hasUrl = now -> now.getStatus().url().equals("a");
        assertThatThrownBy(() -> CLUSTER.awaitReady(shop, hasUrl, Duration.ZERO))
                .hasMessageContaining("it has no status");
        writeStatus(shop, "{'phase': 'Pending'}");
        assertThatThrownBy(() -> CLUSTER.awaitReady(shop, hasUrl, Duration.ZERO))
                .hasMessageContaining("Your predicate threw java.lang.NullPointerException");
        writeStatus(shop, "{'phase': 'Stopped', 'url': 'b'}");
        assertThatThrownBy(() -> CLUSTER.awaitReady(shop, hasUrl, Duration.ZERO))
                .hasMessageContaining("It needs to pass your predicate");
        Shop ready =
                CLUSTER.awaitReady(
                        shop,
                        now -> {
                            writeStatus(shop, "{'url': 'a'}");
                            return hasUrl.test(now);
                        });
        assertThat(ready.getStatus().url()).isEqualTo("a");
    }

    @Test
    void aTimeOutNamesItsCause() throws Exception {
        HasMetadata image = workload("Deployment", "image", "web:404", "default");
        HasMetadata account = workload("StatefulSet", "account", "web", "nobody");
        awaitWarning("Failed");
        awaitWarning("FailedCreate");
        client.pods()
                .inNamespace("default")
                .withLabel("app", "image")
                .informOnCondition(pods ->
                        pods.stream()
                                .anyMatch(pod -> pod.getStatus().toString().contains("ImagePull")))
                .get(1, TimeUnit.MINUTES);
        assertNotReady(
                image,
                "Pod default/image-",
                "container main is waiting",
                "ImagePull",
                "Warning events:");
        assertThatThrownBy(() -> CLUSTER.awaitReady(account, Duration.ZERO))
                .hasMessageContainingAll("0 of 2 replicas", "serviceaccount \"nobody\" not found")
                .hasMessageNotContainingAny("default/image", "can't be");
    }

    /** The class drops the observed generation, so every watch event looks ready. */
    @Test
    void aTypedWaitWatchesInsteadOfPolling() throws Exception {
        Shop shop = new Shop();
        shop.getMetadata().setName("watched");
        shop.getMetadata().setNamespace("default");
        client.resource(shop).create();
        report(shop, 1);
        patch(shop, "{'spec': {'size': 2}}");
        AtomicInteger reads = new AtomicInteger();
        Interceptor counter =
                new Interceptor() {
                    @Override
                    public void before(
                            BasicBuilder builder, HttpRequest request, RequestTags tags) {
                        if (request.uri().toString().endsWith("/watched")) {
                            reads.incrementAndGet();
                        }
                    }
                };
        try (KubernetesClient counted =
                new KubernetesClientBuilder()
                        .withConfig(client.getConfiguration())
                        .withHttpClientBuilderConsumer(
                                http -> http.addOrReplaceInterceptor("count", counter))
                        .build()) {
            counted.getKubernetesSerialization().registerKubernetesResource(Shop.class);
            CompletableFuture<Shop> ready =
                    CompletableFuture.supplyAsync(() ->
                            Waiting.awaitReady(
                                    counted, Controllers.ALL, shop, Duration.ofHours(1)));
            assertThatThrownBy(() -> ready.get(500, TimeUnit.MILLISECONDS))
                    .isInstanceOf(TimeoutException.class);
            report(shop, 2);
            assertThat(ready.get(1, TimeUnit.MINUTES).getStatus().url()).isEqualTo("v2");
            assertThat(reads).hasValueBetween(1, 3);
        }
    }

    private void report(Shop shop, int generation) {
        writeStatus(
                shop,
                "{'url': 'v%1$d', 'ready': true, 'observedGeneration': %1$d}"
                        .formatted(generation));
    }

    @ParameterizedTest
    @CsvSource({
        "apps/v1, StatefulSet, {matchLabels: {a: b}}",
        "apps/v1, ReplicaSet, {matchLabels: {a: b}}",
        "v1, ReplicationController, {a: b}"
    })
    void aWorkloadWithoutReplicasWaitsForItsController(
            String version, String kind, String selector) {
        String yaml =
                """
                apiVersion: %s
                kind: %s
                metadata: {name: none, namespace: default}
                spec:
                  replicas: 0
                  selector: %s
                  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
                """
                        .formatted(version, kind, selector);
        HasMetadata ready = CLUSTER.awaitReady(client.resource(yaml).create());
        assertThat(
                        Tree.of(client.getKubernetesSerialization(), ready)
                                .number("status", "observedGeneration"))
                .isOne();
    }

    @Test
    void anObjectWithoutItsNamespaceIsNotTakenForDeleted() {
        ConfigMap local =
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("held")
                        .withFinalizers("a.org/b")
                        .endMetadata()
                        .build();
        HasMetadata home =
                client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: other}")
                        .create();
        ConfigMap made = client.resource(local).inNamespace("other").create();
        assertNotReady(local, "names no namespace");
        assertThatThrownBy(() -> CLUSTER.awaitDeleted(local, Duration.ZERO))
                .hasMessageContaining("but ConfigMap other/held exists");
        assertThatThrownBy(() -> CLUSTER.awaitDeleted(made, Duration.ZERO))
                .hasMessageEndingWith("Nobody has asked to delete it. Its owners: none");
        client.resource(made).delete();
        assertThatThrownBy(() -> CLUSTER.awaitDeleted(local, Duration.ZERO))
                .hasMessageStartingWith("ConfigMap other/held isn't deleted")
                .hasMessageEndingWith("[a.org/b]");

        // What an earlier test has left in its deleted namespace holds nobody up.
        client.resource(home).delete();
        CLUSTER.awaitDeleted(local, Duration.ZERO);
    }
}
