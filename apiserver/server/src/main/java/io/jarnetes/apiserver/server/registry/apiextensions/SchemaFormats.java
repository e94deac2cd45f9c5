package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.formats.StringFormats;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** Which values of {@code format} have an effect. Others are accepted with a warning. */
public final class SchemaFormats {

    private SchemaFormats() {}

    /** The format of a schema; empty if it has none, or one that its type doesn't know. */
    public static String effective(JsonNode schema) {
        String format = Trees.text(schema, "format");
        boolean known =
                switch (Trees.text(schema, "type")) {
                    case "", "string" -> StringFormats.isKnown(format);
                    case "integer" -> format.equals("int32") || format.equals("int64");
                    case "number" -> format.equals("float") || format.equals("double");
                    default -> false;
                };
        return known ? format : "";
    }
}
