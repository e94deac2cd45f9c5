package io.jarnetes.apiserver.server.printers;

import io.jarnetes.apiserver.schema.Schema;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes meta.k8s.io Tables from objects and lists. */
public final class Tables {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Schema schema;
    private volatile @Nullable Map<String, List<Column>> columns;
    private final Map<String, Consumer<Row>> printers = new HashMap<>();

    /**
     * The requested form of a Table.
     *
     * @param version of meta.k8s.io, {@code v1} or {@code v1beta1}
     * @param include what the rows contain of their objects
     * @param headers whether the columns are described; a watch describes them only in its first
     *     event
     */
    public record Form(String version, IncludeObject include, boolean headers) {}

    @Inject
    public Tables(Schema schema) {
        this.schema = schema;
        printers.put("CustomResourceDefinition", DefinitionPrinter::print);
        WorkloadPrinters.addTo(printers);
        NetworkPrinters.addTo(printers);
        CorePrinters.addTo(printers);
        StoragePrinters.addTo(printers);
        PolicyPrinters.addTo(printers);
    }

    /**
     * The Table of one object, or of the items of a list (an object with {@code items}).
     *
     * @param kind of the object or the items, such as {@code Pod}; kinds without columns of their
     *     own get Name and Created At
     * @param now the time up to which ages are counted
     */
    public ObjectNode table(String kind, ObjectNode objectOrList, Form form, Instant now) {
        List<Column> described = form.headers() ? columns(kind) : List.of();
        ObjectNode table = head(objectOrList, described, form);
        ArrayNode rows = table.putArray("rows");
        if (objectOrList.get("items") instanceof ArrayNode items) {
            for (JsonNode item : ordered(kind, items)) {
                rows.add(row(kind, (ObjectNode) item, form, now));
            }

        } else {
            rows.add(row(kind, objectOrList, form, now));
        }
        return table;
    }

    /**
     * The Table of a list with columns that the caller describes.
     *
     * @param cells of one object, one for each column
     */
    public static ObjectNode table(
            List<Column> columns,
            Function<ObjectNode, ArrayNode> cells,
            ObjectNode list,
            Form form) {
        ObjectNode table = head(list, columns, form);
        ArrayNode rows = table.putArray("rows");
        for (JsonNode item : list.path("items")) {
            ObjectNode object = (ObjectNode) item;
            rows.add(row(cells.apply(object), NODES.arrayNode(), object, form));
        }
        return table;
    }

    /** Adds what only the Table of a list shows, and not that of one object or of an event. */
    public static void finishList(String kind, List<ObjectNode> items, ObjectNode table) {
        if (kind.equals("StorageClass")) {
            StoragePrinters.markDefault(items, table.path("rows"));
        }
    }

    /** Only FlowSchemas are shown in an order of their own: by precedence, then name. */
    private static Iterable<JsonNode> ordered(String kind, ArrayNode items) {
        if (!kind.equals("FlowSchema")) {
            return items;
        }
        return items.valueStream()
                .sorted(
                        Comparator.comparingLong(
                                        (JsonNode n) -> n.at("/spec/matchingPrecedence").asLong(0))
                                .thenComparing(n -> n.at("/metadata/name").asString("")))
                .toList();
    }

    /** The columns of a kind. */
    public List<Column> columns(String kind) {
        Map<String, List<Column>> all = columns;
        if (all == null) {
            // Read only when needed: the descriptions of the columns are large, and many servers
            // never make a table.
            all = Columns.read(schema);
            columns = all;
        }
        List<Column> own = all.get(kind);
        return own == null ? all.getOrDefault("", List.of()) : own;
    }

    private static ObjectNode head(ObjectNode of, List<Column> columns, Form form) {
        ObjectNode table =
                NODES.objectNode()
                        .put("kind", "Table")
                        .put("apiVersion", "meta.k8s.io/" + form.version());
        ObjectNode metadata = table.putObject("metadata");
        for (String field : List.of("resourceVersion", "continue", "remainingItemCount")) {
            JsonNode value = of.path("metadata").get(field);
            if (value != null) {
                metadata.set(field, value);
            }
        }
        if (!form.headers()) {
            table.putNull("columnDefinitions");
            return table;
        }
        ArrayNode definitions = table.putArray("columnDefinitions");
        for (Column column : columns) {
            definitions
                    .addObject()
                    .put("name", column.name())
                    .put("type", column.type())
                    .put("format", column.format())
                    .put("description", column.description())
                    .put("priority", column.priority());
        }
        return table;
    }

    /** An object's row in a form that can be cached; the object itself isn't part of it. */
    public RowText rowText(String kind, ObjectNode object) {
        Row row = print(kind, new Row(object, null));
        return RowText.of(row(row.cells(), row.conditions()), row.times());
    }

    /** Whether a row, or its place in a list, depends on the other items. */
    public static boolean needsWholeList(String kind) {
        return kind.equals("FlowSchema") || kind.equals("StorageClass");
    }

    private Row print(String kind, Row row) {
        Consumer<Row> printer = printers.get(kind);
        if (printer == null) {
            return row.name().text(row.str("/metadata/creationTimestamp"));
        }
        printer.accept(row);
        return row;
    }

    private ObjectNode row(String kind, ObjectNode object, Form form, Instant now) {
        Row row = print(kind, new Row(object, now));
        return row(row.cells(), row.conditions(), object, form);
    }

    private static ObjectNode row(ArrayNode cells, ArrayNode conditions) {
        ObjectNode made = NODES.objectNode();
        made.set("cells", cells);
        if (!conditions.isEmpty()) {
            made.set("conditions", conditions);
        }
        return made;
    }

    private static ObjectNode row(
            ArrayNode cells, ArrayNode conditions, ObjectNode object, Form form) {
        ObjectNode made = row(cells, conditions);
        switch (form.include()) {
            case NONE -> made.putNull("object");
            case METADATA -> made.set("object", PartialMetadata.of(object, form.version()));
            case OBJECT -> made.set("object", object);
        }
        return made;
    }
}
