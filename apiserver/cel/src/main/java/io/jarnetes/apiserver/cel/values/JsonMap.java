package io.jarnetes.apiserver.cel.values;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A JSON object without a schema, seen as a map. */
final class JsonMap extends AbstractMap<Object, Object> {

    private final ObjectNode object;

    JsonMap(ObjectNode object) {
        this.object = object;
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        JsonNode value = key instanceof String name ? object.get(name) : null;
        return value == null ? null : JsonValues.of(value);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return key instanceof String name && object.has(name);
    }

    @Override
    public int size() {
        return object.size();
    }

    @Override
    public Set<Entry<Object, Object>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<Object, Object>> iterator() {
                Iterator<Entry<String, JsonNode>> entries = object.properties().iterator();
                return new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return entries.hasNext();
                    }

                    @Override
                    public Entry<Object, Object> next() {
                        Entry<String, JsonNode> each = entries.next();
                        return Map.entry(each.getKey(), JsonValues.of(each.getValue()));
                    }
                };
            }

            @Override
            public int size() {
                return object.size();
            }
        };
    }
}
