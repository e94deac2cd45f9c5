package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Warnings about the parts of a CRD's schemas that are accepted, but don't work. */
final class SchemaWarnings {

    private SchemaWarnings() {}

    /** Only those that the old definition didn't have. */
    static List<String> of(ObjectNode definition, @Nullable ObjectNode old) {
        Set<String> warnings = all(definition);
        if (old != null && !warnings.isEmpty()) {
            warnings.removeAll(all(old));
        }
        return List.copyOf(warnings);
    }

    private static Set<String> all(ObjectNode definition) {
        Set<String> warnings = new LinkedHashSet<>();
        Set<String> sets = new TreeSet<>();
        Field spec = Field.of(definition, new FieldErrors()).at("spec");
        for (Field version : spec.at("versions").items()) {
            Keywords.walk(
                    VersionParts.schema(version),
                    schema -> {
                        if (Keywords.has(schema, "format")
                                && SchemaFormats.effective(schema.value()).isEmpty()) {
                            warnings.add(
                                    "unrecognized format "
                                            + GoQuote.of(schema.at("format").text()));
                        }
                        String items = Trees.text(schema.value(), "items", "type");
                        if (schema.at("x-kubernetes-list-type").text().equals("set")
                                && (items.equals("object") || items.equals("array"))) {
                            sets.add(
                                    "x-kubernetes-list-type: set for items of type \"%s\" is not supported by server-side apply or CEL validation rules"
                                            .formatted(items));
                        }
                    });
        }
        warnings.addAll(sets);
        return warnings;
    }
}
