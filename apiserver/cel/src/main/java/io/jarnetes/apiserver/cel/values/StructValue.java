package io.jarnetes.apiserver.cel.values;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An object that an expression has created, such as {@code Object.spec{replicas: 1}}. */
public final class StructValue extends AbstractMap<Object, Object> {

    private final String typeName;
    private final Map<Object, Object> fields;

    public StructValue(String typeName, Map<String, Object> fields) {
        this.typeName = typeName;
        this.fields = new LinkedHashMap<>(fields);
    }

    public String typeName() {
        return typeName;
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        return fields.get(key);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return fields.containsKey(key);
    }

    @Override
    public Set<Entry<Object, Object>> entrySet() {
        return fields.entrySet();
    }
}
