package io.jarnetes.backup.export;

import io.jarnetes.backup.export.Export.Document;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Removes what was added to an object since its exported state. Server-side apply would keep the
 * fields of other managers, and {@code kubectl replace} would drop finalizers and whatever else the
 * cluster has set.
 */
final class Undo {
    /** The cluster fills in parts of these specs, which must not be removed afterwards. */
    private static final Set<String> FIXED_SPECS =
            Set.of("pods", "jobs", Item.CLAIMS, Item.VOLUMES);

    private static final String REMOVE_OTHERS =
            """
            {{range $k, $v := .}}{{if not (eq $k %s)}}
            - {op: remove, path: {{print "/" $k | printf "%%q"}} }
            {{end}}{{end}}
            """;

    private static final String REPLACE_MAP =
            """
            - {op: add, path: /metadata/%1$s, value: { {{range $k, $v := .metadata.%1$s}}\
            {{if eq $k "" %2$s}}{{printf "%%q: %%q, " $k $v}}{{end}}{{end}} %3$s } }
            """;

    private Undo() {}

    /**
     * A Go template that takes the object as the cluster has it, and gives a JSON patch in YAML.
     */
    static String template(Document document) {
        ObjectNode manifest = document.manifest();
        Set<String> kept = setByCluster(document, "");
        kept.addAll(List.of("apiVersion", "kind", "metadata", "status"));
        if (FIXED_SPECS.contains(document.item().place().type())) {
            kept.add("spec");
        }
        StringBuilder patch = new StringBuilder(REMOVE_OTHERS.formatted(quoted(kept)));
        manifest.deepCopy()
                .remove(kept)
                .forEachEntry((field, value) -> {
                    ObjectNode add =
                            manifest.objectNode().put("op", "add").put("path", "/" + field);
                    patch.append("- ")
                            .append(Patches.literal(add.set("value", value)))
                            .append('\n');
                });
        for (String map : List.of("labels", "annotations")) {
            String pointer = "/metadata/" + map;
            patch.append(
                    REPLACE_MAP.formatted(
                            map,
                            quoted(setByCluster(document, pointer)),
                            entries(manifest.at(pointer))));
        }
        return patch.toString();
    }

    /** The keys that the manifest leaves to the cluster. They keep their present values. */
    private static Set<String> setByCluster(Document document, String pointer) {
        Set<String> keys = new TreeSet<>(document.stored().at(pointer).propertyNames());
        keys.removeIf(document.manifest().at(pointer)::has);
        return keys;
    }

    private static String quoted(Set<String> keys) {
        return keys.stream()
                .map(key -> Patches.literal(new StringNode(key)))
                .collect(Collectors.joining(" "));
    }

    private static String entries(JsonNode map) {
        String json = map.isObject() ? Patches.literal(map) : "{}";
        return json.substring(1, json.length() - 1);
    }
}
