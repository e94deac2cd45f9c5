package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Converts another server's APIResourceList to the form that discovery uses. */
public final class RemoteResources {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private RemoteResources() {}

    static List<ResourceDefinition> read(GroupVersion version, byte[] body) throws IOException {
        List<JsonNode> entries;
        try {
            entries = Trees.items(MAPPER.readTree(body), "resources");
        } catch (JacksonException e) {
            throw new IOException("the list of resources is not JSON", e);
        }
        List<ResourceDefinition> resources = new ArrayList<>();
        for (JsonNode entry : entries) {
            String name = Trees.text(entry, "name");
            if (!name.contains("/")) {
                resources.add(resource(version, name, entry, entries));
            }
        }
        return List.copyOf(resources);
    }

    public static ResourceDefinition resource(
            GroupVersion version, String name, JsonNode entry, List<JsonNode> all) {
        GroupVersionKind kind = version.kind(Trees.text(entry, "kind"));
        List<Subresource> subresources =
                all.stream()
                        .filter(each -> Trees.text(each, "name").startsWith(name + "/"))
                        .map(each -> subresource(version, name, each))
                        .toList();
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
