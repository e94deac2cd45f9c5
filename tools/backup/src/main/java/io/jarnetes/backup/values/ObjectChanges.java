package io.jarnetes.backup.values;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares an object before and after a write. */
public final class ObjectChanges {

    private static final String MANAGED_FIELDS = "managedFields";

    private final List<Change> changes = new ArrayList<>();

    private ObjectChanges() {}

    /**
     * A field that differs.
     *
     * @param path as in jsonpath: {@code spec.template.spec.containers[0].image}; names with dots
     *     are in brackets
     * @param from null if the field was added
     * @param to null if the field was removed
     */
    public record Change(String path, @Nullable JsonNode from, @Nullable JsonNode to) {}

    /** What a write did to its key, by the key's version afterwards. */
    public static String event(long version) {
        if (version == 0) {
            return "deleted";
        }
        return version == 1 ? "created" : "changed";
    }

    /** A summary: the first two names of the fields that differ, except managedFields. */
    public static Stream<String> areas(ObjectNode from, ObjectNode to) {
        return differing(from, to)
                .flatMap(name ->
                        from.get(name) instanceof ObjectNode before
                                        && to.get(name) instanceof ObjectNode after
                                ? differing(before, after).map(inner -> name + "." + inner)
                                : Stream.of(name))
                .filter(area -> !area.equals("metadata." + MANAGED_FIELDS));
    }

    private static Stream<String> differing(ObjectNode from, ObjectNode to) {
        return Stream.concat(to.propertyNames().stream(), from.propertyNames().stream())
                .distinct()
                .filter(name -> !from.path(name).equals(to.path(name)));
    }

    /** All fields that differ, in the order of the newer object. */
    public static List<Change> between(ObjectNode from, ObjectNode to) {
        ObjectChanges changes = new ObjectChanges();
        changes.fields("", from, to);
        return changes.changes;
    }

    private void compare(String path, @Nullable JsonNode from, @Nullable JsonNode to) {
        if (from instanceof ObjectNode before && to instanceof ObjectNode after) {
            fields(path + ".", before, after);
        } else if (from != null && to != null && from.isArray() && to.isArray()) {
            for (int i = 0; i < Math.max(from.size(), to.size()); i++) {
                compare(path + "[" + i + "]", from.get(i), to.get(i));
            }
        } else if (from == null || !from.equals(to)) {
            changes.add(new Change(path, from, to));
        }
    }

    private void fields(String path, ObjectNode from, ObjectNode to) {
        for (String name : differing(from, to).toList()) {
            String field =
                    name.indexOf('.') < 0
                            ? path + name
                            : (path.isEmpty() ? path : path.substring(0, path.length() - 1))
                                    + "["
                                    + name
                                    + "]";
            compare(field, from.get(name), to.get(name));
        }
    }

    /** The object without managedFields, as kubectl shows it. */
    public static ObjectNode withoutManagedFields(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        if (copy.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(MANAGED_FIELDS);
        }
        return copy;
    }

    /**
     * The managers that made the write, as far as the objects show them: those whose entries in
     * managedFields have changed. Other managers' entries may have lost a field, but they keep
     * their old time.
     *
     * @param from null before the first write
     */
    public static List<String> writers(@Nullable ObjectNode from, ObjectNode to) {
        Set<JsonNode> before = new HashSet<>();
        Set<List<JsonNode>> times = new HashSet<>();
        if (from != null) {
            from.path("metadata")
                    .path(MANAGED_FIELDS)
                    .forEach(entry -> {
                        before.add(entry);
                        times.add(time(entry));
                    });
        }
        Set<String> changed = new LinkedHashSet<>();
        Set<String> later = new LinkedHashSet<>();
        for (JsonNode entry : to.path("metadata").path(MANAGED_FIELDS)) {
            if (!before.contains(entry)) {
                String manager = entry.path("manager").asString("");
                changed.add(manager);
                if (!times.contains(time(entry))) {
                    later.add(manager);
                }
            }
        }
        // If a manager writes twice in the same second, its time doesn't change, but then its entry
        // is the only one that did.
        return List.copyOf(later.isEmpty() ? changed : later);
    }

    private static List<JsonNode> time(JsonNode entry) {
        return List.of(
                entry.path("manager"),
                entry.path("operation"),
                entry.path("subresource"),
                entry.path("time"));
    }

    /** A Lease with a new holder is news, and so is a node whose condition has changed. */
    public static boolean isHeartbeat(ObjectNode before, ObjectNode after, List<String> changed) {
        return switch (Ref.text(after, "/kind")) {
            case "Lease" -> List.of("spec.renewTime").containsAll(changed);
            case "Node" ->
                    changed.equals(List.of("status.conditions"))
                            && conditions(before).equals(conditions(after));
            default -> false;
        };
    }

    private static List<JsonNode> conditions(ObjectNode node) {
        return node.at("/status/conditions").findValues("status");
    }
}
