package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class TreesTest {

    private static final ObjectNode TREE =
            Json.parse(
                    """
                    {"text": "a", "number": 5, "big": 3000000000, "flag": true, "nothing": null,
                     "list": ["a", null, 1], "map": {"b": "2", "a": null, "c": 3},
                     "objects": [{"name": "x"}, "y"]}
                    """);

    @Test
    void valuesOfTheWrongTypeCountAsMissing() {
        assertThat(Trees.text(TREE, "text")).isEqualTo("a");
        assertThat(Trees.text(TREE, "number")).isEmpty();
        assertThat(Trees.text(TREE, "text", "below")).isEmpty();
        assertThat(Trees.text(null, "text")).isEmpty();
        assertThat(Trees.integer(TREE, 7, "number")).isEqualTo(5);
        assertThat(Trees.integer(TREE, 7, "text")).isEqualTo(7);
        assertThat(Trees.number(TREE, 7, "big")).isEqualTo(3_000_000_000L);
        assertThat(Trees.flag(TREE, "flag")).isTrue();
        assertThat(Trees.flag(TREE, "text")).isFalse();
    }

    @Test
    void scalarsAreReadAsText() {
        assertThat(Trees.scalar(TREE, "text")).isEqualTo("a");
        assertThat(Trees.scalar(TREE, "number")).isEqualTo("5");
        assertThat(Trees.scalar(TREE, "flag")).isEqualTo("true");
        assertThat(Trees.scalar(TREE, "nothing")).isEmpty();
        assertThat(Trees.scalar(TREE, "map")).isEmpty();
    }

    @Test
    void nullIsAnEmptyStringInListsAndMaps() {
        assertThat(Trees.texts(TREE, "list")).containsExactly("a", "");
        assertThat(Trees.map(TREE, "map")).containsExactly(Map.entry("b", "2"), Map.entry("a", ""));
        assertThat(Trees.texts(TREE, "map")).isEmpty();
        assertThat(Trees.map(TREE, "list")).isEmpty();
    }

    @Test
    void nullIsNotPresent() {
        assertThat(Trees.present(TREE, "nothing")).isFalse();
        assertThat(Trees.present(TREE, "absent", "below")).isFalse();
        assertThat(Trees.find(TREE, "nothing")).isNull();
        assertThat(Trees.at(TREE, "nothing").isNull()).isTrue();
        assertThat(Trees.at(TREE, "absent", "below").isMissingNode()).isTrue();
    }

    @Test
    void itemsReturnsListElements() {
        assertThat(Trees.items(TREE, "objects")).hasSize(2);
        assertThat(Trees.objects(TREE, "objects")).isEqualTo(List.of(Json.of("name", "x")));
        assertThat(Trees.items(TREE, "map")).isEmpty();
    }

    @Test
    void missingChildrenAreCreated() {
        ObjectNode parent = Json.of("there", Json.of("a", 1), "text", "x");
        Trees.child(parent, "there").put("b", 2);
        Trees.child(parent, "text").put("c", 3);
        Trees.children(parent, "list").add(4);
        Trees.fill(Json.of("there", 5, "more", 6), parent);
        assertThat(parent)
                .hasToString(
                        "{\"there\":{\"a\":1,\"b\":2},\"text\":{\"c\":3},\"list\":[4],\"more\":6}");
    }

    @Test
    void intAndLongNumbersAreEqual() {
        assertThat(Trees.same(Json.of("a", 1), Json.of("a", 1L))).isTrue();
        assertThat(Trees.same(Json.of("a", 1), Json.of("a", 2))).isFalse();
        assertThat(Trees.same(Json.of("a", 1), Json.of("a", "1"))).isFalse();
    }

    @Test
    void zeroValuesAreUnset() {
        assertThat(TREE.propertyStream().filter(each -> Trees.unset(each.getValue())))
                .extracting(Map.Entry::getKey)
                .containsExactly("nothing");
        assertThat(Trees.unset(Json.of("a", 0).path("a"))).isTrue();
        assertThat(Trees.unset(Json.of("a", "").path("a"))).isTrue();
    }
}
