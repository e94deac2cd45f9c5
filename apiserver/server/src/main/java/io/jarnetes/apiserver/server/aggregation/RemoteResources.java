package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Converts another server's APIResourceList to the form that discovery uses. */
public final class RemoteResources {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    /** Each is in the discovery that all clients read. */
    private static final int MAX_ENTRIES = 10_000;

    /** The garbage collector keeps a watch open for each. */
    private static final int MAX_WATCHED = 500;

    private RemoteResources() {}

    static List<ResourceDefinition> read(GroupVersion version, byte[] body) throws IOException {
        List<JsonNode> entries;
        try {
            entries = Trees.items(MAPPER.readTree(body), "resources");
        } catch (JacksonException e) {
            throw new IOException("the list of resources is not JSON", e);
        }
        Map<String, JsonNode> resources = new LinkedHashMap<>();
        Map<String, List<JsonNode>> below = new HashMap<>();
        for (JsonNode entry : entries) {
            String name = Trees.text(entry, "name");
            int slash = name.indexOf('/');
            if (slash < 0) {
                resources.putIfAbsent(name, entry);
            } else {
                below.computeIfAbsent(name.substring(0, slash), _ -> new ArrayList<>()).add(entry);
            }
        }
        // Adapters for custom metrics list thousands of subresources without their resource.
        below.keySet().retainAll(resources.keySet());
        limit(
                "resources and subresources",
                resources.size() + below.values().stream().mapToLong(List::size).sum(),
                MAX_ENTRIES);
        limit(
                "resources that can be watched",
                resources.values().stream()
                        .filter(entry -> Trees.texts(entry, "verbs").contains("watch"))
                        .count(),
                MAX_WATCHED);
        return resources.entrySet().stream()
                .map(each ->
                        resource(
                                version,
                                each.getKey(),
                                each.getValue(),
                                below.getOrDefault(each.getKey(), List.of())))
                .toList();
    }

    private static void limit(String what, long count, int max) throws IOException {
        if (count > max) {
            throw new IOException(
                    "the server lists %d %s, and at most %d are allowed"
                            .formatted(count, what, max));
        }
    }

    /**
     * @param below the entries of its subresources
     */
    public static ResourceDefinition resource(
            GroupVersion version, String name, JsonNode entry, List<JsonNode> below) {
        GroupVersionKind kind = version.kind(Trees.text(entry, "kind"));
        List<Subresource> subresources =
                below.stream().map(each -> subresource(version, name, each)).toList();
        return new ResourceDefinition(
                version.group(),
                version.version(),
                name,
                kind.kind(),
                Trees.text(entry, "singularName"),
                Trees.flag(entry, "namespaced"),
                Trees.texts(entry, "verbs"),
                Trees.texts(entry, "shortNames"),
                Trees.texts(entry, "categories"),
                subresources,
                "",
                kind,
                true,
                true,
                "");
    }

    private static Subresource subresource(GroupVersion version, String name, JsonNode entry) {
        String group = Trees.text(entry, "group");
        boolean elsewhere = !Trees.text(entry, "version").isEmpty();
        GroupVersionKind kind =
                elsewhere
                        ? new GroupVersionKind(
                                group, Trees.text(entry, "version"), Trees.text(entry, "kind"))
                        : version.kind(Trees.text(entry, "kind"));
        return new Subresource(
                Trees.text(entry, "name").substring(name.length() + 1),
                kind,
                Trees.texts(entry, "verbs"),
                elsewhere);
    }
}
