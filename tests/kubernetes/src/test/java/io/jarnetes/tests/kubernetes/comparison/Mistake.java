package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One edit of an object. Many leave it valid.
 *
 * @param value a missing node for a removal
 */
record Mistake(JsonPointer at, JsonNode value) {

    /** Does nothing if the object lacks the parent, or the list's item. */
    void make(ObjectNode object) {
        JsonNode parent = object.at(at.head());
        int index = at.last().getMatchingIndex();
        if (parent instanceof ObjectNode map && value.isMissingNode()) {
            map.remove(at.last().getMatchingProperty());
        } else if (parent instanceof ObjectNode map) {
            map.set(at.last().getMatchingProperty(), value.deepCopy());
        } else if (parent instanceof ArrayNode list && list.has(index) && value.isMissingNode()) {
            list.remove(index);
        } else if (parent instanceof ArrayNode list && list.has(index)) {
            list.set(index, value.deepCopy());
        }
    }

    /** The same edit as an operation of a JSON patch. */
    ObjectNode operation() {
        ObjectNode operation = Trees.object().put("path", at.toString());
        return value.isMissingNode()
                ? operation.put("op", "remove")
                : operation
                        .put("op", at.last().mayMatchElement() ? "replace" : "add")
                        .set("value", value);
    }

    @Override
    public String toString() {
        return at + (value.isMissingNode() ? " removed" : "=" + value);
    }
}
