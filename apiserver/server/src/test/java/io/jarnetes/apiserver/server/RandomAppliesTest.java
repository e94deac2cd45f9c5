package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.apiserver.server.registry.managedfields.SchemaFieldManager;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Server-side apply, with a damaged configuration or damaged managedFields. */
@Tag("random")
class RandomAppliesTest {

    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","finalizers":["b"],"labels":{"c":"d"}},\
            "spec":{"containers":[{"name":"e","image":"f","ports":[{"containerPort":80}]}]}}\
            """;
    private static final String FIELDS =
            """
            {"f:metadata":{"f:finalizers":{".":{},"v:\\"b\\"":{}}},\
            "f:spec":{"f:containers":{"i:0":{},"k:{\\"name\\":\\"e\\"}":{"f:image":{}}}}}\
            """;
    private static final List<String> TOKENS =
            List.of("null", "[]", "{}", "{},", "1", "[", "\\\"", "k:", "\"a\":1,");
    private static final String NOW = "2026-01-01T00:00:00Z";
    private static final GroupVersionKind KIND = GroupVersionKind.of(Json.parse(POD));

    private final TreeCodec codec = TreeCodec.of(Schema.builtIn());
    private final ServerSideApply applier =
            new ServerSideApply(new BuiltInKinds(Schema.builtIn(), codec), codec);

    private ObjectNode apply(ObjectNode live, JsonNode config, String manager) {
        ObjectNode blank = Json.parse("{\"apiVersion\":\"v1\",\"kind\":\"Pod\"}");
        ObjectNode typed =
                config.deepCopy() instanceof ObjectNode object ? object : Json.parse("{}");
        return applier.apply(live, blank, typed.setAll(blank), manager, "", false, NOW);
    }

    @Test
    void configurations() {
        ObjectNode live = apply(Json.parse(POD), Json.parse(POD), "a");
        RandomInput.ofText("applies", List.of(POD), TOKENS)
                .refusedWith(DecodeException.class, ApiException.class)
                .feed(
                        2000,
                        body ->
                                applier.decode(
                                        apply(
                                                live.deepCopy(),
                                                RawTree.read(body, MediaType.JSON).tree(),
                                                "b")));
    }

    @Test
    void managedFields() {
        SchemaFieldManager manager =
                new SchemaFieldManager(new BuiltInKinds(Schema.builtIn(), codec), codec);
        ObjectNode live = apply(Json.parse(POD), Json.parse(POD), "a");
        RandomInput.ofText("managedFields", List.of(FIELDS), TOKENS)
                .refusedWith(DecodeException.class, ApiException.class)
                .feed(
                        2000,
                        fields -> {
                            ObjectNode sent = live.deepCopy();
                            sent.withObject("/metadata/managedFields/0")
                                    .set("fieldsV1", RawTree.read(fields, MediaType.JSON).tree());
                            manager.noteUpdate(KIND, sent, live, "b", "", NOW);
                            apply(sent, Json.parse(POD.replace("\"f\"", "\"g\"")), "a");
                        });
    }
}
