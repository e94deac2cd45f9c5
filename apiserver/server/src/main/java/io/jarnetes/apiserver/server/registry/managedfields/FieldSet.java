package io.jarnetes.apiserver.server.registry.managedfields;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set of paths, as FieldsV1 writes it: a path is in the set if its node is a member; a node may
 * have children without being one. Mutable; operations that return a set don't change their
 * operands.
 */
final class FieldSet {

    private static final String SELF = ".";

    private final TreeMap<String, FieldSet> children = new TreeMap<>();
    private boolean member;

    /** Whether a client's {@code fieldsV1} has only objects, and keys that can be read. */
    static boolean isWellFormed(JsonNode fieldsV1) {
        for (Map.Entry<String, JsonNode> each : fieldsV1.properties()) {
            if (!(each.getKey().equals(SELF) || PathElements.isWellFormed(each.getKey()))
                    || !isWellFormed(each.getValue())) {
                return false;
            }
        }
        return fieldsV1.isObject() || fieldsV1.isNull() || fieldsV1.isMissingNode();
    }

    /** Reads {@code fieldsV1}. */
    static FieldSet parse(JsonNode fieldsV1) {
        FieldSet set = new FieldSet();
        if (fieldsV1.isEmpty()) {
            return set;
        }
        for (Map.Entry<String, JsonNode> each : fieldsV1.properties()) {
            if (each.getKey().equals(SELF)) {
                set.member = true;
            } else {
                FieldSet child = parse(each.getValue());
                // An element with nothing below it is itself a member.
                child.member |= each.getValue().isEmpty();
                set.children.put(PathElements.escaped(each.getKey()), child);
            }
        }
        return set;
    }

    ObjectNode toTree() {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        if (member && !children.isEmpty()) {
            tree.putObject(SELF);
        }
        children.forEach((element, child) -> {
            ObjectNode below = child.toTree();
            if (child.member || !below.isEmpty()) {
                tree.set(element, below);
            }
        });
        return tree;
    }

    boolean isEmpty() {
        return !member && children.values().stream().allMatch(FieldSet::isEmpty);
    }

    /** Adds a path. */
    void insert(List<String> path) {
        FieldSet node = this;
        for (String element : path) {
            node = node.children.computeIfAbsent(element, e -> new FieldSet());
        }
        node.member = true;
    }

    /** Removes a path with everything below it. */
    void removeTree(String... path) {
        FieldSet node = this;
        for (int i = 0; i < path.length - 1; i++) {
            FieldSet next = node.children.get(path[i]);
            if (next == null) {
                return;
            }
            node = next;
        }
        node.children.remove(path[path.length - 1]);
    }

    /** Removes only the membership of a path, and keeps everything below it. */
    void removeMember(String... path) {
        FieldSet node = this;
        for (String element : path) {
            FieldSet next = node.children.get(element);
            if (next == null) {
                return;
            }
            node = next;
        }
        node.member = false;
    }

    /** Adds the paths of another set to this one. */
    FieldSet addAll(FieldSet other) {
        member |= other.member;
        other.children.forEach((element, child) ->
                children.computeIfAbsent(element, e -> new FieldSet()).addAll(child));
        return this;
    }

    FieldSet minus(FieldSet other) {
        FieldSet result = new FieldSet();
        result.member = member && !other.member;
        children.forEach((element, child) -> {
            FieldSet theirs = other.children.get(element);
            FieldSet left = theirs == null ? child.copy() : child.minus(theirs);
            if (!left.isEmpty()) {
                result.children.put(element, left);
            }
        });
        return result;
    }

    FieldSet and(FieldSet other) {
        FieldSet result = new FieldSet();
        result.member = member && other.member;
        children.forEach((element, child) -> {
            FieldSet theirs = other.children.get(element);
            FieldSet both = theirs == null ? null : child.and(theirs);
            if (both != null && !both.isEmpty()) {
                result.children.put(element, both);
            }
        });
        return result;
    }

    /** The set below an element; null if there is none. */
    @Nullable FieldSet child(String element) {
        return children.get(element);
    }

    boolean member() {
        return member;
    }

    Map<String, FieldSet> children() {
        return children;
    }

    private FieldSet copy() {
        FieldSet copy = new FieldSet();
        copy.member = member;
        children.forEach((element, child) -> copy.children.put(element, child.copy()));
        return copy;
    }

    /** A copy in which each declared field is a member if anything inside it is. */
    FieldSet withStructs(Shape shape) {
        FieldSet copy = new FieldSet();
        copy.member = member;
        children.forEach((element, child) -> {
            FieldSet below = child.withStructs(below(shape, element));
            below.member |=
                    element.startsWith("f:")
                            && shape.declared(element.substring(2)) != null
                            && !below.isEmpty();
            copy.children.put(element, below);
        });
        return copy;
    }

    /** Where a schema has made a map or list atomic, whoever owned a part of it owns all of it. */
    void collapseAtomic(Shape shape) {
        children.forEach((element, child) -> {
            Shape own = below(shape, element);
            if (own.map() == Shape.Form.SEPARABLE || own.list() == Shape.Form.SEPARABLE) {
                child.collapseAtomic(own);
            } else if (own.scalar() == Shape.Scalar.NONE) {
                child.children.clear();
                child.member = true;
            }
        });
    }

    private static Shape below(Shape shape, String element) {
        return element.startsWith("f:") ? shape.child(element.substring(2)) : shape.item();
    }

    /** Removes from this set the fields that the server sets in every object. */
    FieldSet dropSystemFields() {
        removeTree("f:apiVersion");
        removeTree("f:kind");
        removeMember("f:metadata");
        for (String field :
                List.of(
                        "f:name",
                        "f:namespace",
                        "f:creationTimestamp",
                        "f:selfLink",
                        "f:uid",
                        "f:generation",
                        "f:managedFields",
                        "f:resourceVersion")) {
            removeTree("f:metadata", field);
        }
        FieldSet metadata = children.get("f:metadata");
        if (metadata != null && metadata.isEmpty()) {
            children.remove("f:metadata");
        }
        return this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FieldSet set
                && set.member == member
                && set.children.equals(children);
    }

    @Override
    public int hashCode() {
        return 31 * children.hashCode() + Boolean.hashCode(member);
    }

    @Override
    public String toString() {
        return toTree().toString();
    }
}
