package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema.ListType;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A value, and the corresponding one before an update. Unchanged values may break rules that were
 * added later; upstream calls this ratcheting.
 */
final class Correlation {

    private final JsonNode value;
    private final @Nullable JsonNode old;
    private final StructuralSchema schema;
    private final @Nullable Correlation parent;

    /** Remembered, because each item of a long list may ask about the whole list. */
    private @Nullable Boolean unchanged;

    /**
     * @param old null if no old value corresponds
     */
    Correlation(JsonNode value, @Nullable JsonNode old, StructuralSchema schema) {
        this(value, old, schema, null);
    }

    private Correlation(
            JsonNode value,
            @Nullable JsonNode old,
            StructuralSchema schema,
            @Nullable Correlation parent) {
        this.value = value;
        this.old = old;
        this.schema = schema;
        this.parent = parent;
    }

    JsonNode value() {
        return value;
    }

    @Nullable JsonNode old() {
        return old;
    }

    StructuralSchema schema() {
        return schema;
    }

    /** Whether the value is unchanged; without an old one, whether its container is. */
    boolean unchanged() {
        if (unchanged == null) {
            unchanged = old == null ? parent != null && parent.unchanged() : matches(old);
        }
        return unchanged;
    }

    /** As upstream, ignores the order of items with keys, and takes unknown fields for changed. */
    private boolean matches(JsonNode before) {
        if (value.getNodeType() != before.getNodeType() || value.size() != before.size()) {
            return false;
        }
        if (!value.isObject() && !(value.isArray() && schema.listType() == ListType.MAP)) {
            return Trees.identical(value, before);
        }
        for (String name : value.propertyNames()) {
            Correlation field = field(name);
            if (field == null || field.old == null || !field.unchanged()) {
                return false;
            }
        }
        return items().stream().allMatch(item -> item.old != null && item.unchanged());
    }

    /** The correlation of a field, or of an entry of a map; null if it has no schema. */
    @Nullable Correlation field(String name) {
        StructuralSchema own = schema.field(name);
        if (own == null) {
            return null;
        }
        boolean converted = parent == null && (name.equals("apiVersion") || name.equals("kind"));
        return new Correlation(
                value.path(name), old == null || converted ? null : old.get(name), own, this);
    }

    /**
     * The correlations of a list's items, if they have a schema. Only lists with keys tell which
     * old item corresponds to which new one.
     */
    List<Correlation> items() {
        StructuralSchema own = schema.items();
        if (own == null || !value.isArray()) {
            return List.of();
        }
        Map<String, JsonNode> before = new HashMap<>();
        if (old != null && old.isArray() && schema.listType() == ListType.MAP) {
            for (JsonNode each : old) {
                ObjectNode keys = ListItems.keys(each, schema);
                if (keys.size() == schema.listKeys().size()) {
                    before.putIfAbsent(keys.toString(), each);
                }
            }
        }
        List<Correlation> items = new ArrayList<>();
        for (JsonNode each : value) {
            JsonNode same =
                    before.isEmpty() ? null : before.get(ListItems.keys(each, schema).toString());
            items.add(new Correlation(each, same, own, this));
        }
        return items;
    }
}
