package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Checks the schemas of a definition.
 *
 * @param stored the schemas of the stored definition. They aren't checked again, and a changed
 *     schema may keep their faults: a server with fewer rules may have accepted them.
 */
record SchemaRules(List<JsonNode> stored, SchemaCheck defaults) {

    private static final String SCHEMA_TYPE =
            "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps";

    /** Go's names of the keywords that the root may have if the status is validated alone. */
    private static final String BESIDE_STATUS =
            "Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum"
                    + " MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf"
                    + " Required Items Properties ExternalDocs Example XPreserveUnknownFields"
                    + " XValidations";

    /**
     * @param status whether a version with this schema has a status subresource
     */
    void check(Field schema, boolean status) {
        if (status) {
            besideStatus(schema);
        }
        if (Keywords.has(schema, "nullable")) {
            schema.at("nullable").forbidden("nullable cannot be true at the root");
        }
        if (stored.stream().anyMatch(old -> Semantic.equal(SCHEMA_TYPE, schema.value(), old))) {
            return;
        }
        SchemaKeywords keywords = new SchemaKeywords(schema);
        List<FieldError> found = new ArrayList<>();
        for (Consumer<Field> step :
                List.<Consumer<Field>>of(SchemaStructure::check, defaults::check)) {
            if (keywords.readable() && found.isEmpty()) {
                found.addAll(
                        onlyNew(errors(schema, step), old -> errors(schema.holding(old), step)));
            }
        }
        found.addAll(
                onlyNew(
                        keywords.errors(),
                        old -> new SchemaKeywords(schema.holding(old)).errors()));
        found.forEach(schema.errors()::add);
        if (found.isEmpty()) {
            SchemaExpressions.check(schema);
        }
    }

    /** The errors that rules find in a field, without reporting them. */
    static List<FieldError> errors(Field field, Consumer<Field> rules) {
        FieldErrors found = new FieldErrors();
        rules.accept(new Field(field.value(), field.path(), found));
        return found.all();
    }

    private List<FieldError> onlyNew(
            List<FieldError> found, Function<JsonNode, List<FieldError>> check) {
        List<FieldError> fresh = found;
        for (int i = 0; i < stored.size() && !fresh.isEmpty(); i++) {
            fresh = FieldErrors.added(fresh, check.apply(stored.get(i)));
        }
        return fresh;
    }

    private static void besideStatus(Field schema) {
        String when = " at the root of the schema if the status subresource is enabled";
        Field type = schema.at("type");
        List<String> allowed = List.of(BESIDE_STATUS.split(" "));
        if (!type.empty() && !type.text().equals("object")) {
            type.invalid("only \"object\" is allowed as the type" + when);
        } else if (schema.value().propertyNames().stream()
                .anyMatch(name ->
                        (Keywords.has(schema, name) || schema.at(name).value().isContainer())
                                && !allowed.contains(InternalVersions.goName(name)))) {
            schema.invalid(
                    InternalVersions.schema(schema.value()),
                    "only [" + BESIDE_STATUS + "] fields are allowed" + when);
        }
    }
}
