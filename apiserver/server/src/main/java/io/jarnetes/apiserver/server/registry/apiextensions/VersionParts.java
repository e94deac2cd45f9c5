package io.jarnetes.apiserver.server.registry.apiextensions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the parts of a definition's versions. Upstream's errors name a part that all versions
 * share only once, directly below {@code spec}.
 */
final class VersionParts {

    private static final List<String> COLUMN_TYPES =
            List.of("boolean", "date", "integer", "number", "string");
    private static final List<String> COLUMN_FORMATS =
            List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");

    private static final int MAX_SELECTABLE_FIELDS = 8;
    private static final int MAX_WARNING_BYTES = 256;

    private static final String SIMPLE = "must be a simple json path starting with .";
    private static final List<String> SELECTABLE = List.of("string", "boolean", "integer");

    private final Field spec;
    private final SchemaRules schemas;
    private final Set<String> shared = new HashSet<>();

    VersionParts(Field spec, SchemaRules schemas) {
        this.spec = spec;
        this.schemas = schemas;
        JsonNode versions = spec.at("versions").value();
        for (String part :
                List.of("schema", "subresources", "additionalPrinterColumns", "selectableFields")) {
            if (versions.valueStream()
                    .allMatch(each -> each.path(part).equals(versions.path(0).path(part)))) {
                shared.add(part);
            }
        }
    }

    static Field schema(Field version) {
        return version.at("schema").at("openAPIV3Schema");
    }

    /** Checks the parts in which the versions differ. */
    void checkOwn() {
        for (Field version : spec.at("versions").items()) {
            DefinitionNames.label(version.at("name"));
            version.at("deprecationWarning").whenSet(text -> deprecation(text, version));
            Field own = version.holding(copy(version).remove(shared));
            schema(own).whenSet(schema -> schemas.check(schema, hasStatus(version)));
            others(own, "`version.schema.openAPIV3Schema` is not included");
        }
    }

    void checkShared() {
        Field parts = spec.holding(copy(spec.at("versions").item(0)).retain(shared));
        Field schema = schema(parts).called("spec.validation.openAPIV3Schema");
        if (schema.set()) {
            schemas.check(
                    schema, spec.at("versions").items().stream().anyMatch(VersionParts::hasStatus));
        }
        others(parts, "validations.schema is included");
    }

    private static ObjectNode copy(Field version) {
        return version.value() instanceof ObjectNode parts
                ? Trees.object().setAll(parts)
                : Trees.object();
    }

    private static boolean hasStatus(Field version) {
        return version.at("subresources").at("status").set();
    }

    /**
     * @param needsSchema upstream's words for selectable fields without a schema beside them
     */
    private static void others(Field parts, String needsSchema) {
        parts.at("subresources").at("scale").whenSet(VersionParts::scale);
        parts.at("additionalPrinterColumns").items().forEach(VersionParts::column);
        Field fields = parts.at("selectableFields");
        if (schema(parts).set()) {
            selectable(fields, schema(parts).value());
        } else if (!fields.empty()) {
            fields.invalid("", "may only be set when " + needsSchema);
        }
    }

    /** The warning goes into a header of every response. */
    private static void deprecation(Field warning, Field version) {
        if (!version.at("deprecated").flag()) {
            warning.invalid("can only be set for deprecated versions");
            return;
        }
        if (warning.bytes() > MAX_WARNING_BYTES) {
            warning.invalid("must be <= " + MAX_WARNING_BYTES + " characters long");
        } else if (warning.empty()) {
            warning.invalid("must not be an empty string");
        }
        int[] start = warning.text().codePoints().takeWhile(GoQuote::isPrintable).toArray();
        int printable = new String(start, 0, start.length).getBytes(UTF_8).length;
        if (printable < warning.bytes()) {
            warning.invalid(
                    "must only contain printable UTF-8 characters; non-printable character found"
                            + " at index "
                            + printable);
        }
    }

    private static void scale(Field scale) {
        scale.at("specReplicasPath").needed(path -> under(path, ".spec", ".spec."));
        scale.at("statusReplicasPath").needed(path -> under(path, ".status", ".status."));
        scale.at("labelSelectorPath")
                .unlessEmpty(path -> under(path, "either .spec or .status", ".spec.", ".status."));
    }

    /**
     * @param where upstream's words for the prefixes
     */
    private static List<String> under(String path, String where, String... prefixes) {
        if (!path.startsWith(".")) {
            return List.of(SIMPLE);
        }
        return Stream.of(prefixes).anyMatch(path::startsWith)
                ? List.of()
                : List.of("should be a json path under " + where);
    }

    /** Checks selectable fields, which must be single values. */
    private static void selectable(Field fields, JsonNode schema) {
        Set<String> seen = new HashSet<>();
        for (Field field : fields.items()) {
            Field path = field.at("jsonPath");
            FieldPath target = FieldPath.resolve(path.text(), schema, false);
            if (path.empty()) {
                path.required("");
            } else if (!target.error().isEmpty()) {
                path.invalid("is an invalid path: " + target.error());
            } else {
                selectableTarget(path, target.schema());
                path.unique(seen);
            }
        }
        if (seen.size() > MAX_SELECTABLE_FIELDS) {
            fields.tooMany(seen.size(), MAX_SELECTABLE_FIELDS);
        }
    }

    private static void selectableTarget(Field path, JsonNode schema) {
        if ((path.text() + ".").startsWith(".metadata.")) {
            path.invalid("must not point to fields in metadata");
        }
        if (!SELECTABLE.contains(Trees.text(schema, "type"))) {
            path.invalid(
                    "must point to a field of type string, boolean or integer. Enum string"
                            + " fields and strings with formats are allowed.");
        }
    }

    private static void column(Field column) {
        column.at("name").needed();
        Field type = column.at("type");
        String types = "must be one of " + String.join(",", COLUMN_TYPES);
        if (type.empty()) {
            type.required(types);
        } else if (!COLUMN_TYPES.contains(type.text())) {
            type.invalid(types);
        }
        Field format = column.at("format");
        if (!format.empty() && !COLUMN_FORMATS.contains(format.text())) {
            format.invalid("must be one of " + String.join(",", COLUMN_FORMATS));
        }
        column.at("JSONPath")
                .holding(column.at("jsonPath").value())
                .needed(path -> path.startsWith(".") ? List.of() : List.of(SIMPLE));
    }
}
