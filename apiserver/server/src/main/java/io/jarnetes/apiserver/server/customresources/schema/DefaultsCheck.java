package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.server.errors.Aggregate;
import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks whether a schema accepts its own default values: otherwise each object that gets them
 * would be refused.
 */
public final class DefaultsCheck {

    private static final List<String> TYPE_AND_METADATA = List.of("apiVersion", "kind", "metadata");

    private final FieldErrors errors;

    private DefaultsCheck(FieldErrors errors) {
        this.errors = errors;
    }

    /**
     * @param schema of a whole resource, structural and without other errors
     * @param at the path of the schema in its definition
     */
    public static void check(JsonNode schema, String at, FieldErrors errors) {
        DefaultsCheck check = new DefaultsCheck(errors);
        StructuralSchema resource = StructuralSchema.ofResource(schema);
        for (String name : TYPE_AND_METADATA) {
            StructuralSchema field = resource.properties().get(name);
            if (field != null) {
                check.forbid(field, at + ".properties[" + name + "]", name);
            }
        }
        if (errors.isEmpty()) {
            check.visit(resource, at, true, null);
        }
    }

    /** Refuses defaults for top-level fields that the server itself sets. */
    private void forbid(StructuralSchema schema, String at, String top) {
        if (schema.defaultValue() != null) {
            errors.forbidden(at + ".default", "must not be set in top-level " + top);
        }
        schema.properties()
                .forEach((name, field) -> forbid(field, at + ".properties[" + name + "]", top));
    }

    /**
     * Checks a node and those below. Values of a map aren't visited, because they can't have
     * defaults.
     *
     * @param inMetadata puts a value of this node into an object, if the node belongs to that
     *     object's type or metadata; otherwise null
     */
    private void visit(
            StructuralSchema schema,
            String at,
            boolean whole,
            @Nullable Function<JsonNode, ObjectNode> inMetadata) {
        boolean object = whole || schema.embedded();
        Function<JsonNode, ObjectNode> around = object ? null : inMetadata;
        if (schema.defaultValue() != null) {
            value(schema.defaultValue(), schema, at + ".default", around);
        }
        if (schema.items() != null) {
            visit(
                    schema.items(),
                    at + ".items",
                    false,
                    around == null
                            ? null
                            : item -> around.apply(Trees.object().arrayNode().add(item)));
        }
        schema.properties()
                .forEach((name, field) -> {
                    Function<JsonNode, ObjectNode> parent =
                            value -> Trees.object().set(name, value);
                    Function<JsonNode, ObjectNode> below =
                            around == null ? null : parent.andThen(around);
                    boolean own = object && TYPE_AND_METADATA.contains(name);
                    visit(field, at + ".properties[" + name + "]", false, own ? parent : below);
                });
    }

    private void value(
            JsonNode value,
            StructuralSchema schema,
            String at,
            @Nullable Function<JsonNode, ObjectNode> inMetadata) {
        if (inMetadata != null) {
            List<FieldError> invalid = EmbeddedObject.errors(inMetadata.apply(value));
            if (!invalid.isEmpty()) {
                errors.invalid(
                        at, value, "must result in valid metadata: " + Aggregate.text(invalid));
                return;
            }
        } else if (!Pruning.keepsAll(value, schema)) {
            errors.invalid(at, value, "must not have unknown fields");
        }
        FieldErrors found = new FieldErrors();
        SchemaValidation.validate(value, schema, found);
        if (found.isEmpty()) {
            RuleCheck.validate(value, schema, found);
        }
        found.all().forEach(error -> errors.add(below(at, error)));
    }

    private static FieldError below(String at, FieldError error) {
        boolean here = error.field().isEmpty() || error.field().equals(SchemaValidation.NO_FIELD);
        // The error has no field name in front, but upstream still adds where it is.
        String detail =
                error.detail().startsWith(" ") ? " in body" + error.detail() : error.detail();
        return new FieldError(
                error.type(), here ? at : at + "." + error.field(), error.value(), detail);
    }
}
