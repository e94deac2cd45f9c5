package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates a value against a schema, in the words of k8s.io/kube-openapi: {@code spec.replicas in
 * body must be of type integer: "string"}.
 */
public final class SchemaValidation {

    /** How upstream prints the path of an error that belongs to no field. */
    static final String NO_FIELD = "<nil>";

    private final List<FieldError> errors = new ArrayList<>();

    private SchemaValidation() {}

    /**
     * Validates an object.
     *
     * @param old the object before an update, whose unchanged parts may be invalid; null for a new
     *     object
     */
    public static void validate(
            ObjectNode object,
            @Nullable ObjectNode old,
            StructuralSchema schema,
            FieldErrors errors) {
        SchemaValidation validation = new SchemaValidation();
        validation.place(new Correlation(object, old, null), schema, "");
        validation.errors.forEach(errors::add);
    }

    /** Validates a single value, such as a default. */
    public static void validate(JsonNode value, StructuralSchema schema, FieldErrors errors) {
        check(value, schema, "").forEach(errors::add);
    }

    private static List<FieldError> check(JsonNode value, StructuralSchema schema, String path) {
        SchemaValidation validation = new SchemaValidation();
        validation.place(new Correlation(value, null, null), schema, path);
        return validation.errors;
    }

    private void place(Correlation place, StructuralSchema schema, String path) {
        int before = errors.size();
        value(place, schema, path);
        if (errors.size() > before && place.old() != null && place.unchanged()) {
            errors.subList(before, errors.size()).clear();
        }
    }

    private void value(Correlation place, StructuralSchema schema, String path) {
        JsonNode value = place.value();
        if (!type(value, schema, path)) {
            enumeration(value, schema.rules(), path);
            return;
        }
        if (value.isNull()) {
            return;
        }
        alternatives(value, schema, path);
        ValueRules rules = schema.rules();
        if (value.isString()) {
            text(value.stringValue(), rules, path);
        } else if (value.isNumber()) {
            new NumberRules(rules).check(value, path, errors);
        } else if (value instanceof ArrayNode list) {
            list(place, list, schema, path);
        }
        enumeration(value, rules, path);
        if (value instanceof ObjectNode object) {
            object(place, object, schema, path);
        }
    }

    private void enumeration(JsonNode value, ValueRules rules, String path) {
        if (!rules.enumeration().isEmpty() && !rules.enumeration().contains(value)) {
            List<String> allowed =
                    rules.enumeration().stream()
                            .map(each -> each.isString() ? each.stringValue() : each.toString())
                            .toList();
            errors.add(FieldError.notSupported(path, value, allowed));
        }
    }

    private boolean type(JsonNode value, StructuralSchema schema, String path) {
        String wanted = schema.intOrString() ? "integer,string" : schema.type();
        if (wanted.isEmpty() || value.isNull() && schema.nullable()) {
            return true;
        }
        String found = typeOf(value);
        boolean fits =
                List.of(wanted.split(",")).contains(found)
                        || found.equals("integer") && wanted.equals("number");
        if (!fits) {
            errors.add(
                    new FieldError(
                            FieldError.Type.TYPE_INVALID,
                            path.isEmpty() ? NO_FIELD : path,
                            '"' + found + '"',
                            in(path) + " must be of type " + wanted + ": \"" + found + '"'));
        }
        return fits;
    }

