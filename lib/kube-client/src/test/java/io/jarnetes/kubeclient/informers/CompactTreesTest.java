package io.jarnetes.kubeclient.informers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class CompactTreesTest {
    /** Aa and BB have the same hash. */
    private static final List<String> NAMES = List.of("Aa", "BB", "", "ä", "managedFields");

    private static final List<String> LEAVES =
            List.of(
                    "null true false 0 0.0 -0.0 1 1.0 1e400 4294967296 99999999999999999999 '' '1' 'Aa' 'BB'"
                            .split(" "));

    private final PartTable table = new PartTable();

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private ObjectNode read(String text) {
        try (JsonParser parser = Json.parser(json(text))) {
            parser.nextToken();
            CompactTrees trees = new CompactTrees(table);
            return trees.freeze(trees.readApiObject(parser));
        }
    }

    private static String value(Random random, int depth) {
        boolean wide = depth == 1 && random.nextInt(10) == 0;
        IntStream children = IntStream.range(0, random.nextInt(wide ? 100 : 4));
        return switch (depth == 0 ? 0 : random.nextInt(4)) {
            case 0 -> LEAVES.get(random.nextInt(LEAVES.size()));
            case 1 ->
                    children.mapToObj(_ -> value(random, depth - 1))
                            .collect(joining(",", "[", "]"));
            default ->
                    children.mapToObj(_ ->
                                    NAMES.get(random.nextInt(NAMES.size()))
                                            + (wide ? random.nextInt(99) : ""))
                            .map(name -> "'" + name + "':" + value(random, depth - 1))
                            .collect(joining(",", "{", "}"));
        };
    }

    @Test
    void treesOfThreadsThatShareATableEqualOrdinaryOnes() {
        IntStream.range(0, 2000).parallel().forEach(this::check);
    }

    private void check(int seed) {
        String text = "{'v':" + value(new Random(seed * 7919L), 4) + "}";
        JsonNode ordinary = Json.parse(json(text));
        JsonNode compact = read(text);
        JsonNode copy = compact.deepCopy();
        assertThat(Json.bytes(copy)).as(text).isEqualTo(Json.bytes(ordinary));
        empty(copy);
        assertThat(Json.bytes(compact)).as(text).isEqualTo(Json.bytes(ordinary));
        assertThat((Object) compact)
                .as(text)
                .isEqualTo(ordinary)
                .hasSameHashCodeAs(ordinary)
                .isNotEqualTo(copy);
        assertThat((Object) ordinary).as(text).isEqualTo(compact);
        assertThat(Trees.identical(ordinary, compact)).as(text).isTrue();
    }

    private static void empty(JsonNode node) {
        node.forEach(CompactTreesTest::empty);
        if (node instanceof ObjectNode object) {
            object.removeAll();
        } else if (node instanceof ArrayNode array) {
            array.removeAll();
        }
    }

    @Test
    void workloadsThatInterleaveKeepTheirEqualPartsOnce() {
        List<ObjectNode> pods =
                IntStream.range(0, 200)
                        .mapToObj(i ->
                                read(
                                        "{'spec':{'node':%d,'env':[{'app':'%d'}]}}"
                                                .formatted(i, i % 100)))
                        .toList();
        for (int i = 0; i < 100; i++) {
            assertThat(pods.get(i + 100).at("/spec/env")).isSameAs(pods.get(i).at("/spec/env"));
        }
    }

    @Test
    void aFullTableForgetsOldPartsButNotThoseInUse() {
        CompactTrees trees = new CompactTrees(table);
        JsonNode old = trees.text("old");
        JsonNode used = trees.text("used");
        JsonNode[] alive = new JsonNode[4 * PartTable.MAX_SLOTS];
        for (int i = 0; i < alive.length; i++) {
            alive[i] = trees.text(i % 100 == 0 ? "used" : "pod-" + i);
        }
        assertThat(trees.text("old")).isNotSameAs(old);
        assertThat(trees.text("used")).isSameAs(used).isSameAs(alive[0]);
    }

    @Test
    void theTableKeepsNothingAlive() {
        WeakReference<JsonNode> data =
                new WeakReference<>(read("{'data':{'a':'b'}}").at("/data/a"));
        Eventually.until(
                "the value is collected",
                () -> {
                    System.gc();
                    return data.refersTo(null);
                });
    }

    @Test
    void noPartCanBeChanged() {
        ObjectNode tree = read("{'a':{'b':[1]}}");
        ObjectNode inner = Trees.child(tree, "a");
        List<Runnable> changes =
                List.of(
                        () -> tree.put("c", 1),
                        () -> inner.remove("b"),
                        () -> inner.retain("c"),
                        inner::removeAll,
                        () -> inner.properties().iterator().next().setValue(tree),
                        () -> Trees.children(inner, "b").add(2));
        for (Runnable change : changes) {
            assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class);
        }
    }

    @Test
    void onlyTheObjectsOwnManagedFieldsAreLeftOut() {
        String spec = "'spec':{'metadata':{'managedFields':1}}}";
        assertThat(Json.bytes(read("{'metadata':{'managedFields':[{}],'name':'a'}," + spec)))
                .isEqualTo(json("{'metadata':{'name':'a'}," + spec));
    }

    @Test
    void readsTheDeepestObjectThatAServerTakes() {
        String text = "{'a':".repeat(Nesting.MAX_DEPTH) + 1 + "}".repeat(Nesting.MAX_DEPTH);
        assertThat(Json.bytes(read(text))).isEqualTo(json(text));
    }
}
