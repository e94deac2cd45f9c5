package io.jarnetes.apiserver.server.registry.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.UnifiedDiff;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints values as upstream's internal types do, because errors that show a struct have this form.
 * The types are in {@code internal.txt}.
 */
public final class InternalForm {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final Map<String, List<Column>> TYPES = read();

    private record Column(String name, String kind, String type, String field) {}

    private InternalForm() {}

    /** {@code value}, which has the API's form, as the internal type with this name prints it. */
    public static ObjectNode of(String type, JsonNode value) {
        ObjectNode shown = Trees.object();
        fill(type, value, shown);
        return shown;
    }

    /** Like {@link #of}, for a value that may also be a list of this type, or missing. */
    static JsonNode shown(String type, JsonNode value) {
        if (value.isArray()) {
            return list(type, value);
        }
        return value.isObject() ? of(type, value) : NODES.nullNode();
    }

    /** The lines in which two values of a type differ, as upstream shows them. */
    public static String diff(String type, JsonNode old, JsonNode now) {
        return UnifiedDiff.of(GoJson.lines(of(type, old), " "), GoJson.lines(of(type, now), " "));
    }

    private static void fill(String type, JsonNode value, ObjectNode shown) {
        for (Column column : Objects.requireNonNull(TYPES.get(type), type)) {
            JsonNode field = value.path(column.field);
            switch (column.kind) {
                case "<" -> fill(column.type, value, shown);
                case "m" ->
                        withoutEmpty(field)
                                .properties()
                                .forEach(each -> shown.set(each.getKey(), each.getValue()));
                default -> shown.set(column.name, value(column, field));
            }
        }
    }

    private static JsonNode value(Column column, JsonNode field) {
        boolean set = !field.isMissingNode() && !field.isNull();
        return switch (column.kind) {
            case "=" -> of(column.type, field);
            case "*" -> set ? of(column.type, field) : NODES.nullNode();
            case "[" -> set ? list(column.type, field) : NODES.nullNode();
            case "{" -> set ? sorted(field) : NODES.nullNode();
            case "s" -> set ? field : NODES.stringNode("");
            case "i" -> set ? field : NODES.numberNode(0);
            case "b" -> set ? field : NODES.booleanNode(false);
            case "q" -> set ? field : NODES.stringNode("0");
            case "l" -> withoutEmpty(field);
            case "j" -> set ? field : NODES.objectNode();
            default -> set ? field : NODES.nullNode();
        };
    }

    private static JsonNode list(String type, JsonNode field) {
        if (type.equals("-")) {
            return field;
        }
        ArrayNode list = NODES.arrayNode();
        field.forEach(each -> list.add(of(type, each)));
        return list;
    }

    /** Metadata or a label selector, whose empty lists and maps Go leaves out. */
    static JsonNode withoutEmpty(JsonNode value) {
        if (!value.isObject()) {
            return NODES.nullNode();
        }
        ObjectNode copy = (ObjectNode) value.deepCopy();
        Trees.objects(copy, "matchExpressions").forEach(InternalForm::dropEmpty);
        dropEmpty(copy);
        return copy;
    }

    private static void dropEmpty(ObjectNode struct) {
        struct.removeIf(each -> each.isContainer() && each.isEmpty());
    }

    /** A map in the order in which Go prints it. */
    public static JsonNode sorted(JsonNode map) {
        TreeMap<String, JsonNode> entries = new TreeMap<>();
        map.properties().forEach(each -> entries.put(each.getKey(), each.getValue()));
        ObjectNode sorted = Trees.object();
        entries.forEach(sorted::set);
        return sorted;
    }

    private static Map<String, List<Column>> read() {
        Map<String, List<Column>> types = new LinkedHashMap<>();
        List<Column> columns = new ArrayList<>();
        for (String line : text().lines().toList()) {
            if (line.startsWith("#") || line.isBlank()) {
                continue;
            }
            if (!line.startsWith(" ")) {
                columns = new ArrayList<>();
                types.put(line, columns);
                continue;
            }
            String[] parts = line.strip().split(" ");
            columns.add(new Column(parts[0], parts[1], parts[2], parts[3]));
        }
        return Map.copyOf(types);
    }

    private static String text() {
        try (@Nullable InputStream in = InternalForm.class.getResourceAsStream("internal.txt")) {
            return new String(Objects.requireNonNull(in, "internal.txt").readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
