package io.jarnetes.apiserver.schema.defaults;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Presence;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.Trees;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upstream's defaults for every built-in type: rules in code for a type first, then the values of
 * {@code defaults.txt} and of {@code +default} markers, then the same for what the object contains.
 * Objects must come from the codec; unknown kinds are left alone.
 */
public final class Defaults implements Defaulting {

    private final Schema schema;
    private final Map<String, Map<String, JsonNode>> values = DefaultTable.read();
    private final Map<String, Consumer<ObjectNode>> rules = new HashMap<>();

    /** The parsed defaults that fields declare, by their JSON text. */
    private final Map<String, JsonNode> declared = new ConcurrentHashMap<>();

    /**
     * @param clock for the few defaults that are the time of the request
     */
    public Defaults(Schema schema, InstantSource clock) {
        this.schema = schema;
        CoreRules.addTo(rules);
        GroupRules.addTo(rules, clock);
    }

    @Override
    public void apply(ObjectNode object) {
        Optional<TypeSchema> type = schema.type(GroupVersionKind.of(object));
        type.ifPresent(t -> struct(t, object));
    }

    private void struct(TypeSchema type, ObjectNode object) {
        @Nullable Consumer<ObjectNode> rule = rules.get(type.name());
        if (rule != null) {
            rule.accept(object);
        }
        Map<String, JsonNode> own = values.getOrDefault(type.name(), Map.of());
        for (FieldSchema field : type.fields()) {
            @Nullable JsonNode value = object.get(field.name());
            @Nullable JsonNode wanted = isUnset(field, value) ? wanted(field, own) : null;
            if (wanted != null && isWritten(field, wanted)) {
                value = wanted.deepCopy();
                object.set(field.name(), value);
            }
            if (value != null) {
                descend(field, value);
            }
        }
    }

    private @Nullable JsonNode wanted(FieldSchema field, Map<String, JsonNode> own) {
        JsonNode wanted = own.get(field.name());
        String text = field.defaultValue();
        return wanted != null || text == null
                ? wanted
                : declared.computeIfAbsent(text, DefaultTable::json);
    }

    private static boolean isUnset(FieldSchema field, @Nullable JsonNode value) {
        if (field.shape() != Shape.SINGLE) {
            return Trees.unset(value);
        }
        return switch (field.presence()) {
            case POINTER -> value == null;
            case NULLABLE -> value == null || value.isNull();
            default -> Trees.unset(value);
        };
    }

    /**
     * Whether a default is visible: a zero, such as that of minReadySeconds, is so only where Go
     * writes zeros.
     */
    private static boolean isWritten(FieldSchema field, JsonNode wanted) {
        return field.presence() != Presence.OMIT_ZERO || !Trees.unset(wanted);
    }

    private void descend(FieldSchema field, JsonNode value) {

        if (field.type() != ScalarType.OBJECT || value.isNull()) {
            return;
        }
        TypeSchema type = schema.require(field.ref());
        switch (field.shape()) {
            case SINGLE -> struct(type, (ObjectNode) value);
            case LIST, MAP -> value.forEach(item -> struct(type, (ObjectNode) item));
            case MAP_OF_LISTS -> {}
        }
    }
}
