package io.jarnetes.apiserver.json.patch;

import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Finds the items of a list by their merge key, or by their value if there is no key. */
final class Positions {
    private final Map<Identity, Integer> first = new HashMap<>();
    private final @Nullable String key;

    /** Numbers are the same if their values are, however they are written. */
    private record Identity(JsonNode value) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Identity that && Trees.same(value, that.value);
        }

        @Override
        public int hashCode() {
            if (value.isNumber()) {
                // Adding zero makes -0.0 positive.
                return Double.hashCode(value.numberValue().doubleValue() + 0.0);
            }
            return value.isContainer() ? value.size() : value.hashCode();
        }
    }

    Positions(ArrayNode list, @Nullable String key) {
        this.key = key;
        for (int i = 0; i < list.size(); i++) {
            add(list.get(i), i);
        }
    }

    /** Records an item that was added to the list. */
    void add(JsonNode item, int index) {
        JsonNode value = key == null ? item : item.get(key);
        if (value != null) {
            first.putIfAbsent(new Identity(value), index);
        }
    }

    /**
     * The index of the first item like this one; -1 if there is none.
     *
     * @throws PatchException if the item lacks the key
     */
    int of(JsonNode item) throws PatchException {
        JsonNode value = key == null ? item : StrategicMergePatch.keyOf(item, key);
        return first.getOrDefault(new Identity(value), -1);
    }

    /** False for an item that lacks the key. */
    boolean has(JsonNode item) {
        JsonNode value = key == null ? item : item.get(key);
        return value != null && first.containsKey(new Identity(value));
    }
}
