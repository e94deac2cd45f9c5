package io.jarnetes.apiserver.server.registry.apiextensions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

    private final JsonNode versions;
    private final SchemaRules schemas;
    private final FieldErrors errors;
    private final Set<String> shared = new HashSet<>();

    VersionParts(JsonNode versions, SchemaRules schemas, FieldErrors errors) {
        this.versions = versions;
        this.schemas = schemas;
        this.errors = errors;
        for (String part :
                List.of("schema", "subresources", "additionalPrinterColumns", "selectableFields")) {
            if (versions.valueStream()
                    .allMatch(each -> each.path(part).equals(versions.path(0).path(part)))) {
                shared.add(part);
            }
        }
    }

    static JsonNode schema(JsonNode version) {
        return version.path("schema").path("openAPIV3Schema");
    }

    /** Checks the parts in which the versions differ. */
    void checkOwn() {
        for (int i = 0; i < versions.size(); i++) {
            String at = "spec.versions[" + i + "]";
            JsonNode version = versions.path(i);
            DefinitionNames.label(Trees.text(version, "name"), at + ".name", errors);
            deprecation(version, at + ".deprecationWarning");
            ObjectNode own = copy(version).remove(shared);
            if (schema(own).isObject()) {
                schemas.check(schema(own), at + ".schema.openAPIV3Schema", hasStatus(version));
            }
            others(own, at, "`version.schema.openAPIV3Schema` is not included");
        }
    }

    void checkShared() {
        ObjectNode parts = copy(versions.path(0)).retain(shared);
        if (schema(parts).isObject()) {
            schemas.check(
                    schema(parts),
                    "spec.validation.openAPIV3Schema",
                    versions.valueStream().anyMatch(VersionParts::hasStatus));
        }
        others(parts, "spec", "validations.schema is included");
    }

    private static ObjectNode copy(JsonNode version) {
        return version instanceof ObjectNode parts ? Trees.object().setAll(parts) : Trees.object();
    }

    private static boolean hasStatus(JsonNode version) {
        return version.path("subresources").has("status");
    }

    /**
     * @param needsSchema upstream's words for selectable fields without a schema beside them
     */
    private void others(JsonNode parts, String at, String needsSchema) {
        JsonNode scale = parts.path("subresources").path("scale");
        if (scale.isObject()) {
            scale(scale, at + ".subresources.scale.");
        }
        int index = 0;
        for (JsonNode column : parts.path("additionalPrinterColumns")) {
            column(column, at + ".additionalPrinterColumns[" + index++ + "].");
        }
        if (schema(parts).isObject()) {
            selectable(parts, at + ".selectableFields");
        } else if (!parts.path("selectableFields").isEmpty()) {
            errors.invalid(at + ".selectableFields", "", "may only be set when " + needsSchema);
        }
    }

    /** The warning goes into a header of every response. */
    private void deprecation(JsonNode version, String at) {
        if (!version.hasNonNull("deprecationWarning")) {
            return;
        }
        String text = Trees.text(version, "deprecationWarning");
        if (!Trees.flag(version, "deprecated")) {
            errors.invalid(at, text, "can only be set for deprecated versions");
            return;
        }
        int bytes = text.getBytes(UTF_8).length;
        if (bytes > MAX_WARNING_BYTES) {
            errors.invalid(at, text, "must be <= " + MAX_WARNING_BYTES + " characters long");
        } else if (bytes == 0) {
            errors.invalid(at, text, "must not be an empty string");
        }
        int[] start = text.codePoints().takeWhile(GoQuote::isPrintable).toArray();
        int printable = new String(start, 0, start.length).getBytes(UTF_8).length;
        if (printable < bytes) {
            errors.invalid(
                    at,
                    text,
                    "must only contain printable UTF-8 characters; non-printable character found"
                            + " at index "
                            + printable);
        }
    }

    private void scale(JsonNode scale, String at) {
        for (String name : List.of("specReplicasPath", "statusReplicasPath")) {
            String place = name.startsWith("spec") ? ".spec" : ".status";
            String path = Trees.text(scale, name);
            if (path.isEmpty()) {
                errors.required(at + name, "");
            } else if (simple(path, at + name) && !path.startsWith(place + ".")) {
                errors.invalid(at + name, path, "should be a json path under " + place);
            }
        }
        String selector = Trees.text(scale, "labelSelectorPath");
        if (!selector.isEmpty()
                && simple(selector, at + "labelSelectorPath")
                && !selector.startsWith(".spec.")
                && !selector.startsWith(".status.")) {
            errors.invalid(
                    at + "labelSelectorPath",
                    selector,
                    "should be a json path under either .spec or .status");
        }
    }

    private boolean simple(String path, String at) {
        boolean simple = path.startsWith(".");
        if (!simple) {
            errors.invalid(at, path, SIMPLE);
        }
        return simple;
    }

    /** Checks selectable fields, which must be single values. */
    private void selectable(JsonNode version, String at) {
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (JsonNode field : version.path("selectableFields")) {
            String path = Trees.text(field, "jsonPath");
            String place = at + "[" + index++ + "].jsonPath";
            FieldPath target = FieldPath.resolve(path, schema(version), false);
            if (path.isEmpty()) {
                errors.required(place, "");
            } else if (!target.error().isEmpty()) {
                errors.invalid(place, path, "is an invalid path: " + target.error());
            } else {
                selectableTarget(path, target.schema(), place);
                if (!seen.add(path)) {
                    errors.duplicate(place, path);
                }
            }
        }
        if (seen.size() > MAX_SELECTABLE_FIELDS) {
            errors.add(FieldError.tooMany(at, seen.size(), MAX_SELECTABLE_FIELDS));
        }
    }

    private void selectableTarget(String path, JsonNode schema, String at) {
        if ((path + ".").startsWith(".metadata.")) {
            errors.invalid(at, path, "must not point to fields in metadata");
        }
        if (!SELECTABLE.contains(Trees.text(schema, "type"))) {
            errors.invalid(
                    at,
                    path,
                    "must point to a field of type string, boolean or integer. Enum string"
                            + " fields and strings with formats are allowed.");
        }
    }

    private void column(JsonNode column, String at) {
        if (Trees.text(column, "name").isEmpty()) {
            errors.required(at + "name", "");
        }
        String type = Trees.text(column, "type");
        String types = "must be one of " + String.join(",", COLUMN_TYPES);
        if (type.isEmpty()) {
            errors.required(at + "type", types);
        } else if (!COLUMN_TYPES.contains(type)) {
            errors.invalid(at + "type", type, types);
        }
        String format = Trees.text(column, "format");
        if (!format.isEmpty() && !COLUMN_FORMATS.contains(format)) {
            errors.invalid(
                    at + "format", format, "must be one of " + String.join(",", COLUMN_FORMATS));
        }
        String path = Trees.text(column, "jsonPath");
        if (path.isEmpty()) {
            errors.required(at + "JSONPath", "");
        } else if (!path.startsWith(".")) {
            errors.invalid(at + "JSONPath", path, SIMPLE);
        }
    }
}
