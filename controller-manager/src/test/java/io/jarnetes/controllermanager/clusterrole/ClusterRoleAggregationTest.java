package io.jarnetes.controllermanager.clusterrole;

import static io.jarnetes.kubeclient.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.access.ClusterRole;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterRoleAggregationTest {

    private static KubeObject role(String name, String verb) {
        return object(
                ("{'metadata': {'name': '%s', 'labels': {'part': 'yes'}}, 'rules': [{'verbs':"
                                + " ['%s']}]}")
                        .formatted(name, verb));
    }

    /** Has a stale rule, a label with its own name, and selects the roles with two other labels. */
    private static KubeObject aggregate(String name, String first, String second) {
        return object(
                ("{'metadata': {'name': '%s', 'labels': {'%<s': 'yes'}}, 'rules': [{'verbs': ['stale']}],"
                                + " 'aggregationRule': {'clusterRoleSelectors': [{'matchLabels': {'%s': 'yes'}},"
                                + " {'matchLabels': {'%s': 'yes'}}]}}")
                        .formatted(name, first, second));
    }

    @Test
    void anAggregatedPartCountsWithTheRulesThatItWillGetEvenInACycle() {
        KubeObject outer = aggregate("outer", "inner", "none");
        KubeObject inner = aggregate("inner", "outer", "part");
        List<ClusterRole> all = ClusterRole.all(List.of(outer, inner, role("a", "get")));
        assertThat(ClusterRoleAggregation.union(new ClusterRole(outer), all))
                .hasToString("[{\"verbs\":[\"get\"]}]");
    }

    @Test
    void theUnionIsSortedAndHasNoDuplicates() {
        KubeObject whole =
                object(
                        "{'metadata': {'name': 'whole', 'labels': {'part': 'yes'}},"
                                + " 'aggregationRule': {'clusterRoleSelectors': [{'matchLabels':"
                                + " {'part': 'yes'}}]}, 'rules': [{'verbs': ['x']}]}");
        assertThat(
                        ClusterRoleAggregation.union(
                                new ClusterRole(whole),
                                ClusterRole.all(
                                        List.of(
                                                role("c", "get"),
                                                role("b", "list"),
                                                role("a", "get"),
                                                whole))))
                .hasToString("[{\"verbs\":[\"get\"]},{\"verbs\":[\"list\"]}]");
    }
}