    private static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "string";
            case BOOLEAN -> "boolean";
            case NUMBER ->
                    value.isIntegralNumber()
                                    || value.decimalValue().stripTrailingZeros().scale() <= 0
                            ? "integer"
                            : "number";
            case ARRAY -> "array";
            case NULL, MISSING -> "null";
            default -> "object";
        };
    }

    private void text(String text, ValueRules rules, String path) {
        long length = text.codePointCount(0, text.length());
        if (rules.maxLength() != null && length > rules.maxLength()) {
            errors.add(FieldError.tooLong(path, Math.toIntExact(rules.maxLength())));
        } else if (rules.minLength() != null && length < rules.minLength()) {
            invalid(path, text, "should be at least " + rules.minLength() + " chars long");
        } else if (rules.pattern() != null && !rules.pattern().matcher(text).find()) {
            invalid(path, text, "should match '" + rules.pattern() + "'");
        }
        if (!Formats.holds(rules.format(), text)) {
            errors.add(
                    new FieldError(
                            FieldError.Type.TYPE_INVALID,
                            path,
                            FieldError.invalid(path, text, "").value(),
                            in(path)
                                    + " must be of type "
                                    + rules.format()
                                    + ": "
                                    + FieldError.invalid(path, text, "").value()));
        }
    }

    private void list(Correlation place, ArrayNode list, StructuralSchema schema, String path) {
        StructuralSchema items = schema.items();
        if (items != null) {
            int index = 0;
            for (Correlation item : place.items(schema)) {
                place(item, items, path + "[" + index++ + "]");
            }
        }
        ValueRules rules = schema.rules();
        if (rules.minItems() != null && list.size() < rules.minItems()) {
            invalid(path, list.size(), "should have at least " + rules.minItems() + " items");
        }
        if (rules.maxItems() != null && list.size() > rules.maxItems()) {
            errors.add(FieldError.tooMany(path, list.size(), Math.toIntExact(rules.maxItems())));
        }
        if (rules.uniqueItems() && list.valueStream().distinct().count() < list.size()) {
            invalid(path, "", "shouldn't contain duplicates");
        }
    }

    private void object(
            Correlation place, ObjectNode object, StructuralSchema schema, String path) {
        ValueRules rules = schema.rules();
        if (rules.minProperties() != null && object.size() < rules.minProperties()) {
            invalid(
                    path,
                    object.size(),
                    "should have at least " + rules.minProperties() + " properties");
        }
        if (rules.maxProperties() != null && object.size() > rules.maxProperties()) {
            errors.add(
                    FieldError.tooMany(
                            path, object.size(), Math.toIntExact(rules.maxProperties())));
        }
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            StructuralSchema field = schema.field(each.getKey());
            boolean ownMetadata = path.isEmpty() && each.getKey().equals("metadata");
            if (field != null && !ownMetadata) {
                place(
                        place.field(each.getKey(), each.getValue()),
                        field,
                        child(path, each.getKey()));
            }
        }
        Set<String> required = new LinkedHashSet<>(rules.required());
        if (schema.embedded()) {
            required.addAll(List.of("apiVersion", "kind"));
            for (FieldError each : EmbeddedObject.errors(object)) {
                String at = child(path, each.field());
                errors.add(new FieldError(each.type(), at, each.value(), each.detail()));
            }
        }
        for (String name : required) {
            if (!object.has(name)) {
                errors.add(FieldError.required(child(path, name), ""));
            }
        }
    }

    /** {@code allOf}, {@code anyOf}, {@code oneOf} and {@code not}. */
    private void alternatives(JsonNode value, StructuralSchema schema, String path) {
        ValueRules rules = schema.rules();
        if (!rules.anyOf().isEmpty()) {
            List<List<FieldError>> outcomes = outcomes(rules.anyOf(), value, path);
            if (outcomes.stream().noneMatch(List::isEmpty)) {
                composite(path, "must validate at least one schema (anyOf)");
                errors.addAll(closest(outcomes));
            }
        }
        if (!rules.oneOf().isEmpty()) {
            List<List<FieldError>> outcomes = outcomes(rules.oneOf(), value, path);
            long valid = outcomes.stream().filter(List::isEmpty).count();
            if (valid != 1) {
                composite(
                        path,
                        "must validate one and only one schema (oneOf). Found "
                                + (valid == 0 ? "none valid" : valid + " valid alternatives"));
                errors.addAll(valid == 0 ? closest(outcomes) : List.of());
            }
        }
        if (!rules.allOf().isEmpty()) {
            List<List<FieldError>> outcomes = outcomes(rules.allOf(), value, path);
            outcomes.forEach(errors::addAll);
            long valid = outcomes.stream().filter(List::isEmpty).count();
            if (valid < outcomes.size()) {
                composite(
                        path,
                        "must validate all the schemas (allOf)"
                                + (valid == 0 ? ". None validated" : ""));
            }
        }
        StructuralSchema not = rules.not();
        if (not != null && check(value, not, path).isEmpty()) {
            composite(path, "must not validate the schema (not)");
        }
    }

    private static List<List<FieldError>> outcomes(
            List<StructuralSchema> schemas, JsonNode value, String path) {
        return schemas.stream().map(schema -> check(value, schema, path)).toList();
    }

    /**
     * The errors that explain most: of several alternatives that all fail, those of the one with
     * the fewest.
     */
    private static List<FieldError> closest(List<List<FieldError>> outcomes) {
        return outcomes.stream().min(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private void composite(String path, String message) {
        errors.add(FieldError.invalid(NO_FIELD, "", '"' + path + "\" " + message));
    }

    private void invalid(String path, @Nullable Object value, String message) {
        errors.add(FieldError.invalid(path, value, in(path) + " " + message));
    }

    static String in(String path) {
        return path.isEmpty() ? "" : path + " in body";
    }

    private static String child(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
