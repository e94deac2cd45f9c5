package io.jarnetes.kubeclient.informers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class SharedPartsTest {
    private final SharedParts parts = new SharedParts();

    private ObjectNode read(String text) {
        ObjectNode tree = Json.parse(text.replace('\'', '"'));
        parts.share(tree);
        return tree;
    }

    @Test
    void equalPartsAreKeptOnce() {
        ObjectNode first = read("{'spec':{'node':'a','containers':[{'name':'web'}]}}");
        ObjectNode second = read("{'spec':{'node':'b','containers':[{'name':'web'}]}}");
        assertThat(second.required("spec").required("containers"))
                .isSameAs(first.at("/spec/containers"));
    }

    @Test
    void neitherTreeChangesItsText() {
        List<String> values =
                List.of(
                        "null",
                        "1",
                        "1.0",
                        "'1'",
                        "{}",
                        "[]",
                        "[1]",
                        "[1,2]",
                        "[2,1]",
                        "[{}]",
                        "{'a':1}",
                        "{'b':1}",
                        "{'a':1,'b':1}",
                        "{'b':1,'a':1}");
        for (String one : values) {
            for (String other : values) {
                List<String> texts = List.of("{'v':" + one + "}", "{'v':" + other + "}");
                assertThat(texts.stream().map(this::read).toList())
                        .map(tree -> tree.toString().replace('"', '\''))
                        .isEqualTo(texts);
            }
        }
    }
}
