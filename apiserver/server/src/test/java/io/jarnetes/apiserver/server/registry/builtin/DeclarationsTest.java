package io.jarnetes.apiserver.server.registry.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits;
import io.jarnetes.apiserver.server.registry.generic.MetadataRules;
import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks the kinds' declarations against {@code resources.txt}, the schema and a recorded table.
 */
class DeclarationsTest {

    private static final Path TRAITS = Path.of("src/test/testdata/kind-traits.txt");

    /** Served without a declaration: by the generic stores, or with keys or nodes at hand. */
    private static final Set<String> SERVED_ELSEWHERE =
            Set.of("status", "scale", "token", "attach", "exec", "log", "portforward", "proxy");

    private static final List<ResourceDefinition> STORED =
            ResourceTable.known().all().stream().filter(ResourceDefinition::isStored).toList();

    @Test
    void everyStoredResourceHasOneDeclaration() {
        assertThat(Declarations.ALL.stream().map(Declaration::resource))
                .containsExactlyInAnyOrderElementsOf(
                        STORED.stream()
                                .map(each -> new GroupResource(each.group(), each.plural()))
                                .distinct()
                                .toList());
    }

    @Test
    void onlyAlphaKindsAreNotValidated() {
        assertThat(STORED.stream().filter(each -> !Declarations.of(each).validated()))
                .allMatch(each -> each.version().contains("alpha"));
    }

    @Test
    void onlyEventsExpire() {
        assertThat(Declarations.ALL)
                .filteredOn(Declaration::expires)
                .extracting(each -> each.resource().toString())
                .containsExactlyInAnyOrder("events", "events.events.k8s.io");
    }

    @Test
    void theDeclaredSubresourcesAreThoseThatAreServed() {
        for (ResourceDefinition each : STORED) {
            Declaration kind = Declarations.of(each);
            Set<String> served = new TreeSet<>();
            each.subresources().forEach(subresource -> served.add(subresource.name()));
            if (!served.contains("status")) {
                assertThat(kind.statusKeeps()).as(each.kind()).isEmpty();
            }
            served.removeAll(SERVED_ELSEWHERE);
            assertThat(kind.subresources().keySet()).as(each.kind()).isEqualTo(served);
            served.addAll(List.of("", "status"));
            assertThat(kind.notOwned().keySet()).as(each.kind()).isSubsetOf(served);
        }
    }

    @Test
    void everyDeclaredPathIsInTheSchema() {
        for (ResourceDefinition each : STORED) {
            Declaration kind = Declarations.of(each);
            List<String> paths = new ArrayList<>(kind.traits().disabled().paths());
            kind.selectors().fields().values().forEach(field -> paths.add(field.path()));
            paths.addAll(kind.statusKeeps());
            kind.notOwned().values().forEach(paths::addAll);
            // Every kind gets these two by default, whether it has them or not.
            paths.removeAll(List.of("spec", "status"));
            TypeSchema type = Schema.builtIn().type(BuiltInRegistry.hubOf(each)).orElseThrow();
            assertThat(paths).as(each.kind()).allMatch(path -> has(type, path));
            assertThat(kind.selectors().fields().keySet())
                    .as(each.kind())
                    .containsAll(kind.selectors().aliases().values());
        }
    }

    private static boolean has(TypeSchema type, String path) {
        String[] steps = path.split("\\.", 2);
        for (String name : steps[0].split("\\|")) {
            FieldSchema field = type.field(name);
            if (field == null || (steps.length == 2 && !has(field, steps[1]))) {
                return false;
            }
        }
        return true;
    }

    private static boolean has(FieldSchema field, String rest) {
        boolean items = field.shape() != FieldSchema.Shape.SINGLE;
        return items == rest.startsWith("*.")
                && Schema.builtIn()
                        .type(field.ref())
                        .filter(type -> has(type, items ? rest.substring(2) : rest))
                        .isPresent();
    }

    @Test
    void theTraitsAreTheRecordedOnes() throws IOException {
        Map<String, List<String>> kinds = new TreeMap<>();
        for (ResourceDefinition each : STORED) {
            kinds.putIfAbsent(Declarations.of(each).resource().toString(), describe(each));
        }
        Transcripts.check(TRAITS, kinds.values().stream().flatMap(List::stream).toList());
    }

    private static List<String> describe(ResourceDefinition definition) {
        Declaration kind = Declarations.of(definition);
        KindTraits traits = kind.traits();
        List<String> lines = new ArrayList<>(List.of(kind.resource().toString()));
        lines.add(
                "  name %s, prefix %s, generation %s, dependents %s"
                        .formatted(
                                traits.metadata().name(),
                                traits.metadata().prefix(),
                                traits.generation(),
                                traits.dependents()));
        add(lines, "flags", flags(traits));
        new TreeSet<>(traits.disabled().paths())
                .forEach(path -> add(lines, "disabled", List.of(path)));
        add(lines, "selectors", new TreeSet<>(kind.selectors().fields().keySet()));
        add(lines, "aliases", new TreeMap<>(kind.selectors().aliases()).entrySet());
        add(lines, "not owned by a write", kind.notOwned().getOrDefault("", List.of()));
        for (Subresource each : definition.subresources()) {
            add(
                    lines,
                    "not owned by a write to " + each.name(),
                    kind.notOwned().getOrDefault(each.name(), List.of()));
        }
        return lines;
    }

    private static Set<String> flags(KindTraits traits) {
        MetadataRules metadata = traits.metadata();
        Map<String, Boolean> flags =
                new TreeMap<>(
                        Map.of(
                                "prefixInUpdates",
                                metadata.prefixInUpdates(),
                                "anyFinalizer",
                                metadata.anyFinalizer(),
                                "createOnUpdate",
                                traits.createOnUpdate(),
                                "conditionalUpdate",
                                !traits.unconditionalUpdate(),
                                "returnsDeleted",
                                traits.returnsDeleted(),
                                "lenientBeforeV1",
                                traits.lenientBeforeV1(),
                                "statusAtCreation",
                                traits.statusAtCreation(),
                                "refusesStoredErrors",
                                !traits.keepsStoredErrors(),
                                "disabledCountAsChanges",
                                traits.disabled().countAsChanges()));
        flags.values().removeIf(on -> !on);
        return flags.keySet();
    }

    private static void add(List<String> lines, String title, Collection<?> values) {
        if (!values.isEmpty()) {
            lines.add(
                    "  "
                            + title
                            + ": "
                            + String.join(" ", values.stream().map(String::valueOf).toList()));
        }
    }
}
