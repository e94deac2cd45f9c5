package io.jarnetes.kubeclient.informers;

import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets each object of an informer share what it has in common with the one before it. The Pods of a
 * workload differ in little, and their trees would otherwise be most of what the garbage collector
 * copies. This is safe because nobody changes an informer's trees.
 */
final class SharedParts {
    private @Nullable ObjectNode previous;

    /** Changes a tree that nobody else has yet. Its JSON stays the same, in the same order. */
    void share(ObjectNode tree) {
        share(tree, previous);
        previous = tree;
    }

    /** Returns {@code other} if the two are the same, and otherwise {@code node}. */
    private static JsonNode share(JsonNode node, @Nullable JsonNode other) {
        if (other == null) {
            return node;
        }
        if (node instanceof ObjectNode object) {
            return other instanceof ObjectNode like && shareFields(object, like) ? other : node;
        }
        if (node instanceof ArrayNode array) {
            return other instanceof ArrayNode like && shareItems(array, like) ? other : node;
        }
        return node.equals(other) ? other : node;
    }

    /** Returns whether all are shared. */
    private static boolean shareFields(ObjectNode object, ObjectNode like) {
        boolean same = object.size() == like.size();
        Iterator<String> order = like.propertyNames().iterator();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode other = like.get(field.getKey());
            JsonNode value = share(field.getValue(), other);
            field.setValue(value);
            same = same && value == other && order.next().equals(field.getKey());
        }
        return same;
    }

    /** Returns whether all are shared. */
    private static boolean shareItems(ArrayNode array, ArrayNode like) {
        boolean same = array.size() == like.size();
        for (int i = 0; i < array.size(); i++) {
            JsonNode item = share(array.get(i), like.get(i));
            array.set(i, item);
            same &= item == like.get(i);
        }
        return same;
    }
}
