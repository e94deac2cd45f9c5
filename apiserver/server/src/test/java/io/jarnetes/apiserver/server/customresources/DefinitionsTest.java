package io.jarnetes.apiserver.server.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.apiserver.schema.VersionOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests how definitions are parsed, and how their names are accepted. */
class DefinitionsTest {

    private static final GroupVersionKind THING =
            new GroupVersionKind("example.com", "v1", "Thing");
    private static final String SCHEMA =
            "{'type': 'object', 'properties': {'spec': {'type': 'object', 'properties': {'%s':"
                    + " {'type': 'string'}}}}}";

    @Test
    void schemasStayUnparsedText() {
        ObjectNode folded = DeclaredSchema.fold(Json.definition(SCHEMA.formatted("a")));
        CustomVersion version = CustomDefinition.read(folded).stored();
        assertThat(version.declared().text().tree()).isEqualTo(Json.object(SCHEMA.formatted("a")));
        assertThat(version.schema().properties()).containsKey("spec");
        assertThat(version.schema()).isSameAs(version.schema());
        // A change of only the schema is noticed, too.
        assertThat(folded)
                .isEqualTo(DeclaredSchema.fold(Json.definition(SCHEMA.formatted("a"))))
                .isNotEqualTo(DeclaredSchema.fold(Json.definition(SCHEMA.formatted("b"))));
    }

    @Test
    void typesFollowTheDefinition() {
        Map<GroupVersionKind, CustomVersion> served = new HashMap<>(Map.of(THING, version("a")));
        CustomTypes types = new CustomTypes(Schema.builtIn(), served::get);
        assertThat(fieldsOfSpec(types)).containsExactly("a");
        served.put(THING, version("b"));
        assertThat(fieldsOfSpec(types)).containsExactly("b");
        served.clear();
        types.forget(THING);
        assertThat(types.type(THING)).isEmpty();
        assertThat(types.type(THING + ".spec")).isEmpty();
        assertThat(types.type(new GroupVersionKind("", "v1", "Pod"))).isPresent();
    }

    private static CustomVersion version(String field) {
        return CustomDefinition.read(DeclaredSchema.fold(Json.definition(SCHEMA.formatted(field))))
                .stored();
    }

    private static List<String> fieldsOfSpec(Schema types) {
        TypeSchema thing = types.type(THING).orElseThrow();
        String spec = thing.fields().get(thing.indexOf("spec")).ref();
        return types.require(spec).fields().stream().map(each -> each.name()).toList();
    }

    @Test
    void theFirstDefinitionGetsTheNames() {
        ObjectNode first = Json.definition("{}");
        DefinitionStatus.accept(first, List.of(), "2026-01-01T00:00:00Z");
        assertThat(DefinitionStatus.has(first, "Established")).isTrue();
        ObjectNode second = Json.definition("{}");
        second.withObject("/spec/names")
                .put("plural", "gizmos")
                .put("singular", "gizmo")
                .put("listKind", "GizmoList");
        DefinitionStatus.accept(second, List.of(first), "2026-01-02T00:00:00Z");
        assertThat(DefinitionStatus.has(second, "Established")).isFalse();
        assertThat(second.at("/status/conditions/0/reason").asString()).isEqualTo("KindConflict");
        assertThat(second.at("/status/acceptedNames/plural").asString()).isEqualTo("gizmos");
        DefinitionStatus.accept(second, List.of(), "2026-01-03T00:00:00Z");
        assertThat(DefinitionStatus.has(second, "Established")).isTrue();
    }

    @Test
    void stableVersionsArePreferred() {
        assertThat(
                        Stream.of("foo1", "v1", "v11alpha2", "v2beta1", "v10", "v2beta10", "foo10")
                                .sorted(VersionOrder.PREFERRED_FIRST))
                .containsExactly("v10", "v1", "v2beta10", "v2beta1", "v11alpha2", "foo1", "foo10");
    }
}
