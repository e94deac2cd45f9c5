package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One entry of managedFields.
 *
 * @param operation {@code Apply} or {@code Update}
 * @param time RFC 3339, empty when not given
 * @param subresource empty for the object itself
 */
record ManagedEntry(
        String manager,
        String operation,
        String apiVersion,
        String time,
        String subresource,
        FieldSet fields) {

    static final String APPLY = "Apply";
    static final String UPDATE = "Update";

    static final Comparator<ManagedEntry> ORDER =
            Comparator.comparing(ManagedEntry::operation)
                    .thenComparing(ManagedEntry::time)
                    .thenComparing(ManagedEntry::manager)
                    .thenComparing(ManagedEntry::apiVersion)
                    .thenComparing(ManagedEntry::subresource);

    static List<ManagedEntry> read(ObjectNode object) {
        List<ManagedEntry> entries = new ArrayList<>();
        for (JsonNode each : object.path("metadata").path("managedFields")) {
            entries.add(
                    new ManagedEntry(
                            each.path("manager").asString(""),
                            each.path("operation").asString(""),
                            each.path("apiVersion").asString(""),
                            each.path("time").asString(""),
                            each.path("subresource").asString(""),
                            FieldSet.parse(each.path("fieldsV1"))));
        }
        return entries;
    }

    /**
     * Writes the entries that own something, in upstream's order; removes the field if there are
     * none.
     */
    static void write(ObjectNode object, List<ManagedEntry> entries) {
        ObjectNode metadata =
                object.get("metadata") instanceof ObjectNode present
                        ? present
                        : object.putObject("metadata");
        List<ManagedEntry> sorted =
                entries.stream().filter(each -> !each.fields.isEmpty()).sorted(ORDER).toList();
        if (sorted.isEmpty()) {
            metadata.remove("managedFields");
            return;
        }
        ArrayNode array = metadata.putArray("managedFields");
        sorted.forEach(each -> array.add(each.toTree()));
    }

    private ObjectNode toTree() {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        tree.put("manager", manager);
        tree.put("operation", operation);
        tree.put("apiVersion", apiVersion);
        Trees.putUnlessEmpty(tree, "time", time);
        tree.put("fieldsType", "FieldsV1");
        tree.set("fieldsV1", fields.toTree());
        Trees.putUnlessEmpty(tree, "subresource", subresource);
        return tree;
    }

    /** Whether an entry that a client sent can be read. */
    static boolean isWellFormed(JsonNode entry) {
        return List.of(APPLY, UPDATE).contains(Trees.text(entry, "operation"))
                && !Trees.text(entry, "apiVersion").isEmpty()
                && Trees.text(entry, "fieldsType").equals("FieldsV1")
                && FieldSet.isWellFormed(entry.path("fieldsV1"));
    }

    /** The object without managedFields; it shares its other parts with the given one. */
    static ObjectNode without(ObjectNode object) {
        if (!object.path("metadata").has("managedFields")) {
            return object;
        }
        ObjectNode metadata = object.objectNode().setAll(Meta.of(object));
        metadata.remove("managedFields");
        return object.objectNode().setAll(object).set("metadata", metadata);
    }

    boolean isApply() {
        return operation.equals(APPLY);
    }

    /**
     * Removes and returns the entry that this one replaces; null if there is none. A manager has
     * one for its applies, and one for its updates in each version.
     */
    @Nullable ManagedEntry takePrevious(List<ManagedEntry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            ManagedEntry other = entries.get(i);
            if (manager.equals(other.manager)
                    && operation.equals(other.operation)
                    && subresource.equals(other.subresource)
                    && (isApply() || apiVersion.equals(other.apiVersion))) {
                return entries.remove(i);
            }
        }
        return null;
    }

    /** This entry without the fields that a write has changed or removed. */
    ManagedEntry after(Comparison changes) {
        return with(fields.minus(changes.written()).minus(changes.removed()), time);
    }

    /**
     * The time of an entry. Upstream loses it when it copies a write from a Scale to the workload.
     */
    static String stamp(String subresource, String now) {
        return subresource.equals("scale") ? "" : now;
    }

    ManagedEntry with(FieldSet other, String when) {
        return new ManagedEntry(manager, operation, apiVersion, when, subresource, other);
    }
}
