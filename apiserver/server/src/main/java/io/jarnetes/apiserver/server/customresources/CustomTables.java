package io.jarnetes.apiserver.server.customresources;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.json.jsonpath.JsonPath;
import io.jarnetes.apiserver.json.jsonpath.JsonPathException;
import io.jarnetes.apiserver.json.tree.GoText;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.GoTime;
import io.jarnetes.apiserver.server.customresources.CustomVersion.PrinterColumn;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter;
import io.jarnetes.apiserver.server.printers.Column;
import io.jarnetes.apiserver.server.printers.HumanDuration;
import io.jarnetes.apiserver.server.printers.IncludeObject;
import io.jarnetes.apiserver.server.printers.Tables;
import io.jarnetes.kubemodel.GoJson;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tables of custom resources with the columns that their definition declares; {@code builtIn} makes
 * those of other kinds.
 *
 * @param nameColumn the first column, which all tables have; its description is read when needed
 */
record CustomTables(
        TablePrinter builtIn,
        Supplier<Column> nameColumn,
        Function<ResourceDefinition, List<PrinterColumn>> columns,
        InstantSource clock)
        implements TablePrinter {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    @Override
    public ObjectNode table(
            ResourceDefinition definition, List<ObjectNode> objects, IncludeObject include) {
        if (!definition.custom()) {
            return builtIn.table(definition, objects, include);
        }
        List<PrinterColumn> declared = columns.apply(definition);
        List<Column> described = new ArrayList<>(List.of(nameColumn.get()));
        List<JsonPath> paths = new ArrayList<>();
        for (PrinterColumn column : declared) {
            try {
                paths.add(JsonPath.parse(column.path()));
            } catch (JsonPathException e) {
                // Definitions may have malformed paths. Upstream shows the columns before the
                // first.
                break;
            }
            described.add(
                    new Column(
                            column.name(),
                            column.type(),
                            column.format(),
                            column.description(),
                            column.priority()));
        }
        ObjectNode list = NODES.objectNode();
        list.putArray("items").addAll(objects);
        Tables.Form form =
                new Tables.Form(
                        "v1",
                        io.jarnetes.apiserver.server.printers.IncludeObject.valueOf(include.name()),
                        true);
        return Tables.table(described, object -> cells(object, declared, paths), list, form);
    }

    @Override
    public @Nullable Rows rows(ResourceDefinition definition) {
        return definition.custom() ? null : builtIn.rows(definition);
    }

    private ArrayNode cells(ObjectNode object, List<PrinterColumn> columns, List<JsonPath> paths) {
        ArrayNode cells = NODES.arrayNode();
        cells.add(object.path("metadata").path("name").asString(""));
        for (int i = 0; i < paths.size(); i++) {
            try {
                List<JsonNode> found = paths.get(i).find(object);
                cells.add(
                        found.isEmpty()
                                ? NODES.nullNode()
                                : cell(columns.get(i).type(), found.getFirst()));
            } catch (JsonPathException e) {
                cells.addNull();
            }
        }
        return cells;
    }

    private static String text(JsonNode value) {
        if (value.isContainer()) {
            return new String(GoJson.compact(value), UTF_8);
        }
        return value.isNull() ? "<no value>" : GoText.of(value);
    }

    /** Leaves the cell empty if the value doesn't have the column's type. */
    private JsonNode cell(String type, JsonNode value) {
        return switch (type) {
            case "string" -> NODES.stringNode(text(value));
            case "integer" ->
                    value.isNumber()
                            ? NODES.numberNode(value.numberValue().longValue())
                            : NODES.nullNode();
            case "number" ->
                    value.isNumber()
                            ? NODES.numberNode(value.numberValue().doubleValue())
                            : NODES.nullNode();
            case "boolean" -> value.isBoolean() ? value : NODES.nullNode();
            case "date" -> value.isString() ? age(value.stringValue()) : NODES.nullNode();
            default -> NODES.nullNode();
        };
    }

    private JsonNode age(String time) {
        try {
            boolean unset = List.of("", "null", "0001-01-01T00:00:00Z").contains(time);
            return NODES.stringNode(
                    HumanDuration.since(
                            unset ? "" : GoTime.seconds(GoTime.parse(time)), clock.instant()));
        } catch (DecodeException e) {
            return NODES.stringNode("<invalid>");
        }
    }
}
