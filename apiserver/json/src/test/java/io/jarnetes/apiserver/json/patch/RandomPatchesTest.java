package io.jarnetes.apiserver.json.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Damaged patches of the three kinds, applied to a Pod. */
@Tag("random")
class RandomPatchesTest {

    private static final ObjectNode POD =
            Json.parse(
                    """
                    {"metadata":{"labels":{"a/b":"c"},"finalizers":["a","b"]},
                     "spec":{"containers":[{"name":"a","ports":[{"containerPort":80}]},{"name":"b"}],
                      "volumes":[{"name":"v","emptyDir":{}}]}}
                    """);
    private static final List<String> TOKENS =
            List.of(
                    "null",
                    "[]",
                    "{}",
                    "1",
                    "-",
                    "/",
                    "~",
                    "9",
                    "{},",
                    "null,",
                    "\"$patch\":\"replace\",",
                    "\"$patch\":\"delete\",");

    private static void feed(String name, String example, ThrowingConsumer<JsonNode> patcher) {
        RandomInput.ofText(name, List.of(example), TOKENS)
                .refusedWith(DecodeException.class, PatchException.class)
                .feed(3000, patch -> patcher.accept(RawTree.read(patch, MediaType.JSON).tree()));
    }

    @Test
    void jsonPatches() {
        feed(
                "JSON patches",
                """
                [{"op":"test","path":"/metadata/labels/a~1b","value":"c"},{"op":"add","path":"/spec/containers/-","value":1},\
                {"op":"copy","from":"/spec","path":"/spec/a"},{"op":"move","from":"/spec/volumes/0","path":"/b"},\
                {"op":"replace","path":"/b","value":[]},{"op":"remove","path":"/metadata/finalizers/-1"}]\
                """,
                patch -> JsonPatch.apply(POD.deepCopy(), patch));
    }

    @Test
    void mergePatches() {
        feed(
                "merge patches",
                "{\"metadata\":{\"labels\":{\"a/b\":null,\"d\":{\"e\":null}}},\"spec\":{\"volumes\":[1]}}",
                patch -> {
                    ObjectNode once = MergePatch.apply(POD.deepCopy(), patch);
                    assertThat(MergePatch.apply(once.deepCopy(), patch)).isEqualTo(once);
                });
    }

    @Test
    void strategicMergePatches() {
        Schema schema = Schema.builtIn();
        TypeSchema type = schema.require("io.k8s.api.core.v1.Pod");
        feed(
                "strategic merge patches",
                """
                {"metadata":{"$deleteFromPrimitiveList/finalizers":["a"],"finalizers":["c"]},"spec":{\
                "$setElementOrder/containers":[{"name":"c"},{"name":"a"}],"containers":[{"name":"c"},\
                {"name":"a","ports":[{"containerPort":81}]},{"name":"b","$patch":"delete"}],\
                "volumes":[{"name":"v","$retainKeys":["name","nfs"],"nfs":{}}]}}\
                """,
                patch -> new StrategicMergePatch(schema).apply(type, POD.deepCopy(), patch));
    }
}
