package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadyCheckTest {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Tree MISSING = new Tree(null);

    static Tree tree(String fields) {
        return new Tree(JSON.unmarshal("--- {" + fields + "}", Map.class));
    }

    private static Tree item(String type, String spec, String status) {
        return tree(
                "apiVersion: %s, metadata: {name: x, generation: 3}, spec: {%s}, status: {%s}"
                        .formatted(
                                type.replace(" ", ", kind: "),
                                spec,
                                status.replace("seen", "observedGeneration")));
    }

    @ParameterizedTest
    @CsvSource({
        "v1 Pod, Ready",
        "v1 Node, Ready",
        "batch/v1 Job, Complete",
        "apiextensions.k8s.io/v1 CustomResourceDefinition, Established",
        "apiregistration.k8s.io/v1 APIService, Available",
        "autoscaling/v2 HorizontalPodAutoscaler, AbleToScale",
        "example.org/v1 Job, Ready",
    })
    void byItsCondition(String type, String condition) {
        String status = "conditions: [{type: " + condition + ", status: 'True'}]";
        assertThat(ReadyCheck.isReady(item(type, "", status), MISSING)).isTrue();
        assertThat(ReadyCheck.isReady(item(type, "", status.replace("True", "False")), MISSING))
                .isFalse();
        assertThat(ReadyCheck.isReady(item(type, "", ""), MISSING)).isFalse();
    }

    /** Each status is ready, and no longer if any one of its numbers is lower. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    apps/v1 Deployment | replicas: 3 | seen: 3, replicas: 3, updatedReplicas: 3, availableReplicas: 3
                    apps/v1 Deployment | replicas: 0 | seen: 3
                    apps/v1 ReplicaSet | replicas: 3 | seen: 3, replicas: 3, readyReplicas: 3
                    v1 ReplicationController | replicas: 3 | seen: 3, replicas: 3, readyReplicas: 3
                    apps/v1 StatefulSet | replicas: 3 | seen: 3, replicas: 3, readyReplicas: 3, updatedReplicas: 3, updateRevision: b
                    apps/v1 StatefulSet | replicas: 4, updateStrategy: {rollingUpdate: {partition: 1}} | replicas: 4, readyReplicas: 4, updatedReplicas: 3, updateRevision: b
                    apps/v1 StatefulSet | replicas: 3, updateStrategy: {type: OnDelete} | seen: 3, replicas: 3, readyReplicas: 3, updateRevision: b
                    apps/v1 DaemonSet | '' | seen: 3, desiredNumberScheduled: "3", numberAvailable: 3, updatedNumberScheduled: 3
                    apps/v1 DaemonSet | updateStrategy: {type: OnDelete} | seen: 3, desiredNumberScheduled: "3", numberAvailable: 3
                    v1 Pod | '' | seen: 3, conditions: [{type: Ready, status: "True"}]
                    example.org/v1 Shop | '' | seen: 3, conditions: [{type: Ready, status: "True", seen: 3}]
                    policy/v1 PodDisruptionBudget | '' | seen: 3
                    v1 ResourceQuota | hard: {pods: 3} | hard: {pods: 3}
                    """)
    void withTheNewestSpecification(String type, String spec, String status) {
        assertThat(ReadyCheck.isReady(item(type, spec, status), MISSING)).isTrue();
        Pattern.compile(": \\d")
                .matcher(status)
                .results()
                .forEach(number -> {
                    String lower =
                            status.substring(0, number.start())
                                    + ": 2"
                                    + status.substring(number.end());
                    assertThat(ReadyCheck.isReady(item(type, spec, lower), MISSING))
                            .as(lower)
                            .isFalse();
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true | v1 ConfigMap | ''
                    true | v1 Service | loadBalancer: {}
                    true | networking.k8s.io/v1 Ingress | ''
                    true | v1 Namespace | phase: Active
                    true | v1 PersistentVolumeClaim | phase: Bound
                    false | v1 PersistentVolumeClaim | phase: Pending
                    false | v1 PersistentVolume | phase: Pending
                    false | v1 Endpoints | ''
                    false | apps/v1 StatefulSet | seen: 3, replicas: 2, readyReplicas: 1
                    """)
    void otherKinds(boolean ready, String type, String status) {
        assertThat(ReadyCheck.isReady(item(type, "", status), MISSING)).isEqualTo(ready);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true | spec: {} | ''
                    true | status: {type: object} | ''
                    false | status: {x-kubernetes-preserve-unknown-fields: true} | url: a
                    false | status: {properties: {conditions: {}, url: {}}} | url: a
                    false | status: {properties: {url: {}}} | ''
                    true | status: {properties: {url: {}}} | url: a
                    false | status: {properties: {url: {default: a}}} | url: a
                    false | status: {properties: {observedGeneration: {}}} | seen: 2
                    false | status: {properties: {ready: {}, url: {}}} | url: a
                    true | status: {properties: {ready: {}}} | ready: true
                    false | status: {properties: {phase: {}}} | phase: Pending
                    true | status: {properties: {phase: {}}} | phase: Running
                    """)
    void aCustomResourceFollowsItsSchema(boolean ready, String properties, String status) {
        Tree definition =
                tree(
                        "subresources: {status: {}}, schema: {openAPIV3Schema: {properties: {"
                                + properties
                                + "}}}");
        assertThat(ReadyCheck.isReady(item("gateway.k8s.io/v1 Shop", "", status), definition))
                .isEqualTo(ready);
    }

    @Test
    void withoutTheSubresourceTheStatusIsOneGenerationBehind() {
        Tree definition =
                tree("schema: {openAPIV3Schema: {x-kubernetes-preserve-unknown-fields: true}}");
        String status = "conditions: [{type: Ready, status: 'True'}], seen: ";
        assertThat(ReadyCheck.isReady(item("a.org/v1 Shop", "", status + 2), definition)).isTrue();
        assertThat(ReadyCheck.isReady(item("a.org/v1 Shop", "", status + 1), definition)).isFalse();
    }

    @Test
    void explainsWhyAnObjectIsNotReady() {
        assertThat(ReadyCheck.isReady(MISSING, MISSING)).isFalse();
        assertThat(StatusText.of(MISSING)).isEqualTo("it doesn't exist");
        assertThat(
                        StatusText.of(
                                item(
                                        "v1 Pod",
                                        "",
                                        "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: no nodes}]")))
                .isEqualTo("PodScheduled=False [Unschedulable, no nodes]");
        assertThat(StatusText.of(item("v1 Pod", "", "phase: Pending"))).contains("phase=Pending");
    }
}
