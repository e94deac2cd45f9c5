package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    /** The object itself if it has that version, otherwise a converted copy. */
    ObjectNode in(String version, ObjectNode object) {
        return Trees.text(object, "apiVersion").equals(version)
                ? object
                : kinds.convert(object, kindIn(version));
    }

    /** The entries whose versions still exist, adapted to the present schemas. */
    List<ManagedEntry> current(List<ManagedEntry> entries) {
        List<ManagedEntry> current = new ArrayList<>();
        for (ManagedEntry each : entries) {
            if (exists(each.apiVersion())) {
                Shape shape = shape(each.apiVersion());
                if (!(shape instanceof BuiltInShape)) {
                    each.fields().collapseAtomic(shape);
                }
                current.add(each);
            }
        }
        return current;
    }

    /**
     * Clients can send any version in an entry. One of another group must not count, or that
     * group's webhook would get this object. Only the built-in Events are in two groups.
     */
    private boolean exists(String version) {
        GroupVersionKind other = kindIn(version);
        Shape shape = kinds.shape(other);
        return shape != null
                && (other.group().equals(kind.group())
                        || (shape instanceof BuiltInShape && shape() instanceof BuiltInShape));
    }

    /** Removes from the set the fields that this request can't change. */
    FieldSet restrict(FieldSet fields) {
        for (String path : kinds.ignored(kind, subresource)) {
            fields.removeTree(("f:" + path.replace(".", ".f:")).split("\\."));
        }
        return fields.dropSystemFields();
    }

    /** The changes of a write by version; each is computed once, when it is first needed. */
    Function<String, Comparison> changes(ObjectNode before, ObjectNode after) {
        Map<String, Comparison> known = new HashMap<>();
        return wanted ->
                known.computeIfAbsent(
                        wanted,
                        version -> {
                            Comparison changes =
                                    Comparison.of(
                                            shape(version),
                                            in(version, before),
                                            in(version, after));
                            restrict(changes.written());
                            restrict(changes.removed());
                            return changes;
                        });
    }
}
