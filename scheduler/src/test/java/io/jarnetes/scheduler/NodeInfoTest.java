package io.jarnetes.scheduler;

import static io.jarnetes.kubeclient.TestObjects.object;
import static io.jarnetes.kubeclient.TestObjects.pod;
import static io.jarnetes.kubeclient.TestObjects.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sums over a node's pods that plugins need are updated when a pod comes or goes. */
class NodeInfoTest {

    private static PodInfo owned(String name, String more) {
        return PodInfo.of(
                with(
                        pod(name),
                        ("{'metadata': {'uid': '%s', 'ownerReferences': [{'apiVersion': 'apps/v1',"
                                        + " 'kind': 'ReplicaSet', 'name': 'r', 'uid': 'r',"
                                        + " 'controller': true}]%s}}")
                                .formatted(name, more)));
    }

    @Test
    void indexesPodsByControllerAndAffinityTerms() {
        PodInfo choosy =
                PodInfo.of(
                        with(
                                pod("choosy"),
                                "{'spec': {'affinity': {'podAntiAffinity':"
                                        + " {'requiredDuringSchedulingIgnoredDuringExecution':"
                                        + " [{'topologyKey': 'zone'}]}}}}"));
        PodInfo leaving = owned("c", ", 'deletionTimestamp': '2026-01-01T00:00:00Z'");
        NodeInfo node =
                NodeInfo.of(object("{'metadata': {'name': 'n'}}"), List.of(owned("a", "")))
                        .with(owned("b", ""))
                        .with(leaving)
                        .with(choosy);
        assertThat(node.byController()).containsOnlyKeys("r").containsEntry("r", 2);
        assertThat(node.withAffinity()).containsExactly(choosy);
        assertThat(node.without(node.pods().getFirst()).byController()).containsEntry("r", 1);
        assertThat(node.without(choosy).withAffinity()).isEmpty();
    }
}
