package io.jarnetes.apiserver.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The expected texts are what the real kube-apiserver publishes for the same definition. */
class CustomSchemasTest {

    private static final GroupVersionKind KIND = new GroupVersionKind("kd.test", "v1", "Widget");
    private static final ResourceDefinition WIDGETS =
            new ResourceDefinition(
                    "kd.test",
                    "v1",
                    "widgets",
                    "Widget",
                    "widget",
                    true,
                    List.of("create", "delete", "deletecollection", "get", "list", "patch"),
                    List.of(),
                    List.of(),
                    List.of(),
                    "kd.test/widgets",
                    KIND,
                    true,
                    true,
                    "");
    private static final String SCHEMA =
            """
            {"type":"object","description":"A Widget is a thing.","properties":{"spec":{
              "type":"object","properties":{
                "replicas":{"type":"integer","maximum":10,"default":1},
                "size":{"x-kubernetes-int-or-string":true},
                "free":{"type":"object","x-kubernetes-preserve-unknown-fields":true},
                "maybe":{"type":"string","nullable":true}}}}}\
            """;

    private final ResourceTable table =
            ResourceTable.builtIn()
                    .plus(
                            List.of(
                                    new ApiGroup(
                                            "kd.test",
                                            1000,
                                            List.of(new ApiGroup.ApiVersion("v1", 100)))),
                            List.of(WIDGETS));
    private final CustomSchemas schemas = schemas(SCHEMA);

    private static CustomSchemas schemas(String schema) {
        return new CustomSchemas(
                Schema.builtIn(),
                List.of(
                        new CustomSchemas.Resource(
                                WIDGETS,
                                SchemaText.of(read(schema.getBytes(UTF_8))),
                                List.of("spec.color"))));
    }

    private static JsonNode read(byte[] json) {
        return JsonMapper.shared().readTree(json);
    }

    @Test
    void openApiV2HasPathsAndReducedTypes() {
        OpenApiV2 builtIn = new OpenApiV2(Schema.builtIn(), ResourceTable.builtIn(), "1.36");
        JsonNode document = read(builtIn.with(schemas, table).json().bytes());
        JsonNode widget = document.path("definitions").path("test.kd.v1.Widget");
        assertThat(widget.at("/properties/spec/properties").toString())
                .isEqualTo(
                        """
                        {"replicas":{"type":"integer","maximum":10},\
                        "size":{"x-kubernetes-int-or-string":true},\
                        "free":{"x-kubernetes-preserve-unknown-fields":true},"maybe":{}}\
                        """);
        assertThat(widget.at("/properties/metadata/$ref").asString())
                .isEqualTo("#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta");
        assertThat(widget.path("x-kubernetes-selectable-fields").toString())
                .isEqualTo("[{\"fieldPath\":\"spec.color\"}]");
        assertThat(document.path("paths").propertyNames().stream().filter(p -> p.contains("kd.")))
                .containsExactly(
                        "/apis/kd.test/v1/namespaces/{namespace}/widgets",
                        "/apis/kd.test/v1/namespaces/{namespace}/widgets/{name}",
                        "/apis/kd.test/v1/widgets");
        JsonNode patch =
                document.path("paths")
                        .path("/apis/kd.test/v1/namespaces/{namespace}/widgets/{name}")
                        .path("patch");
        assertThat(patch.path("operationId").asString()).isEqualTo("patchKdTestV1NamespacedWidget");
        assertThat(patch.path("consumes").toString())
                .isEqualTo(
                        "[\"application/apply-patch+yaml\",\"application/json-patch+json\","
                                + "\"application/merge-patch+json\"]");
        assertThat(document.path("definitions").size()).isEqualTo(626);
    }

    @Test
    void openApiV3HasADocumentPerGroupVersion() {
        OpenApiV3 builtIn = new OpenApiV3(Schema.builtIn(), ResourceTable.builtIn(), "1.36");
        OpenApiV3 openApi = builtIn.with(schemas, table);
        JsonNode paths = read(openApi.index()).path("paths");
        assertThat(paths.propertyNames())
                .contains("apis/kd.test/v1")
                .doesNotContain("apis/kd.test");
        JsonNode types =
                read(openApi.document("apis/kd.test/v1").orElseThrow()).at("/components/schemas");
        JsonNode spec = types.path("test.kd.v1.Widget").at("/properties/spec/properties");
        assertThat(spec.path("size").toString())
                .isEqualTo(
                        "{\"x-kubernetes-int-or-string\":true,"
                                + "\"anyOf\":[{\"type\":\"integer\"},{\"type\":\"string\"}]}");
        assertThat(spec.path("replicas").path("default").asInt()).isEqualTo(1);
        assertThat(types.path("test.kd.v1.WidgetList").at("/properties/items").toString())
                .contains("\"items\":{\"$ref\":\"#/components/schemas/test.kd.v1.Widget\"}");
        assertThat(types.propertyNames())
                .contains("io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry");
    }

    /** Clients keep a document until its hash changes. */
    @Test
    void aChangedSchemaChangesTheHash() {
        OpenApiV3 builtIn = new OpenApiV3(Schema.builtIn(), ResourceTable.builtIn(), "1.36");
        String before = builtIn.with(schemas, table).hash("apis/kd.test/v1");
        OpenApiV3 after = builtIn.with(schemas("{\"type\":\"object\"}"), table);
        assertThat(after.hash("apis/kd.test/v1")).isNotEqualTo(before);
        assertThat(after.hash("apis/apps/v1")).isEqualTo(builtIn.hash("apis/apps/v1"));
    }
}
