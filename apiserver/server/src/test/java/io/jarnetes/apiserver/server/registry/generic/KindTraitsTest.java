package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.server.registry.managedfields.BuiltInKinds;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.tests.support.Transcripts;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Compares what sets each built-in kind apart with {@code kind-traits.txt}. */
class KindTraitsTest {

    private static final Path TABLE = Path.of("src/test/testdata/kind-traits.txt");

    @Test
    void theTraitsAreTheRecordedOnes() throws Exception {
        Map<String, String> kinds = new TreeMap<>();
        for (ResourceDefinition each : ResourceTable.known().all()) {
            if (each.isStored()) {
                GroupResource name = new GroupResource(each.group(), each.plural());
                kinds.putIfAbsent(name.toString(), name + "\n" + describe(name, each));
            }
        }
        Transcripts.check(TABLE, String.join("", kinds.values()).lines().toList());
    }

    private static String describe(GroupResource name, ResourceDefinition definition)
            throws Exception {
        KindTraits traits = KindTraits.of(name);
        MetadataRules metadata = traits.metadata();
        List<String> flags = new ArrayList<>();
        new TreeMap<>(
                        Map.of(
                                "prefixInUpdates", metadata.prefixInUpdates(),
                                "anyFinalizer", metadata.anyFinalizer(),
                                "createOnUpdate", traits.createOnUpdate(),
                                "conditionalUpdate", !traits.unconditionalUpdate(),
                                "returnsDeleted", traits.returnsDeleted(),
                                "statusAtCreation", traits.statusAtCreation(),
                                "refusesStoredErrors", !traits.keepsStoredErrors(),
                                "disabledCountAsChanges", DisabledFields.countAsChanges(name)))
                .forEach((flag, on) -> flags.addAll(on ? List.of(flag) : List.of()));
        StringBuilder text = new StringBuilder();
        text.append(
                "  name %s, prefix %s, generation %s, dependents %s\n"
                        .formatted(
                                metadata.name(),
                                metadata.prefix(),
                                traits.generation(),
                                traits.dependents()));
        line(text, "flags", flags);
        Map<?, ?> paths = (Map<?, ?>) read(DisabledFields.class, null, "PATHS");
        TreeSet<String> disabled = new TreeSet<>();
        if (paths.get(name.toString()) instanceof List<?> steps) {
            for (Object step : steps) {
                disabled.add(path(step));
            }
        }
        disabled.forEach(path -> line(text, "disabled", List.of(path)));
        FieldLabels labels = FieldLabels.of(name.toString());
        if (read(FieldLabels.class, labels, "names") instanceof Collection<?> names) {
            line(text, "selectors", new TreeSet<>(names.stream().map(String::valueOf).toList()));
        }
        Map<?, ?> aliases = (Map<?, ?>) read(FieldLabels.class, labels, "renamed");
        line(
                text,
                "aliases",
                new TreeSet<>(aliases.entrySet().stream().map(String::valueOf).toList()));
        BuiltInKinds managed = new BuiltInKinds(Schema.builtIn(), null);
        line(text, "not owned by a write", managed.ignored(definition.gvk(), ""));
        for (Subresource each : definition.subresources()) {
            line(
                    text,
                    "not owned by a write to " + each.name(),
                    managed.ignored(definition.gvk(), each.name()));
        }
        return text.toString();
    }

    private static String path(Object step) throws Exception {
        List<?> names = (List<?>) read(step.getClass(), step, "names");
        Object next = read(step.getClass(), step, "next");
        return (names.isEmpty()
                        ? "*"
                        : String.join("|", names.stream().map(String::valueOf).toList()))
                + (next == null ? "" : "." + path(next));
    }

    private static Object read(Class<?> type, Object owner, String name) throws Exception {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    private static void line(StringBuilder text, String title, Collection<String> values) {
        if (!values.isEmpty()) {
            text.append("  ").append(title).append(": ").append(String.join(" ", values));
            text.append('\n');
        }
    }
}
