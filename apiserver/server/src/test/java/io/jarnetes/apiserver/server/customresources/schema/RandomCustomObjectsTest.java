package io.jarnetes.apiserver.server.customresources.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Damaged custom objects, and small ones that stand for very many errors. */
@Tag("random")
class RandomCustomObjectsTest {

    private static final StructuralSchema SCHEMA =
            StructuralSchema.ofResource(
                    Json.parse(
                            """
                            {"type":"object","properties":{"spec":{"type":"object","additionalProperties":{
                              "type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["a"],
                              "items":{"type":"object","required":["a"],"properties":{
                               "a":{"type":"number","maximum":10,"multipleOf":0.5},
                               "b":{"type":"string","default":"x","anyOf":[{"enum":["x"]},{"format":"date"}]}}}}}}}
                            """));

    private static FieldErrors check(ObjectNode object) {
        FieldErrors errors = new FieldErrors();
        Pruning.prune(object, SCHEMA).forEach(errors::warn);
        SchemaDefaults.apply(object, SCHEMA);
        SchemaValidation.validate(object, null, SCHEMA, "", errors);
        ListItems.validate(object, SCHEMA, "", errors);
        return errors;
    }

    @Test
    void damagedObjects() {
        RandomInput.ofText(
                        "custom objects",
                        List.of("{\"key\":[{\"a\":1.5,\"c\":1},{\"a\":2,\"b\":\"2024-02-29\"}]}"),
                        List.of("{},", "null", "9", "e9", "[]", "k"))
                .refusedWith(DecodeException.class)
                .feed(
                        2000,
                        spec ->
                                check(
                                        Json.parse("{}")
                                                .set(
                                                        "spec",
                                                        RawTree.read(spec, MediaType.JSON)
                                                                .tree())));
    }

    @Test
    void aLongKeyIsNotRepeatedForEachErrorBelowIt() {
        String object =
                "{\"spec\":{\"%s\":[%s{}]}}"
                        .formatted("k".repeat(40_000), "{\"c\":1},".repeat(10_000));
        RandomInput.of("long keys", _ -> object.getBytes(UTF_8))
                .feedText(
                        1,
                        text -> {
                            FieldErrors errors = check(Json.parse(text));
                            assertThat(errors.all()).endsWith(FieldErrors.TOO_MANY);
                            assertThat(errors.warnings()).hasSizeBetween(100, 2000);
                        });
    }
}
