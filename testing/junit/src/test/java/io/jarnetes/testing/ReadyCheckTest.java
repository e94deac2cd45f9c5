package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadyCheckTest {

    private static final String CONDITION = "{conditions: [{type: %s, status: '%s'}]}";

    private static HasMetadata item(String apiVersion, String kind, String status) {
        return Serialization.unmarshal(
                "apiVersion: %s\nkind: %s\nmetadata: {name: x, generation: 2}\nstatus: %s\n"
                        .formatted(apiVersion, kind, status));
    }

    @ParameterizedTest
    @CsvSource({
        "v1, Pod, Ready",
        "v1, Node, Ready",
        "batch/v1, Job, Complete",
        "apiextensions.k8s.io/v1, CustomResourceDefinition, Established",
        "example.org/v1, Widget, Ready",
    })
    void byItsCondition(String apiVersion, String kind, String condition) {
        assertThat(
                        ReadyCheck.isReady(
                                item(apiVersion, kind, CONDITION.formatted(condition, "True"))))
                .isTrue();
        assertThat(
                        ReadyCheck.isReady(
                                item(apiVersion, kind, CONDITION.formatted(condition, "False"))))
                .isFalse();
        assertThat(ReadyCheck.isReady(item(apiVersion, kind, "{}"))).isFalse();
    }

    @Test
    void withAllReplicasOfTheNewestSpecification() {
        String status =
                "{observedGeneration: %d, replicas: 1, updatedReplicas: 1, availableReplicas: %d}";
        assertThat(ReadyCheck.isReady(item("apps/v1", "Deployment", status.formatted(2, 1))))
                .isTrue();
        assertThat(ReadyCheck.isReady(item("apps/v1", "Deployment", status.formatted(1, 1))))
                .isFalse();
        assertThat(ReadyCheck.isReady(item("apps/v1", "Deployment", status.formatted(2, 0))))
                .isFalse();
        String daemons =
                "{observedGeneration: 2, desiredNumberScheduled: 2, numberReady: %d,"
                        + " currentNumberScheduled: 2, numberMisscheduled: 0}";
        assertThat(ReadyCheck.isReady(item("apps/v1", "DaemonSet", daemons.formatted(2)))).isTrue();
        assertThat(ReadyCheck.isReady(item("apps/v1", "DaemonSet", daemons.formatted(1))))
                .isFalse();
    }

    @Test
    void byItsPhase() {
        assertThat(ReadyCheck.isReady(item("v1", "PersistentVolumeClaim", "{phase: Bound}")))
                .isTrue();
        assertThat(ReadyCheck.isReady(item("v1", "PersistentVolumeClaim", "{phase: Pending}")))
                .isFalse();
        assertThat(ReadyCheck.isReady(item("v1", "Namespace", "{phase: Active}"))).isTrue();
    }

    @Test
    void objectsWithoutConditionsAreReadyOnceTheyExist() {
        assertThat(ReadyCheck.isReady(null)).isFalse();
        assertThat(
                        ReadyCheck.isReady(
                                Serialization.<HasMetadata>unmarshal(
                                        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n")))
                .isTrue();
    }

    @Test
    void explainsWhyAnObjectIsNotReady() {
        assertThat(ReadyCheck.describe(null)).isEqualTo("it doesn't exist");
        assertThat(
                        ReadyCheck.describe(
                                item(
                                        "v1",
                                        "Pod",
                                        "{conditions: [{type: PodScheduled, status: 'False',"
                                                + " reason: Unschedulable, message: no nodes}]}")))
                .isEqualTo("PodScheduled=False [Unschedulable, no nodes]");
        assertThat(ReadyCheck.describe(item("v1", "Pod", "{phase: Pending}")))
                .contains("phase=Pending");
    }
}
