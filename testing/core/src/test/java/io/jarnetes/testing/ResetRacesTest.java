package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.AnyNamespaceOperation;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the built-in controllers do while a reset runs doesn't outlast it. */
@Tag("packages")
@JarnetesTest(exclusive = true)
@SuppressWarnings("NullAway.Init") // set before each test
class ResetRacesTest {
    private static final int PATIENCE_MILLIS = (int) JarnetesCluster.PATIENCE.toMillis();

    private JarnetesCluster cluster;
    private KubernetesClient client;
    private Deployment web;

    @BeforeEach
    void saveADeployment(JarnetesCluster given) {
        cluster = given;
        client = cluster.client();
        web = cluster.awaitReady(client.resource(ClusterTest.deployment("web", 3)).create());
        cluster.save("web");
    }

    @AfterEach
    void reset() {
        cluster.reset();
    }

    /** The Event is about a Pod that the reset restores, so nothing marks it as a leftover. */
    @Test
    void anEventThatIsOnItsWayIsUndone() throws Exception {
        assertALateCreationIsUndone(
                "events",
                "object.reason == 'Killing'",
                event -> event.getReason().equals("Killing"),
                client.v1().events().inNamespace("default"));
    }

    @Test
    void aPodsReplacementThatIsOnItsWayIsUndone() throws Exception {
        assertALateCreationIsUndone(
                "pods", "true", pod -> true, client.pods().inNamespace("default"));
    }

    /**
     * Deletes a Pod, and resets while a silent webhook holds up a reaction to that.
     *
     * @param condition selects the reaction in CEL, as {@code isReaction} does in Java
     */
    private <T extends HasMetadata> void assertALateCreationIsUndone(
            String resource,
            String condition,
            Predicate<T> isReaction,
            AnyNamespaceOperation<T, ? extends KubernetesResourceList<T>, ?> all)
            throws Exception {
        List<String> saved = uids(all.list());
        List<String> pods = uids(client.pods().inNamespace("default").list());
        try (ServerSocket webhook = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            webhook.setSoTimeout(PATIENCE_MILLIS);
            holdCreations(resource, condition, webhook);
            long before = revision(all.list());
            client.resource(client.pods().inNamespace("default").list().getItems().get(0)).delete();
            try (Socket held = webhook.accept()) {
                assertThat(held.isConnected()).isTrue();
                cluster.reset("web");
                KubernetesResourceList<T> after = all.list();
                T late = firstAfter(before, all, isReaction);
                assertThat(revision(late)).as("the late creation").isLessThan(revision(after));
                assertThat(uids(after)).isEqualTo(saved);
                assertThat(uids(client.pods().inNamespace("default").list())).isEqualTo(pods);
            }
        }
    }

    /** Each waits for the webhook's time-out, which is longer than a reset waits for silence. */
    private void holdCreations(String resource, String condition, ServerSocket webhook) {
        client.resource(
                        """
                        apiVersion: admissionregistration.k8s.io/v1
                        kind: ValidatingWebhookConfiguration
                        metadata: {name: silent}
                        webhooks:
                        - name: silent.example.org
                          clientConfig: {url: "https://127.0.0.1:%d"}
                          rules:
                          - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [%s]}
                          matchConditions: [{name: reaction, expression: "%s"}]
                          timeoutSeconds: 2
                          failurePolicy: Ignore
                          sideEffects: None
                          admissionReviewVersions: [v1]
                        - name: probe.example.org
                          clientConfig: {service: {namespace: default, name: missing}}
                          rules:
                          - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}
                          sideEffects: None
                          admissionReviewVersions: [v1]
                        """
                                .formatted(webhook.getLocalPort(), resource, condition))
                .create();
        // The second webhook shows when the API server has seen both.
        var probe = client.resource("apiVersion: v1\nkind: Secret\nmetadata: {name: probe}");
        Throwable refusal = null;
        while (refusal == null) {
            refusal = catchThrowable(() -> probe.inNamespace("default").dryRun().create());
        }
        assertThat(refusal).hasMessageContaining("probe.example.org");
    }

    /** Controllers that saw the Deployment before its Pods would create others. */
    @Test
    void controllersNeverSeeAPartOfTheRestoredState() throws Exception {
        var pods = client.pods().inNamespace("default");
        List<String> saved = uids(pods.list());
        for (int round = 0; round < 10; round++) {
            cluster.reset();
            long before = revision(pods.list());
            cluster.reset("web");
            long after = revision(pods.list());
            client.resource(web).scale(4);
            Pod created = firstAfter(before, pods, pod -> !saved.contains(uid(pod)));
            assertThat(revision(created)).as("round " + round).isGreaterThan(after);
        }
    }

    private static <T extends HasMetadata> T firstAfter(
            long revision, AnyNamespaceOperation<T, ?, ?> all, Predicate<T> wanted)
            throws Exception {
        CompletableFuture<T> first = new CompletableFuture<>();
        Watcher<T> watcher =
                new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, T item) {
                        if (wanted.test(item)) {
                            first.complete(item);
                        }
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        first.completeExceptionally(cause);
                    }
                };
        var from = new ListOptionsBuilder().withResourceVersion(Long.toString(revision)).build();
        try (Watch watch = all.watch(from, watcher)) {
            assertThat(watch).isNotNull();
            return first.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static List<String> uids(KubernetesResourceList<?> list) {
        return list.getItems().stream().map(ResetRacesTest::uid).toList();
    }

    private static String uid(HasMetadata item) {
        return item.getMetadata().getUid();
    }

    private static long revision(HasMetadata item) {
        return Long.parseLong(item.getMetadata().getResourceVersion());
    }

    private static long revision(KubernetesResourceList<?> list) {
        return Long.parseLong(list.getMetadata().getResourceVersion());
    }
}
