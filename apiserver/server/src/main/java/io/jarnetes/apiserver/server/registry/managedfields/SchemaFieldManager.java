package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.FieldManager;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Maintains managedFields by the schema's list and map types. */
public final class SchemaFieldManager implements FieldManager {

    private static final String UPDATE = "Update";
    private static final GroupVersionKind DAEMON_SET =
            new GroupVersionKind("apps", "v1", "DaemonSet");

    private final Schema schema;
    private final TreeCodec codec;
    private final Map<GroupVersionKind, ObjectNode> blanks = new ConcurrentHashMap<>();

    @Inject
    public SchemaFieldManager(Schema schema, TreeCodec codec) {
        this.schema = schema;
        this.codec = codec;
    }

    @Override
    public void noteUpdate(
            ObjectNode object,
            @Nullable ObjectNode old,
            String manager,
            String subresource,
            String at) {
        String now = ManagedEntry.stamp(subresource, at);
        GroupVersionKind kind = GroupVersionKind.of(object);
        List<ManagedEntry> present = entries(object, old);
        if (old != null && present.isEmpty()) {
            // If nobody has tracked the object's fields so far, only an apply begins to.
            ManagedEntry.write(object, present);
            return;
        }
        TypeSchema type = schema.type(kind).orElse(null);
        ObjectNode before = without(old == null ? blank(kind) : old);
        ObjectNode after = without(object);
        if (old == null && kind.equals(DAEMON_SET)) {
            after = countingTemplates(after);
        }
        Comparison comparison = Comparison.of(schema, type, before, after);
        FieldSet taken = comparison.added().addAll(comparison.modified()).dropSystemFields();
        FieldSet removed = comparison.removed();
        restrict(taken, subresource, type);
        List<ManagedEntry> entries = new ArrayList<>();
        boolean found = false;
        for (ManagedEntry each : present) {
            boolean own = each.isSame(manager, UPDATE, kind.apiVersion(), subresource);
            FieldSet left = each.fields().minus(removed);
            left = own ? left.union(taken) : left.minus(taken);
            found |= own;
            if (!left.isEmpty()) {
                entries.add(each.with(left, own && !taken.isEmpty() ? now : each.time()));
            }
        }
        if (!found && !taken.isEmpty()) {
            entries.add(
                    new ManagedEntry(manager, UPDATE, kind.apiVersion(), now, subresource, taken));
        }
        ManagedEntry.write(object, entries);
    }

    /**
     * Adds the annotation that upstream's conversion to apps/v1 always writes, so that the writer
     * of a new object owns it.
     */
    private static ObjectNode countingTemplates(ObjectNode set) {
        ObjectNode metadata = Meta.of(set).deepCopy();
        Trees.child(metadata, "annotations").put("deprecated.daemonset.template.generation", "0");
        ObjectNode copy = set.objectNode().setAll(set);
        copy.set("metadata", metadata);
        return copy;
    }

    /** The entries that the writer sent, or else the stored ones; an empty list resets them. */
    private static List<ManagedEntry> entries(ObjectNode object, @Nullable ObjectNode old) {
        JsonNode sent = object.path("metadata").path("managedFields");
        boolean reset = sent.isArray() && (sent.isEmpty() || sent.get(0).isEmpty());
        if (reset) {
            return List.of();
        }
        return sent.isArray() || old == null ? ManagedEntry.read(object) : ManagedEntry.read(old);
    }

    /** A new object as Go creates it: fields that are structs by value exist already. */
    private ObjectNode blank(GroupVersionKind kind) {
        return blanks.computeIfAbsent(
                kind,
                k -> {
                    ObjectNode empty = JsonNodeFactory.instance.objectNode();
                    empty.put("kind", k.kind());
                    empty.put("apiVersion", k.apiVersion());
                    return codec.canonical(empty);
                });
    }

    private static ObjectNode without(ObjectNode object) {
        if (!object.path("metadata").has("managedFields")) {
            return object;
        }
        ObjectNode metadata = object.objectNode().setAll(Meta.of(object));
        metadata.remove("managedFields");
        return object.objectNode().setAll(object).set("metadata", metadata);
    }

    /**
     * Limits the fields to those of the subresource: a write to the object owns nothing in status,
     * except for Nodes, and a write to status owns nothing in spec.
     */
    private static void restrict(FieldSet taken, String subresource, @Nullable TypeSchema type) {
        boolean node = type != null && type.name().equals("io.k8s.api.core.v1.Node");
        if (subresource.isEmpty() && type != null && type.field("status") != null && !node) {
            taken.removeTree("f:status");
        } else if (subresource.equals("status")) {
            taken.removeTree("f:spec");
        }
    }
}
