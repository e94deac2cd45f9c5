package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.printers.RowText;
import io.jarnetes.apiserver.server.printers.Tables;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes Tables with {@code printers}. */
public final class PrinterTables implements TablePrinter {

    private final Tables tables;
    private final InstantSource clock;

    public PrinterTables(Tables tables, InstantSource clock) {
        this.tables = tables;
        this.clock = clock;
    }

    @Override
    public ObjectNode table(
            ResourceDefinition definition, List<ObjectNode> objects, IncludeObject include) {
        ObjectNode list = JsonNodeFactory.instance.objectNode();
        ArrayNode items = list.putArray("items");
        objects.forEach(items::add);
        var what =
                switch (include) {
                    case NONE -> io.jarnetes.apiserver.server.printers.IncludeObject.NONE;
                    case METADATA -> io.jarnetes.apiserver.server.printers.IncludeObject.METADATA;
                    case OBJECT -> io.jarnetes.apiserver.server.printers.IncludeObject.OBJECT;
                };
        Tables.Form form = new Tables.Form("v1", what, true);
        return tables.table(definition.kind(), list, form, clock.instant());
    }

    @Override
    public void finishList(
            ResourceDefinition definition, List<ObjectNode> objects, ObjectNode table) {
        Tables.finishList(definition.kind(), objects, table);
    }

    @Override
    public @Nullable Rows rows(ResourceDefinition definition) {
        String kind = definition.kind();
        if (Tables.needsWholeList(kind)) {
            return null;
        }
        return new Rows() {
            @Override
            public RowText print(ObjectNode object) {
                return tables.rowText(kind, object);
            }

            @Override
            public Instant now() {
                return clock.instant();
            }
        };
    }
}
