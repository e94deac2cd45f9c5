package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.formats.StringFormats;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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

    /** One warning for each format without effect that the old definition didn't have. */
    public static List<String> warnings(ObjectNode definition, @Nullable ObjectNode old) {
        Set<String> formats = unknown(definition);
        if (old != null && !formats.isEmpty()) {
            formats.removeAll(unknown(old));
        }
        return formats.stream().map(format -> "unrecognized format " + GoQuote.of(format)).toList();
    }

    private static Set<String> unknown(ObjectNode definition) {
        Set<String> formats = new LinkedHashSet<>();
        Field spec = Field.of(definition, new FieldErrors()).at("spec");
        for (Field version : spec.at("versions").items()) {
            Keywords.walk(
                    VersionParts.schema(version),
                    schema -> {
                        if (Keywords.has(schema, "format") && effective(schema.value()).isEmpty()) {
                            formats.add(schema.at("format").text());
                        }
                    });
        }
        return formats;
    }
}
