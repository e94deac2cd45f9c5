package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A wait for a write that never comes would last an hour, and fail by the class's time limit. */
@Tag("packages")
@Timeout(600)
class LastWritesTest {

    private static final JarnetesCluster CLUSTER = JarnetesCluster.start();
    private static final Duration LONG = Duration.ofHours(1);

    private final KubernetesClient client = CLUSTER.client();

    @AfterEach
    void reset() {
        CLUSTER.reset();
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    /** Its Pods take a second to end, so that the controller's last write comes late. */
    private HasMetadata create(String kind, String finalizers) {
        boolean old = kind.equals("ReplicationController");
        String yaml =
                """
                apiVersion: %s
                kind: %s
                metadata: {name: web, namespace: default}
                spec:
                  %s
                  selector: %s
                  template:
                    metadata: {labels: {app: web}, finalizers: [%s]}
                    spec:
                      containers: [{name: a, image: a, lifecycle: {preStop: {sleep: {seconds: 1}}}}]
                """
                        .formatted(
                                old ? "v1" : "apps/v1",
                                kind,
                                kind.equals("DaemonSet") ? "" : "replicas: 2",
                                old ? "{app: web}" : "{matchLabels: {app: web}}",
                                finalizers);
        return CLUSTER.awaitReady(client.resource(yaml).create());
    }

    private HasMetadata change(HasMetadata item, String spec) {
        String patch =
                client.getKubernetesSerialization()
                        .asJson(ReadyCheckTest.tree("spec: {" + spec + "}").map());
        client.resource(item).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        return CLUSTER.awaitReady(item, LONG);
    }

    private List<Pod> pods() {
        return client.pods().inNamespace("default").list().getItems();
    }

    private void assertUnchanged(HasMetadata ready) {
        CLUSTER.advance(Duration.ofSeconds(5));
        // This waits until all controllers are done.
        CLUSTER.save("later");
        assertThat(client.resource(ready).get()).isEqualTo(ready);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Deployment | template: {metadata: {labels: {v: b}}}
                    Deployment | template: {metadata: {labels: {v: b}}}, strategy: {type: Recreate, rollingUpdate: null}
                    Deployment | replicas: 0
                    Deployment | replicas: 1, paused: true
                    ReplicaSet | replicas: 1
                    ReplicaSet | replicas: 3, minReadySeconds: 2
                    ReplicationController | replicas: 3, minReadySeconds: 2
                    StatefulSet | replicas: 3, minReadySeconds: 2
                    StatefulSet | template: {metadata: {labels: {v: b}}}
                    DaemonSet | template: {metadata: {labels: {v: b}}}
                    DaemonSet | template: {spec: {nodeSelector: {a: b}}}
                    """)
    void aReadyWorkloadStaysAsItIs(String kind, String spec) {
        assertUnchanged(change(create(kind, ""), spec));
    }

    @Test
    void aPodWithAFinalizerHoldsNothingUp() {
        assertUnchanged(change(create("Deployment", "example.org/never"), "replicas: 1"));
        assertThat(pods()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Deployment", "DaemonSet"})
    void aPodOnAStoppedNodeHoldsNothingUp(String kind) {
        HasMetadata web = create(kind, "");
        Pod pod = pods().get(0);
        CLUSTER.stopNode(pod.getSpec().getNodeName());
        client.resource(pod).delete();
        CLUSTER.save("deleted");
        CLUSTER.awaitReady(web, LONG);
        assertThat(client.resource(pod).get()).isNotNull();
    }
}
