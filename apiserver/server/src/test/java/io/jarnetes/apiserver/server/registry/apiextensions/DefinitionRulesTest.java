package io.jarnetes.apiserver.server.registry.apiextensions;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Compares errors of invalid definitions with those of kube-apiserver 1.34. */
class DefinitionRulesTest {

    private static ObjectNode definition(String group, String version) {
        String text =
                """
                {'metadata': {'name': 'things.%1$s'},
                 'spec': {'group': '%1$s', 'scope': 'Cluster', 'names': {'plural': 'things',
                  'singular': 'thing', 'kind': 'Thing', 'listKind': 'ThingList'},
                  'versions': [{'name': 'v1', 'served': true, 'storage': true, %2$s}]},
                 'status': {'storedVersions': ['v1']}}
                """
                        .formatted(group, version);
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private static String errors(ObjectNode definition, @Nullable ObjectNode old) {
        FieldErrors errors = new FieldErrors();
        DefinitionRules.validate(Field.of(definition, errors), old, SchemaCheck.NONE);
        return String.join("; ", errors.all().stream().map(Object::toString).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    'metadata': {'type': 'object', 'nullable': true} | [metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified
                    'kind': {'type': 'integer'} | [kind].type: Invalid value: "integer": must be string
                    'a': {'type': 'object', 'properties': {'b': {'type': 'string'}}, 'additionalProperties': {'type': 'string'}} | [a].additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive
                    'a': {'type': 'array', 'x-kubernetes-list-type': 'map', 'items': {'type': 'object'}} | [a].x-kubernetes-list-map-keys: Required value: must not be empty if x-kubernetes-list-type is map
                    'a': {'type': 'array', 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['k'], 'items': {'type': 'object', 'properties': {'k': {'type': 'string'}}}} | [a].items.properties[k].default: Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property
                    'a': {'type': 'string', 'x-kubernetes-list-type': 'set'} | [a].type: Invalid value: "string": must be array if x-kubernetes-list-type is specified
                    'a': {'type': 'array', 'uniqueItems': true, 'items': {'type': 'string'}} | [a].uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic
                    'a': {'type': 'object', 'oneOf': [{'type': 'object'}]} | [a].oneOf[0].type: Forbidden: must be empty to be structural
                    'a': {'type': 'object', 'x-kubernetes-embedded-resource': true} | [a].properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields
                    """)
    void schemasMustBeStructural(String properties, String complaint) {
        String schema =
                "'schema': {'openAPIV3Schema': {'type': 'object', 'properties': {%s}}}"
                        .formatted(properties);
        assertThat(errors(definition("example.com", schema), null))
                .isEqualTo("spec.validation.openAPIV3Schema.properties" + complaint);
    }

    @Test
    void jsonPathsMustLeadToValues() {
        String version =
                """
                'schema': {'openAPIV3Schema': {'type': 'object', 'properties': {
                   'a': {'type': 'string'}, 'o': {'type': 'object'}}}},
                 'subresources': {'scale': {'specReplicasPath': '.a'}},
                 'additionalPrinterColumns': [{'name': 'A', 'type': 'text', 'jsonPath': '.a'}],
                 'selectableFields': [{'jsonPath': '.a'}, {'jsonPath': '.o'}, {'jsonPath': '.x'}]
                """;
        assertThat(errors(definition("example.com", version), null))
                .isEqualTo(
                        String.join(
                                "; ",
                                "spec.subresources.scale.specReplicasPath: Invalid value: \".a\":"
                                        + " should be a json path under .spec",
                                "spec.subresources.scale.statusReplicasPath: Required value",
                                "spec.additionalPrinterColumns[0].type: Invalid value: \"text\":"
                                        + " must be one of boolean,date,integer,number,string",
                                "spec.selectableFields[1].jsonPath: Invalid value: \".o\": must"
                                        + " point to a field of type string, boolean or integer."
                                        + " Enum string fields and strings with formats are"
                                        + " allowed.",
                                "spec.selectableFields[2].jsonPath: Invalid value: \".x\": is an"
                                        + " invalid path: does not refer to a valid field"));
    }

    @Test
    void groupsOfKubernetesNeedApproval() {
        String schema = "'schema': {'openAPIV3Schema': {'type': 'object'}}";
        ObjectNode definition = definition("x.k8s.io", schema);
        assertThat(errors(definition, null))
                .startsWith("metadata.annotations[api-approved.kubernetes.io]: Required value");
        assertThat(errors(definition, definition)).isEmpty();
        definition
                .withObject("/metadata/annotations")
                .put("api-approved.kubernetes.io", "https://example.com/1");
        assertThat(errors(definition, null)).isEmpty();
    }

    @Test
    void storedVersionsCannotBeRemoved() {
        String schema = "'schema': {'openAPIV3Schema': {'type': 'object'}}";
        ObjectNode old = definition("example.com", schema);
        ObjectNode next = old.deepCopy();
        ((ObjectNode) next.at("/spec/versions/0")).put("name", "v2");
        next.withObject("/status").putArray("storedVersions").add("v1").add("v2");
        assertThat(errors(next, old))
                .startsWith("status.storedVersions[0]: Invalid value: \"v1\": missing from");
        assertThat(List.of(errors(old, old))).containsExactly("");
    }

    @Test
    void aStoredDefinitionMayKeepItsFaultsButGetNoNewOnes() {
        ObjectNode old =
                definition(
                        "example.com",
                        "'deprecationWarning': 'x', 'schema': {'openAPIV3Schema': {'type': 'object',"
                                + " 'additionalProperties': false, 'properties': {'a': {'type': 'string'}}}}");
        assertThat(errors(old, null))
                .contains("deprecated versions", "at the root", "mutual exclusive");
        ObjectNode next = old.deepCopy();
        ObjectNode added = next.withObject("/spec/versions/0/schema/openAPIV3Schema/properties/b");
        assertThat(errors(next, old))
                .isEqualTo(
                        "spec.validation.openAPIV3Schema.properties[b].type: Required value:"
                                + " must not be empty for specified object fields");
        added.put("type", "string");
        assertThat(errors(next, old)).isEmpty();
    }

    @Test
    void aFullListOfStoredFaultsHidesNoNewOne() {
        ObjectNode old =
                definition("example.com", "'schema': {'openAPIV3Schema': {'type': 'object'}}");
        var names = old.withObject("/spec/names").putArray("categories");
        for (int i = 0; i < 5000; i++) {
            names.add("_".repeat(50));
        }
        ObjectNode next = old.deepCopy();
        next.withObject("/spec/conversion").put("strategy", "Unknown");
        assertThat(errors(next, old)).isEqualTo(FieldErrors.TOO_MANY.toString());
    }
}
