package io.jarnetes.kubeclient.informers;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The fields of an immutable JSON object: four bytes for each, where a LinkedHashMap needs fifty.
 * It doesn't extend {@link AbstractMap}, which keeps every view that was ever asked for.
 */
final class CompactFields implements Map<String, JsonNode> {
    private final FieldNames names;
    private final JsonNode[] values;

    CompactFields(FieldNames names, JsonNode[] values) {
        this.names = names;
        this.values = values;
    }

    /** Whether both consist of the same instances. Unlike {@link #equals}, this minds the order. */
    @SuppressWarnings("ReferenceEquality")
    boolean hasSameParts(CompactFields other) {
        boolean same = names == other.names;
        for (int i = 0; same && i < values.length; i++) {
            same = values[i] == other.values[i];
        }
        return same;
    }

    @Override
    public @Nullable JsonNode get(@Nullable Object name) {
        int index = name == null ? -1 : names.indexOf(name);
        return index < 0 ? null : values[index];
    }

    @Override
    public int size() {
        return values.length;
    }

    @Override
    public boolean isEmpty() {
        return values.length == 0;
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public boolean containsValue(Object value) {
        return new View().containsValue(value);
    }

    @Override
    public Set<String> keySet() {
        return new View().keySet();
    }

    @Override
    public Collection<JsonNode> values() {
        return List.of(values);
    }

    @Override
    public Set<Entry<String, JsonNode>> entrySet() {
        return new Entries();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this || new View().equals(other);
    }

    @Override
    public int hashCode() {
        return entrySet().hashCode();
    }

    @Override
    public JsonNode put(String name, JsonNode value) {
        throw immutable();
    }

    @Override
    public void putAll(Map<? extends String, ? extends JsonNode> more) {
        throw immutable();
    }

    @Override
    public JsonNode remove(Object name) {
        throw immutable();
    }

    @Override
    public void clear() {
        throw immutable();
    }

    private static UnsupportedOperationException immutable() {
        return new UnsupportedOperationException("an informer's tree is shared; change a copy");
    }

    private final class View extends AbstractMap<String, JsonNode> {
        @Override
        public Set<Entry<String, JsonNode>> entrySet() {
            return new Entries();
        }

        @Override
        public boolean containsKey(Object name) {
            return CompactFields.this.containsKey(name);
        }
    }

    private final class Entries extends AbstractSet<Entry<String, JsonNode>> {
        @Override
        public int size() {
            return values.length;
        }

        @Override
        public Iterator<Entry<String, JsonNode>> iterator() {
            return new Iterator<>() {
                private int next;

                @Override
                public boolean hasNext() {
                    return next < values.length;
                }

                @Override
                public Entry<String, JsonNode> next() {
                    if (!hasNext()) {
                        throw new NoSuchElementException();
                    }
                    int index = next++;
                    return Map.entry(names.get(index), values[index]);
                }
            };
        }
    }
}
