package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.kubemodel.Trees;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Server-side apply (structured-merge-diff's {@code Updater.Apply}): merges the configuration into
 * the object, removes fields that this manager set before and nobody sets now, and refuses to
 * change fields of other managers.
 */
public final class ServerSideApply {

    private static final String BEFORE_FIRST_APPLY = "before-first-apply";

    private final ManagedKinds kinds;
    private final TreeCodec codec;

    /**
     * @param codec knows only the built-in kinds
     */
    @Inject
    public ServerSideApply(ManagedKinds kinds, TreeCodec codec) {
        this.kinds = kinds;
        this.codec = codec;
    }

    /**
     * The new object with its managedFields.
     *
     * @param live in the configuration's version; for a create the empty object of that kind
     * @param blank an object of the kind before anything is set
     * @param config decoded, but without defaults
     * @param manager the name of the one who applies
     * @param subresource empty for the object itself
     * @param force whether fields of other managers are taken over
     * @param now RFC 3339
     * @throws ApiException 409 with the conflicts; 500 if an object doesn't fit its type, in the
     *     request's version or in a manager's
     */
    public ObjectNode apply(
            ObjectNode live,
            ObjectNode blank,
            ObjectNode config,
            String manager,
            String subresource,
            boolean force,
            String now) {
        Target target = new Target(kinds, GroupVersionKind.of(config), subresource);
        Shape shape = target.shape();
        ObjectNode before = ManagedEntry.without(live);
        List<ManagedEntry> stored = entries(target, live, blank, now);
        refuse(
                "failed to create typed patch object (%s)",
                config, TypedConfig.errors(shape, config));
        refuse(
                "failed to create typed live object (%s)",
                live, TypedConfig.errorsInObject(shape, before));
        List<ManagedEntry> entries = target.current(stored, before);
        FieldSet set = target.restrict(AppliedSet.of(shape, config));
        ManagedEntry mine =
                new ManagedEntry(
                        manager, ManagedEntry.APPLY, target.version(), "", subresource, set);
        ManagedEntry last = mine.takePrevious(entries);
        ObjectNode after = Merge.of(shape, before, config);
        if (last != null) {
            after =
                    Abandoned.remove(
                            target,
                            after,
                            last,
                            Stream.concat(entries.stream(), Stream.of(mine)).toList());
        }
        if (last != null
                && !config.has("metadata")
                && ownsMetadata(last)
                && entries.stream().noneMatch(ServerSideApply::ownsMetadata)) {
            // Upstream removes the metadata with its last owned field, and then misses the name.
            Meta.of(after).remove("name");
        }
        Function<String, Comparison> changes = target.changes(before, after, false);
        if (!force) {
            ApplyConflicts.check(entries, changes, LastApplied.allowed(shape, live, manager));
        }
        entries.replaceAll(each -> each.after(changes.apply(each.apiVersion())));
        // An apply that changes nothing keeps the time of its previous entry, if there was one.
        String kept = last == null ? "" : last.time();
        entries.add(
                mine.with(
                        set,
                        Trees.same(before, after) ? kept : ManagedEntry.stamp(subresource, now)));
        ManagedEntry.write(after, entries);
        LastApplied.renew(after, config, manager);
        return after;
    }

    /**
     * The stored object with the managers of an apply, if that has changed no field. Such an object
     * isn't converted back from the configuration's version, because that may change it: a round
     * trip through autoscaling/v1 moves the CPU metric to the end.
     *
     * @param stored becomes the result, so the caller passes a copy
     * @param live the stored object in the configuration's version
     * @param applied the result of {@link #apply}
     */
    public static Optional<ObjectNode> ifUnchanged(
            ObjectNode stored,
            ObjectNode live,
            ObjectNode applied,
            ObjectNode config,
            String manager) {
        ObjectNode before = ManagedEntry.without(live).deepCopy();
        LastApplied.renew(before, config, manager);
        if (!Trees.same(before, ManagedEntry.without(applied))) {
            return Optional.empty();
        }
        ManagedEntry.write(stored, ManagedEntry.read(applied));
        LastApplied.renew(stored, config, manager);
        return Optional.of(stored);
    }

    /**
     * Decodes the result of {@link #apply}. Unlike the body of other writes, a custom resource
     * keeps its nulls and unknown fields until it is read back, so validation sees them.
     */
    public ObjectNode decode(ObjectNode applied) throws DecodeException {
        return codec.decode(applied, GroupVersionKind.of(applied)).object();
    }

    private static boolean ownsMetadata(ManagedEntry entry) {
        return entry.fields().child("f:metadata") != null;
    }

    /** The object's entries, or one for all its fields if nobody has tracked them so far. */
    private static List<ManagedEntry> entries(
            Target target, ObjectNode live, ObjectNode blank, String now) {
        List<ManagedEntry> entries = ManagedEntry.read(live);
        if (entries.isEmpty() && !Meta.uid(live).isEmpty()) {
            refuse(
                    "failed to create manager for existing fields: failed to convert new object (%s) to smd typed",
                    live, TypedConfig.errorsInObject(target.shape(), live));
            FieldSet all = target.changes(blank, live, true).apply(target.version()).written();
            entries.add(
                    new ManagedEntry(
                            BEFORE_FIRST_APPLY,
                            ManagedEntry.UPDATE,
                            target.version(),
                            now,
                            target.subresource(),
                            all));
        }
        return entries;
    }

    private static void refuse(String sentence, ObjectNode object, String errors) {
        if (!errors.isEmpty()) {
            String name =
                    Meta.namespace(object)
                            + "/"
                            + Meta.name(object)
                            + "; "
                            + GroupVersionKind.of(object);
            throw ApiException.unclassified(sentence.replace("%s", name) + ": " + errors);
        }
    }
}
