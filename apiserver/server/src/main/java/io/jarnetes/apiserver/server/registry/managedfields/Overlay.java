package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges the fields that an admission policy sets into an object, without recording an owner for
 * them.
 */
public final class Overlay {

    private final ManagedKinds kinds;

    @Inject
    public Overlay(ManagedKinds kinds) {
        this.kinds = kinds;
    }

    /**
     * The merged object.
     *
     * @param object isn't changed
     * @param config of the same kind
     * @throws IllegalArgumentException if the configuration doesn't fit the kind, or sets only a
     *     part of something that can only be replaced as a whole
     */
    public ObjectNode over(ObjectNode object, ObjectNode config) {
        Shape shape = new Target(kinds, GroupVersionKind.of(object), "").shape();
        String errors = TypedConfig.errors(shape, config);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(
                    "failed to convert patch object to typed object: " + errors);
        }
        List<String> atomics = new ArrayList<>();
        atomics(shape, config, "", atomics);
        if (!atomics.isEmpty()) {
            throw new IllegalArgumentException(
                    "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: "
                            + String.join(", ", atomics));
        }
        return Merge.of(shape, object, config);
    }

    /**
     * Finds the values that can only be replaced as a whole. A policy that sets a part of one
     * doesn't mean to drop the rest.
     */
    private static void atomics(Shape shape, JsonNode node, String path, List<String> found) {
        if (node.isContainer() && shape.kind(node) == Shape.Kind.LEAF) {
            found.add(path);
        }

        if (node instanceof ObjectNode map) {
            for (Map.Entry<String, JsonNode> each : map.properties()) {
                Shape child = shape.declared(each.getKey());
                if (child != null) {
                    atomics(child, each.getValue(), path + "." + each.getKey(), found);
                }
            }
        } else if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                atomics(shape.item(), list.get(i), path + "[" + i + "]", found);
            }
        }
    }
}
