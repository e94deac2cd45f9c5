package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

class LabelSelectorTest {

    private static ObjectNode tree(String json) {
        return Json.parse(json.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{'matchLabels': {'a': '1'}} | true",
                "{'matchLabels': {'a': '2'}} | false",
                "{'matchLabels': {'a': '1', 'c': 'x'}} | false",
                "{'matchExpressions': [{'key': 'a', 'operator': 'In', 'values': ['0', '1']}]} |"
                        + " true",
                "{'matchExpressions': [{'key': 'a', 'operator': 'NotIn', 'values': ['1']}]} |"
                        + " false",
                "{'matchExpressions': [{'key': 'x', 'operator': 'NotIn', 'values': ['1']}]} | true",
                "{'matchExpressions': [{'key': 'b', 'operator': 'Exists'}]} | true",
                "{'matchExpressions': [{'key': 'b', 'operator': 'DoesNotExist'}]} | false",
                "{'matchLabels': {'a': '1'}, 'matchExpressions': [{'key': 'b', 'operator':"
                        + " 'DoesNotExist'}]} | false",
                "{} | true"
            })
    void selects(String selector, boolean matches) {
        LabelSelector read = LabelSelector.of(tree(selector));
        assertThat(read.matches(Map.of("a", "1", "b", "5"))).isEqualTo(matches);
        KubeObject object = KubeObject.of(tree("{'metadata': {'labels': {'a': '1', 'b': '5'}}}"));
        assertThat(read.matches(object)).isEqualTo(matches);
    }

    /** Upstream gives an error for these, and its callers go on as if nothing were selected. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{'key': 'a', 'operator': 'NotIn', 'values': []}",
                "{'key': 'a', 'operator': 'In'}",
                "{'key': 'a', 'operator': 'Exists', 'values': ['1']}",
                "{'key': 'b', 'operator': 'Gt', 'values': ['4']}",
                "{'key': 'a', 'operator': 'Is', 'values': ['1']}",
                "{'key': 'a'}"
            })
    void invalidExpressionsSelectNothing(String expression) {
        LabelSelector read = LabelSelector.of(tree("{'matchExpressions': [" + expression + "]}"));
        assertThat(read).isEqualTo(LabelSelector.NOTHING);
        assertThat(read.matches(Map.of("a", "1", "b", "5"))).isFalse();
    }

    @Test
    void missingSelectsNothingAndEmptySelectsEverything() {
        LabelSelector missing = LabelSelector.of(MissingNode.getInstance());
        assertThat(missing.matches(Map.of())).isFalse();
        assertThat(missing.isEverything()).isFalse();
        assertThat(LabelSelector.of(Trees.object()).isEverything()).isTrue();
        assertThat(LabelSelector.ofLabels(MissingNode.getInstance()).matches(Map.of())).isTrue();
    }

    @Test
    void textIsSortedByKey() {
        ObjectNode selector =
                tree(
                        "{'matchLabels': {'tier': 'web', 'app': 'a'}, 'matchExpressions':"
                                + " [{'key': 'region', 'operator': 'In', 'values': ['b', 'a']},"
                                + " {'key': 'old', 'operator': 'DoesNotExist'},"
                                + " {'key': 'zone', 'operator': 'NotIn', 'values': ['z']},"
                                + " {'key': 'new', 'operator': 'Exists'}]}");
        assertThat(LabelSelector.of(selector))
                .hasToString("app=a,new,!old,region in (a,b),tier=web,zone notin (z)");
        assertThat(LabelSelector.NOTHING).hasToString("");
    }

    @Test
    void goTextIsGosPrintedStruct() {
        ObjectNode selector =
                tree(
                        "{'matchLabels': {'b': '2', 'a': '1'}, 'matchExpressions':"
                                + " [{'key': 'c', 'operator': 'In', 'values': ['3', '4']}]}");
        assertThat(LabelSelector.goText(selector))
                .isEqualTo(
                        "&LabelSelector{MatchLabels:map[string]string{a: 1,b: 2,},"
                                + "MatchExpressions:[]LabelSelectorRequirement{"
                                + "LabelSelectorRequirement{Key:c,Operator:In,Values:[3 4],},},}");
    }
}
