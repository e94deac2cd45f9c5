package io.jarnetes.kubemodel;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads values from an object's tree; what is missing becomes an empty text, list or map. A value
 * of an unexpected type counts as missing, since Go would have refused to read it. The lists and
 * maps returned are copies that the caller may change.
 */
public final class Trees {

    private Trees() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** The node at a path of field names; a missing node where one of them is absent. */
    public static JsonNode at(@Nullable JsonNode tree, String... path) {
        JsonNode node = tree == null ? MissingNode.getInstance() : tree;
        for (String name : path) {
            node = node.path(name);
        }
        return node;
    }

    /** The node at a path of field names; null where one of them is absent or null. */
    public static @Nullable JsonNode find(@Nullable JsonNode tree, String... path) {
        JsonNode node = at(tree, path);
        return node.isMissingNode() || node.isNull() ? null : node;
    }

    /** Whether the path has a value other than null. */
    public static boolean present(@Nullable JsonNode tree, String... path) {
        return find(tree, path) != null;
    }

    /** The text at the path, or an empty one. */
    public static String text(@Nullable JsonNode tree, String... path) {
        JsonNode node = at(tree, path);
        return node.isString() ? node.stringValue() : "";
    }

    /**
     * The text of a string, number or boolean. Go reads quantities, ports and percentages from
     * strings or numbers, and in YAML settings quotes are easily forgotten.
     */
    public static String scalar(@Nullable JsonNode tree, String... path) {
        JsonNode node = at(tree, path);
        return node.isString() || node.isNumber() || node.isBoolean() ? node.asString() : "";
    }

    /** The number at the path, or {@code otherwise}. */
    public static long number(@Nullable JsonNode tree, long otherwise, String... path) {
        JsonNode node = at(tree, path);
        return node.isNumber() ? node.longValue() : otherwise;
    }

    /** The number at the path, or {@code otherwise}; for fields of 32 bits. */
    public static int integer(@Nullable JsonNode tree, int otherwise, String... path) {
        JsonNode node = at(tree, path);
        return node.isNumber() ? node.asInt(otherwise) : otherwise;
    }

    /** The number at the path; null where none is set. */
    public static @Nullable Long optional(@Nullable JsonNode tree, String... path) {
        JsonNode node = at(tree, path);
        return node.isNumber() ? Long.valueOf(node.longValue()) : null;
    }

    /** Whether the value at the path is true. */
    public static boolean flag(@Nullable JsonNode tree, String... path) {
        JsonNode node = at(tree, path);
        return node.isBoolean() && node.booleanValue();
    }

    /** The elements of the array at the path. */
    public static List<JsonNode> items(@Nullable JsonNode tree, String... path) {
        List<JsonNode> items = new ArrayList<>();
        if (at(tree, path) instanceof ArrayNode array) {
            array.forEach(items::add);
        }
        return items;
    }

    /** The objects in the array at the path. */
    public static List<ObjectNode> objects(@Nullable JsonNode tree, String... path) {
        List<ObjectNode> objects = new ArrayList<>();
        for (JsonNode item : at(tree, path)) {
            if (item instanceof ObjectNode object) {
                objects.add(object);
            }
        }
        return objects;
    }

    /** Applies {@code make} to each element of an array; an empty list where there is no array. */
    public static <T> List<T> all(JsonNode array, Function<JsonNode, T> make) {
        if (array.isEmpty()) {
            return List.of();
        }
        List<T> all = new ArrayList<>(array.size());
        array.forEach(item -> all.add(make.apply(item)));
        return Collections.unmodifiableList(all);
    }

    /** The texts in the array at the path; null elements become empty texts, as in Go. */
    public static List<String> texts(@Nullable JsonNode tree, String... path) {
        List<String> texts = new ArrayList<>();
        if (at(tree, path) instanceof ArrayNode array) {
            for (JsonNode item : array) {
                if (item.isString() || item.isNull()) {
                    texts.add(text(item));
                }
            }
        }
        return texts;
    }

    /** The map of texts at the path, in its order; null values become empty texts, as in Go. */
    public static Map<String, String> map(@Nullable JsonNode tree, String... path) {
        Map<String, String> map = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> entry : at(tree, path).properties()) {
            JsonNode value = entry.getValue();
            if (value.isString() || value.isNull()) {
                map.put(entry.getKey(), text(value));
            }
        }
        return map;
    }

    /** {@code metadata.name}. */
    public static String name(@Nullable JsonNode tree) {
        return text(tree, "metadata", "name");
    }

    /** {@code metadata.namespace}. */
    public static String namespace(@Nullable JsonNode tree) {
        return text(tree, "metadata", "namespace");
    }

    /** {@code metadata.uid}. */
    public static String uid(@Nullable JsonNode tree) {
        return text(tree, "metadata", "uid");
    }

    /** The object in a field, created if it is missing. */
    public static ObjectNode child(ObjectNode parent, String name) {
        return parent.get(name) instanceof ObjectNode object ? object : parent.putObject(name);
    }

    /** The array in a field, created if it is missing. */
    public static ArrayNode children(ObjectNode parent, String name) {
        return parent.get(name) instanceof ArrayNode array ? array : parent.putArray(name);
    }

    /** Writes a text like Go's {@code omitempty}: an empty one leaves the object as it is. */
    public static void putUnlessEmpty(ObjectNode object, String name, String text) {
        if (!text.isEmpty()) {
            object.put(name, text);
        }
    }

    /** Sets a count. Zero removes the field, because Go omits it. */
    public static void putCount(ObjectNode object, String name, int count) {
        if (count == 0) {
            object.remove(name);
        } else {
            object.put(name, count);
        }
    }

    /** Copies the fields that {@code to} lacks. */
    public static void fill(@Nullable JsonNode from, ObjectNode to) {
        if (from instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> entry : object.properties()) {
                if (!to.has(entry.getKey())) {
                    to.set(entry.getKey(), entry.getValue().deepCopy());
                }
            }
        }
    }

    /** Whether Go couldn't distinguish the value from a field that was never set. */
    public static boolean unset(@Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return true;
        }
        return switch (value.getNodeType()) {
            case STRING -> value.stringValue().isEmpty();
            case NUMBER -> value.isIntegralNumber() && value.longValue() == 0;
            case BOOLEAN -> !value.booleanValue();
            case ARRAY -> value.isEmpty();
            default -> false;
        };
    }

    /**
     * Whether two trees are equal; numbers of different Java types are equal if their values are.
     */
    public static boolean same(JsonNode one, JsonNode other) {
        return one.equals(Trees::leaves, other);
    }

    /** Equality as in Go, where an integer differs from each floating-point number. */
    public static boolean identical(JsonNode one, JsonNode other) {
        return one.equals(
                (a, b) -> a.isIntegralNumber() == b.isIntegralNumber() ? leaves(a, b) : 1, other);
    }

    private static int leaves(JsonNode one, JsonNode other) {
        if (one.equals(other)) {
            return 0;
        }
        return one.isNumber() && other.isNumber() ? compareNumbers(one, other) : 1;
    }

    /** Compares two numbers of any node types by their values. */
    public static int compareNumbers(JsonNode one, JsonNode other) {
        double left = one.numberValue().doubleValue();
        double right = other.numberValue().doubleValue();
        return Double.isFinite(left) && Double.isFinite(right)
                ? one.decimalValue().compareTo(other.decimalValue())
                : Double.compare(left, right);
    }
}
