package io.jarnetes.controllermanager.framework;

import static io.jarnetes.kubeclient.TestObjects.pod;
import static io.jarnetes.kubeclient.TestObjects.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeletionOrderTest {

    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");

    private static String first(KubeObject... pods) {
        return DeletionOrder.choose(Pod.all(List.of(pods)), Pod.all(List.of(pods)), 1, NOW)
                .getFirst()
                .name();
    }

    private static final KubeObject OTHER_NODE = with(pod("other"), "{'spec': {'nodeName': 'n2'}}");

    @Test
    void unassignedPodsComeFirst() {
        assertThat(first(pod("a"), with(pod("b"), "{'spec': {'nodeName': null}}"))).isEqualTo("b");
    }

    @Test
    void pendingAndUnreadyPodsComeFirst() {
        assertThat(first(pod("a"), with(pod("b"), "{'status': {'phase': 'Pending'}}")))
                .isEqualTo("b");
        assertThat(first(pod("a"), with(pod("b"), "{'status': {'conditions': []}}")))
                .isEqualTo("b");
    }

    @Test
    void podsWithLowerDeletionCostComeFirst() {
        KubeObject cheap =
                with(
                        pod("cheap"),
                        "{'metadata': {'annotations':"
                                + " {'controller.kubernetes.io/pod-deletion-cost': '-5'}}}");
        assertThat(first(pod("a"), cheap)).isEqualTo("cheap");
    }

    @Test
    void podsOnNodesWithSeveralPodsComeFirst() {
        assertThat(first(OTHER_NODE, pod("a"), pod("b"))).isIn("a", "b");
    }

    @Test
    void youngerPodsComeFirst() {
        KubeObject young =
                with(
                        pod("young"),
                        "{'metadata': {'creationTimestamp': '2026-01-01T23:59:59Z'}, 'status':"
                                + " {'conditions': [{'type': 'Ready', 'status': 'True',"
                                + " 'lastTransitionTime': '2026-01-01T23:59:59Z'}]}}");
        assertThat(first(pod("a"), young)).isEqualTo("young");
    }

    @Test
    void podsWhoseSidecarsRestartComeFirst() {
        KubeObject restarted =
                with(
                        pod("z"),
                        "{'spec': {'initContainers': [{'name': 's', 'restartPolicy': 'Always'}]}, 'status': {'initContainerStatuses': [{'name': 's', 'restartCount': 1}]}}");
        assertThat(first(pod("a"), restarted)).isEqualTo("z");
    }

    @Test
    void aPodMayBeReadyForCenturies() {
        KubeObject ancient =
                with(
                        pod("a"),
                        "{'status': {'conditions': [{'type': 'Ready', 'status': 'True', 'lastTransitionTime': '1000-01-01T00:00:00Z'}]}}");
        assertThat(first(ancient, pod("b"))).isEqualTo("b");
    }
}
