package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.FieldManager;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Maintains managedFields by the schema's list and map types. */
public final class SchemaFieldManager implements FieldManager {

    private static final GroupVersionKind DAEMON_SET =
            new GroupVersionKind("apps", "v1", "DaemonSet");

    /** Custom kinds come and go, so they aren't all remembered. */
    private static final int MAX_BLANKS = 1_000;

    private final ManagedKinds kinds;
    private final TreeCodec codec;
    private final Map<GroupVersionKind, ObjectNode> blanks = new ConcurrentHashMap<>();

    /** For the built-in kinds. */
    public SchemaFieldManager(ManagedKinds kinds, TreeCodec codec) {
        this.kinds = kinds;
        this.codec = codec;
    }

    @Override
    public void noteUpdate(
            GroupVersionKind kind,
            ObjectNode object,
            @Nullable ObjectNode old,
            String manager,
            String subresource,
            String at) {
        Target target = new Target(kinds, kind, subresource);
        List<ManagedEntry> entries = entries(object, old, subresource);
        ObjectNode before = target.sent(ManagedEntry.without(old == null ? blank(kind) : old));
        ObjectNode after = target.sent(ManagedEntry.without(object));
        // If nobody has tracked the object's fields so far, only an apply begins to.
        boolean tracked = old == null || !entries.isEmpty();
        if (!tracked) {
            ManagedEntry.write(object, List.of());
            return;
        }
        if (!TypedConfig.errorsInObject(target.shape(), after).isEmpty()
                || !TypedConfig.errorsInObject(target.shape(), before).isEmpty()) {
            keepStored(object, old);
            return;
        }
        if (target.kind().equals(DAEMON_SET)) {
            after = countingTemplates(after);
        }
        try {
            List<ManagedEntry> current = target.current(entries, before);
            ManagedEntry.write(
                    object,
                    updated(target, current, target.changes(before, after, true), manager, at));
        } catch (ApiException e) {
            // The object can't be read in a manager's version.
            keepStored(object, old);
        }
    }

    /** As upstream, a write that can't be tracked succeeds, and leaves the owners as they were. */
    private static void keepStored(ObjectNode object, @Nullable ObjectNode old) {
        ManagedEntry.write(object, old == null ? List.of() : ManagedEntry.read(old));
    }

    private static List<ManagedEntry> updated(
            Target target,
            List<ManagedEntry> entries,
            Function<String, Comparison> changes,
            String manager,
            String at) {
        entries.replaceAll(each -> each.after(changes.apply(each.apiVersion())));
        FieldSet taken = changes.apply(target.version()).written();
        if (!taken.isEmpty()) {
            String now = ManagedEntry.stamp(target.subresource(), at);
            ManagedEntry mine =
                    new ManagedEntry(
                            manager,
                            ManagedEntry.UPDATE,
                            target.version(),
                            now,
                            target.subresource(),
                            taken);
            ManagedEntry previous = mine.takePrevious(entries);
            entries.add(previous == null ? mine : mine.with(previous.fields().addAll(taken), now));
        }
        return OldUpdates.joined(entries);
    }

    /**
     * Adds the annotation that upstream's conversion to apps/v1 always writes, so that a writer who
     * leaves it out owns it.
     */
    private static ObjectNode countingTemplates(ObjectNode set) {
        ObjectNode metadata = Meta.of(set).deepCopy();
        Trees.child(metadata, "annotations")
                .putIfAbsent("deprecated.daemonset.template.generation", set.stringNode("0"));
        ObjectNode copy = set.objectNode().setAll(set);
        copy.set("metadata", metadata);
        return copy;
    }

    /**
     * The entries that the writer sent; an empty list or a single empty entry resets them. The
     * stored ones count instead for a subresource, and if the writer's can't be read.
     */
    private static List<ManagedEntry> entries(
            ObjectNode object, @Nullable ObjectNode old, String subresource) {
        JsonNode sent = object.path("metadata").path("managedFields");
        if (subresource.isEmpty() && sent.isArray()) {
            if (sent.size() == 1 && sent.get(0).isEmpty()) {
                return List.of();
            }
            if (sent.valueStream().allMatch(ManagedEntry::isWellFormed)) {
                return ManagedEntry.read(object);
            }
        }
        return old == null ? List.of() : ManagedEntry.read(old);
    }

    /** A new object as Go creates it: fields that are structs by value exist already. */
    private ObjectNode blank(GroupVersionKind kind) {
        if (blanks.size() > MAX_BLANKS) {
            blanks.clear();
        }
        return blanks.computeIfAbsent(
                kind,
                k -> {
                    ObjectNode empty = JsonNodeFactory.instance.objectNode();
                    empty.put("kind", k.kind());
                    empty.put("apiVersion", k.apiVersion());
                    return codec.canonical(empty);
                });
    }
}
