package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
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
        assertThat(ReadyCheck.isReady(item(type, "", status), Controllers.ALL)).isTrue();
        assertThat(
                        ReadyCheck.isReady(
                                item(type, "", status.replace("True", "False")), Controllers.ALL))
                .isFalse();
        assertThat(ReadyCheck.isReady(item(type, "", ""), Controllers.ALL)).isFalse();
    }

    @ParameterizedTest
    @CsvFileSource(files = "src/test/testdata/rollouts.txt", delimiter = '|')
    void rollouts(
            boolean complete, boolean forChallenges, String kind, String spec, String status) {
        Tree item =
                tree(
                        "apiVersion: apps/v1, kind: %s, metadata: {generation: 3}, spec: %s, status: %s"
                                .formatted(kind, spec, status));
        assertThat(ReadyCheck.isReady(item, Controllers.ALL)).isEqualTo(complete);
    }

    /** Each status is ready, and no longer if any one of its numbers is lower. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    apps/v1 ReplicaSet | replicas: 3 | seen: 3, replicas: 3, readyReplicas: 3
                    v1 ReplicationController | replicas: 3 | seen: 3, replicas: 3, readyReplicas: 3
                    v1 Pod | '' | seen: 3, conditions: [{type: Ready, status: "True"}]
                    example.org/v1 Shop | '' | seen: 3, conditions: [{type: Ready, status: "True", seen: 3}]
                    policy/v1 PodDisruptionBudget | '' | seen: 3
                    v1 ResourceQuota | hard: {pods: 3} | hard: {pods: 3}
                    """)
    void withTheNewestSpecification(String type, String spec, String status) {
        assertThat(ReadyCheck.isReady(item(type, spec, status), Controllers.ALL)).isTrue();
        Pattern.compile(": \\d")
                .matcher(status)
                .results()
                .forEach(number -> {
                    String lower =
                            status.substring(0, number.start())
                                    + ": 2"
                                    + status.substring(number.end());
                    assertThat(ReadyCheck.isReady(item(type, spec, lower), Controllers.ALL))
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
                    false | certificates.k8s.io/v1 CertificateSigningRequest | conditions: [{type: Denied}]
                    true | certificates.k8s.io/v1 CertificateSigningRequest | certificate: Cg==
                    false | certificates.k8s.io/v1 PodCertificateRequest | ''
                    true | certificates.k8s.io/v1 PodCertificateRequest | conditions: [{type: Issued, status: "True"}]
                    false | storagemigration.k8s.io/v1 StorageVersionMigration | conditions: [{type: Failed, status: "True"}]
                    true | storagemigration.k8s.io/v1 StorageVersionMigration | conditions: [{type: Succeeded, status: "True"}]
                    false | apps/v1 StatefulSet | seen: 3, replicas: 2, readyReplicas: 1
                    """)
    void otherKinds(boolean ready, String type, String status) {
        assertThat(ReadyCheck.isReady(item(type, "", status), Controllers.ALL)).isEqualTo(ready);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    apps/v1 DaemonSet | '' | seen: 3, desiredNumberScheduled: 2, numberReady: 2 | daemonset
                    apps/v1 StatefulSet | '' | replicas: 1, readyReplicas: 1, updateRevision: b | statefulset
                    apps/v1 StatefulSet | replicas: 0 | '' | statefulset-controller
                    apps/v1 ReplicaSet | '' | readyReplicas: 1 | replicaset
                    v1 ReplicationController | '' | readyReplicas: 1 | replicationcontroller
                    v1 PersistentVolume | '' | phase: Pending | persistentvolume-binder
                    v1 ResourceQuota | hard: {pods: 3} | '' | resourcequota
                    policy/v1 PodDisruptionBudget | '' | '' | disruption
                    autoscaling/v2 HorizontalPodAutoscaler | '' | '' | horizontal-pod-autoscaler-controller
                    """)
    void lessIsNeededWithoutTheController(String type, String spec, String status, String name) {
        Tree item = item(type, spec, status);
        assertThat(ReadyCheck.isReady(item, controllers(true, "*"))).isTrue();
        assertThat(ReadyCheck.isReady(item, controllers(false, "*,-" + name))).isTrue();
        assertThat(ReadyCheck.isReady(item, controllers(false, name))).isFalse();
        assertThat(ReadyCheck.isReady(item, controllers(false, "*,-job"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, ''", "true, 'ingress: [{hostname: a}]'"})
    void aLoadBalancerNeedsAnAddress(boolean ready, String status) {
        Tree service = item("v1 Service", "type: LoadBalancer", "loadBalancer: {" + status + "}");
        assertThat(ReadyCheck.isReady(service, Controllers.ALL)).isEqualTo(ready);
    }

    private static Controllers controllers(boolean apiOnly, String selection) {
        return Controllers.of(
                new ClusterSettings(
                        1,
                        2,
                        apiOnly,
                        false,
                        List.of(),
                        List.of("--kube-controller-manager-arg=controllers=" + selection)));
    }

    @Test
    void explainsWhyAnObjectIsNotReady() {
        assertThat(ReadyCheck.isReady(MISSING, Controllers.ALL)).isFalse();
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
