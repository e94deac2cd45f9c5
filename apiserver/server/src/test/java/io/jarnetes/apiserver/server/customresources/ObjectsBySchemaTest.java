package io.jarnetes.apiserver.server.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.customresources.schema.ListItems;
import io.jarnetes.apiserver.server.customresources.schema.Pruning;
import io.jarnetes.apiserver.server.customresources.schema.SchemaDefaults;
import io.jarnetes.apiserver.server.customresources.schema.SchemaValidation;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests how objects are pruned, defaulted and validated by a schema. */
class ObjectsBySchemaTest {

    private static final StructuralSchema SCHEMA =
            Json.schema(
                    """
                    {'type': 'object', 'properties': {'spec': {'type': 'object', 'properties': {
                      'size': {'type': 'integer', 'default': 1, 'maximum': 9},
                      'free': {'type': 'object', 'x-kubernetes-preserve-unknown-fields': true,
                        'properties': {'known': {'type': 'object'}}},
                      'pod': {'type': 'object', 'x-kubernetes-embedded-resource': true},
                      'maybe': {'type': 'string', 'nullable': true},
                      'ports': {'type': 'array', 'x-kubernetes-list-type': 'map',
                        'x-kubernetes-list-map-keys': ['port'],
                        'items': {'type': 'object', 'properties': {
                          'port': {'type': 'integer'},
                          'protocol': {'type': 'string', 'default': 'TCP'}}}}}}}}
                    """);

    @Test
    void prunesUnknownFields() {
        ObjectNode object =
                Json.object(
                        """
                        {'apiVersion': 'v1', 'metadata': {'labels': {'a': 'b'}}, 'other': 1,
                         'spec': {'size': 2, 'x': 1, 'free': {'any': [1], 'known': {'y': 1}},
                          'pod': {'kind': 'Pod', 'z': 1}, 'ports': [{'port': 1}, {'p': 2}]}}
                        """);
        assertThat(Pruning.prune(object, SCHEMA))
                .containsExactly(
                        "other", "spec.free.known.y", "spec.pod.z", "spec.ports[1].p", "spec.x");
        assertThat(object)
                .isEqualTo(
                        Json.object(
                                """
                                {'apiVersion': 'v1', 'metadata': {'labels': {'a': 'b'}},
                                 'spec': {'size': 2, 'free': {'any': [1], 'known': {}},
                                  'pod': {'kind': 'Pod'}, 'ports': [{'port': 1}, {}]}}
                                """));
    }

    @Test
    void nullCountsAsMissingUnlessNullable() {
        ObjectNode object =
                Json.object(
                        "{'spec': {'size': null, 'maybe': null, 'free': null, 'ports': [{'port':"
                                + " 1}]}}");
        Pruning.prune(object, SCHEMA);
        SchemaDefaults.apply(object, SCHEMA);
        assertThat(object)
                .isEqualTo(
                        Json.object(
                                "{'spec': {'size': 1, 'maybe': null, 'ports': [{'port': 1,"
                                        + " 'protocol': 'TCP'}]}}"));
    }

    @Test
    void toleratesUnchangedInvalidValues() {
        ObjectNode old = Json.object("{'spec': {'size': 10, 'maybe': 'a'}}");
        assertThat(errors(Json.object("{'spec': {'size': 10, 'maybe': 'b'}}"), old)).isEmpty();
        assertThat(errors(Json.object("{'spec': {'size': 11, 'maybe': 'a'}}"), old))
                .contains("spec.size in body should be less than or equal to 9");
    }

    @Test
    void reportsItemsWithTheSameKey() {
        FieldErrors errors = new FieldErrors();
        ObjectNode object = Json.object("{'spec': {'ports': [{'port': 1}, {'port': 1}]}}");
        ListItems.validate(object, SCHEMA, "", errors);
        assertThat(errors.all())
                .singleElement()
                .hasToString("spec.ports[1]: Duplicate value: {\"port\":1}");
    }

    @Test
    void storedObjectsKeepWhatAdditionalPropertiesAllowed() {
        StructuralSchema schema =
                Json.schema("{'properties': {'spec': {'additionalProperties': true}}}");
        ObjectNode object = Json.object("{'spec': {'a': {'b': 1}}}");
        Pruning.pruneStored(object, schema);
        assertThat(Pruning.prune(object, schema)).containsExactly("spec.a.b");
    }

    @Test
    void oldDefinitionsCanPreserveAllFields() {
        ObjectNode definition = Json.definition("{'type': 'object'}");
        definition.withObject("/spec").put("preserveUnknownFields", true);
        assertThat(read(definition, "{'spec': {'a': 1}}")).isEqualTo(Json.object("{'a': 1}"));
    }

    @Test
    void malformedEmbeddedMetadataDoesNotFailARead() {
        ObjectNode definition =
                Json.definition(
                        "{'properties': {'spec': {'x-kubernetes-embedded-resource': true}}}");
        assertThat(
                        read(
                                definition,
                                "{'spec': {'kind': 1, 'metadata': {'name': 'a', 'labels': 3}}}"))
                .isEqualTo(Json.object("{'metadata': {'name': 'a'}}"));
    }

    private static JsonNode read(ObjectNode definition, String stored) {
        CustomDefinition served = CustomDefinition.read(DeclaredSchema.fold(definition));
        StoredForm form =
                new StoredForm(served, new EmbeddedObjects(TreeCodec.of(Schema.builtIn())));
        return form.convert(Json.object(stored), served.kind(served.stored())).path("spec");
    }

    /** Kubernetes 1.34 has no such check, so no transcript shows it. */
    @ParameterizedTest
    @CsvSource({"integer, int32, 2147483647, 2147483648", "number, float, 3e38, 4e38"})
    void numbersMustFitTheirFormat(String type, String format, String fits, String tooLarge) {
        StructuralSchema schema =
                Json.schema(
                        "{'additionalProperties': {'type': '%s', 'format': '%s'}}"
                                .formatted(type, format));
        FieldErrors errors = new FieldErrors();
        SchemaValidation.validate(
                Json.object("{'a': %s, 'b': %s}".formatted(fits, tooLarge)),
                null,
                schema,
                "",
                errors);
        assertThat(errors.all())
                .extracting(FieldError::detail)
                .containsExactly(
                        "Checked value must be of type %s with format %s in .b"
                                .formatted(type, format));
    }

    private static String errors(ObjectNode object, ObjectNode old) {
        FieldErrors errors = new FieldErrors();
        SchemaValidation.validate(object, old, SCHEMA, "", errors);
        return String.join(", ", errors.all().stream().map(Object::toString).toList());
    }
}
