package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a request writes to. Each manager's fields are named as in the version in which it wrote, so
 * objects are converted to that version before they are compared with them.
 *
 * @param kind in the request's version
 * @param subresource empty for the object itself
 */
record Target(ManagedKinds kinds, GroupVersionKind kind, String subresource) {

    String version() {
        return kind.apiVersion();
    }

    private GroupVersionKind kindIn(String version) {
        return version.equals(version()) ? kind : GroupVersion.parse(version).kind(kind.kind());
    }

    Shape shape() {
        return shape(version());
    }

    Shape shape(String version) {
        return Objects.requireNonNullElse(kinds.shape(kindIn(version)), Untyped.SEPARABLE);
    }

    /**
     * The object itself if it has that version, otherwise a converted copy. Conversion doesn't
     * prune here, so a field that the version's schema lacks is an error, as it is upstream.
     *
     * @param failure the beginning of the message if the object can't be read in that version
     */
    ObjectNode in(String version, ObjectNode object, String failure) {
        if (Trees.text(object, "apiVersion").equals(version)) {
            return object;
        }
        ObjectNode converted;
        try {
            converted = kinds.convert(object, kindIn(version));
        } catch (ApiException e) {
            throw ApiException.unclassified(failure + e.getMessage());
        }
        String errors = isBuiltIn() ? "" : TypedConfig.errors(shape(version), converted);
        if (!errors.isEmpty()) {
            throw ApiException.unclassified(failure + errors);
        }
        return converted;
    }

    /** The object in the request's version. */
    ObjectNode sent(ObjectNode object) {
        return in(version(), object, "");
    }

    private boolean isBuiltIn() {
        return shape() instanceof BuiltInShape;
    }

    /**
     * The entries, adapted to the present schemas. A built-in kind loses those of versions that no
     * longer exist, and an Event those of its other API group, as upstream's does.
     *
     * @throws ApiException if a custom resource can't be read in the version of each entry
     */
    List<ManagedEntry> current(List<ManagedEntry> entries, ObjectNode live) {
        List<ManagedEntry> current = new ArrayList<>(entries);
        if (isBuiltIn()) {
            current.removeIf(each ->
                    !kindIn(each.apiVersion()).group().equals(kind.group())
                            || !(shape(each.apiVersion()) instanceof BuiltInShape));
            return current;
        }
        Set<String> checked = new HashSet<>();
        for (ManagedEntry each : current) {
            String version = each.apiVersion();
            if (!version.equals(version()) && checked.add(version)) {
                checkReadable(version, live);
            }
            each.fields().collapseAtomic(shape(version));
        }
        return current;
    }

    /**
     * Clients can send any version in an entry. One of another group must not count, or that
     * group's webhook would get this object.
     */
    private void checkReadable(String version, ObjectNode live) {
        GroupVersionKind other = kindIn(version);
        if (!other.group().equals(kind.group()) || kinds.shape(other) == null) {
            throw ApiException.unclassified(
                    "request to convert CR to an invalid group/version: " + version);
        }
        in(version, live, "");
    }

    /** Removes from the set the fields that this request can't change. */
    FieldSet restrict(FieldSet fields) {
        for (String path : kinds.ignored(kind, subresource)) {
            fields.removeTree(("f:" + path.replace(".", ".f:")).split("\\."));
        }
        return fields.dropSystemFields();
    }

    /**
     * The changes of a write by version; each is computed once, when it is first needed.
     *
     * @param decoded see {@link Comparison#of}
     */
    Function<String, Comparison> changes(ObjectNode before, ObjectNode after, boolean decoded) {
        Map<String, Comparison> known = new HashMap<>();
        return wanted ->
                known.computeIfAbsent(
                        wanted,
                        version -> {
                            Comparison changes =
                                    Comparison.of(
                                            shape(version),
                                            in(version, before, "failed to convert old object: "),
                                            in(version, after, "failed to convert new object: "),
                                            decoded);
                            restrict(changes.written());
                            restrict(changes.removed());
                            return changes;
                        });
    }
}
