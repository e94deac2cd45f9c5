package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.GoText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks whether an object fits its shape, in the words of structured-merge-diff. */
final class TypedConfig {

    private final boolean unique;
    private final List<String> errors = new ArrayList<>();

    /** The steps to the current node; their texts are made only for an error. */
    private final List<Supplier<String>> path = new ArrayList<>();

    private long characters;

    private TypedConfig(boolean unique) {
        this.unique = unique;
    }

    /** The errors in a configuration; empty if it fits. */
    static String errors(Shape shape, ObjectNode config) {
        return new TypedConfig(true).text(shape, config);
    }

    /**
     * The errors in a whole object, whose lists may have duplicates. Built-in kinds were decoded by
     * their type, so they fit unless an item lacks its keys.
     */
    static String errorsInObject(Shape shape, ObjectNode object) {
        boolean fits = shape instanceof BuiltInShape && itemsHaveKeys(shape, object);
        return fits ? "" : new TypedConfig(false).text(shape, object);
    }

    /** Every write checks this, so it skips scalars and atomic parts. */
    private static boolean itemsHaveKeys(Shape shape, JsonNode node) {
        if (shape.kind(node) == Shape.Kind.LEAF) {
            return true;
        }
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            JsonNode value = each.getValue();
            if (!value.isEmpty() && !itemsHaveKeys(shape.child(each.getKey()), value)) {
                return false;
            }
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            JsonNode item = node.get(i);
            if (!PathElements.refusal(shape, item).isEmpty()
                    || !itemsHaveKeys(shape.item(), item)) {
                return false;
            }
        }
        return true;
    }

    private String text(Shape shape, ObjectNode object) {
        visit(shape, object);
        return (errors.size() > 1 ? "errors:\n  " : "") + String.join("\n  ", errors);
    }

    private void visit(Shape shape, JsonNode node) {
        if (node.isNull() || shape instanceof Untyped) {
            return;
        }
        if (node.isObject() && shape.map() != Shape.Form.NONE) {
            map(shape, node);
        } else if (node.isArray() && shape.list() != Shape.Form.NONE) {
            list(shape, node);
        } else if (!fits(shape.scalar(), node)) {
            error("expected " + mismatch(shape, node));
        }
    }

    private static boolean fits(Shape.Scalar scalar, JsonNode node) {
        return switch (scalar) {
            case NONE -> false;
            case STRING -> node.isString();
            case NUMBER -> node.isNumber();
            case BOOLEAN -> node.isBoolean();
            case ANY -> !node.isContainer();
        };
    }

    private static String mismatch(Shape shape, JsonNode node) {
        String got = ", got &{" + GoText.of(node) + "}";
        return switch (shape.scalar()) {
            case NONE -> (shape.map() == Shape.Form.NONE ? "list" : "map") + got;
            case STRING -> "string, got " + GoValues.boxed(node);
            case NUMBER -> "numeric (int or float), got " + GoText.typeName(node);
            case BOOLEAN -> "boolean" + got;
            case ANY -> "any scalar" + got;
        };
    }

    private void map(Shape shape, JsonNode map) {
        for (Map.Entry<String, JsonNode> each : map.properties()) {
            Shape declared = shape.declared(each.getKey());
            Shape field = declared == null ? shape.others() : declared;
            path.add(() -> "." + each.getKey());
            if (field == null) {
                error("field not declared in schema");
            } else {
                visit(field, each.getValue());
            }
            path.removeLast();
        }
    }

    private void list(Shape shape, JsonNode list) {
        boolean named = shape.list() == Shape.Form.SEPARABLE;
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < list.size(); i++) {
            int index = i;
            JsonNode item = list.get(i);
            String refusal = named ? PathElements.refusal(shape, item) : "";
            if (!refusal.isEmpty()) {
                error("element " + i + ": " + refusal);
                return;
            }
            Supplier<String> step =
                    () ->
                            named
                                    ? PathElements.text(PathElements.of(shape, item))
                                    : "[" + index + "]";
            if (named && unique && !seen.add(PathElements.of(shape, item))) {
                error("duplicate entries for key " + step.get());
            }
            path.add(step);
            visit(shape.item(), item);
            path.removeLast();
        }
    }

    private void error(String what) {
        // Every error repeats its path, which may be nearly as long as the whole object.
        if (characters <= FieldErrors.MAX_CHARACTERS) {
            errors.add(
                    path.stream().map(Supplier::get).collect(Collectors.joining("", "", ": "))
                            + what);
            characters += errors.getLast().length();
        }
    }
}
