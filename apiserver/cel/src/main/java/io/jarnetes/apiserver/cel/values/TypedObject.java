package io.jarnetes.apiserver.cel.values;

import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.types.DeclaredType.Field;
import io.jarnetes.apiserver.cel.types.DeclaredType.Kind;
import io.jarnetes.apiserver.cel.types.FieldNames;
import java.util.AbstractMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object or map of a type that a schema declares. Fields are selected by their escaped names. A
 * field that is null counts as missing.
 */
final class TypedObject extends AbstractMap<Object, Object> {

    private final ObjectNode object;
    private final DeclaredType type;

    TypedObject(ObjectNode object, DeclaredType type) {
        this.object = object;
        this.type = type;
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        if (!(key instanceof String name)) {
            return null;
        }
        DeclaredType values = type.element();
        if (values != null) {
            JsonNode value = object.get(name);
            return value == null ? null : JsonValues.of(value, values);
        }
        Field field = type.field(name);
        JsonNode value = field == null ? null : object.get(field.jsonName());
        return field == null || value == null || value.isNull()
                ? null
                : JsonValues.of(value, field.type());
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return object.size();
    }

    @Override
    public Set<Entry<Object, Object>> entrySet() {
        Set<Entry<Object, Object>> entries = new LinkedHashSet<>();
        for (Entry<String, JsonNode> each : object.properties()) {
            String name =
                    type.kind() == Kind.MAP
                            ? each.getKey()
                            : FieldNames.escape(each.getKey()).orElse(each.getKey());
            Object value = get(name);
            if (value != null) {
                entries.add(Map.entry(name, value));
            }
        }
        return entries;
    }

    /** Whether both are equal. Fields that the schema doesn't declare are compared as JSON. */
    boolean same(Map<?, ?> other) {
        if (size() != other.size()) {
            return false;
        }
        for (Entry<String, JsonNode> each : object.properties()) {
            String name =
                    type.kind() == Kind.MAP
                            ? each.getKey()
                            : FieldNames.escape(each.getKey()).orElse(each.getKey());
            Object mine = get(name);
            Object theirs = other.get(name);
            if (mine == null || theirs == null) {
                boolean unseen =
                        other instanceof TypedObject typed
                                && each.getValue().equals(typed.object.get(each.getKey()));
                if (mine != theirs || !unseen) {
                    return false;
                }
            } else if (!Equality.equal(mine, theirs)) {
                return false;
            }
        }
        return true;
    }
}
