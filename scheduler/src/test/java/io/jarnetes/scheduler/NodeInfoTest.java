package io.jarnetes.scheduler;

import static io.jarnetes.kubeclient.TestObjects.object;
import static io.jarnetes.kubeclient.TestObjects.pod;
import static io.jarnetes.kubeclient.TestObjects.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.scheduler.framework.LabelCounts;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Sums over a node's pods that plugins need are updated when a pod comes or goes. */
class NodeInfoTest {

    private static PodInfo web(String name, String more) {
        return PodInfo.of(
                with(pod(name), "{'metadata': {'labels': {'app': 'web'}%s}}".formatted(more)));
    }

    @Test
    void indexesPodsByLabelsAndAffinityTerms() {
        PodInfo choosy =
                PodInfo.of(
                        with(
                                pod("choosy"),
                                "{'spec': {'affinity': {'podAntiAffinity':"
                                        + " {'requiredDuringSchedulingIgnoredDuringExecution':"
                                        + " [{'topologyKey': 'zone'}]}}}}"));
        PodInfo leaving = web("c", ", 'deletionTimestamp': '2026-01-01T00:00:00Z'");
        NodeInfo node =
                NodeInfo.of(object("{'metadata': {'name': 'n'}}"), List.of(web("a", "")))
                        .with(web("b", ""))
                        .with(leaving)
                        .with(choosy);
        LabelCounts.Query query =
                LabelCounts.Query.of("ns", LabelSelector.EVERYTHING.and(Map.of("app", "web")));
        assertThat(node.pods().count(query)).isEqualTo(2);
        assertThat(node.withAffinity()).containsExactly(choosy);
        assertThat(node.without(node.pods().getFirst()).pods().count(query)).isEqualTo(1);
        assertThat(node.without(choosy).withAffinity()).isEmpty();
    }
}
