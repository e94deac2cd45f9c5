package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.registry.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that is served at one moment. A request reads a single snapshot from beginning to end.
 *
 * @param table the built-in resources and the custom ones
 * @param stores of each custom version, by subresource
 */
record ServedKinds(
        ResourceTable table,
        Map<GroupVersionKind, CustomVersion> versions,
        Map<GroupVersionKind, CustomDefinition> definitions,
        Map<GroupVersionKind, Map<String, Store>> stores) {

    static ServedKinds of(
            ResourceTable builtIn,
            List<CustomDefinition> all,
            Map<GroupVersionKind, Map<String, Store>> stores) {
        List<ResourceDefinition> resources = new ArrayList<>();
        Map<GroupVersionKind, CustomVersion> versions = new HashMap<>();
        Map<GroupVersionKind, CustomDefinition> definitions = new HashMap<>();
        for (CustomDefinition definition : all) {
            resources.addAll(definition.resources());
            for (CustomVersion version : definition.versions()) {
                versions.put(definition.kind(version), version);
                definitions.put(definition.kind(version), definition);
            }
        }
        List<ApiGroup> groups = all.stream().map(CustomDefinition::apiGroup).toList();
        return new ServedKinds(
                builtIn.plus(groups, resources),
                Map.copyOf(versions),
                Map.copyOf(definitions),
                Map.copyOf(stores));
    }
}
