package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.tree.Semantic;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Checks the schemas of a definition.
 *
 * @param stored the schemas of the stored definition. They aren't checked again, and a changed
 *     schema may keep their faults: a server with fewer rules may have accepted them.
 */
record SchemaRules(List<JsonNode> stored, SchemaCheck defaults, FieldErrors errors) {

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
    void check(JsonNode schema, String at, boolean status) {
        if (status) {
            besideStatus(schema, at);
        }
        if (Keywords.has(schema, "nullable")) {
            errors.forbidden(at + ".nullable", "nullable cannot be true at the root");
        }
        if (stored.stream().anyMatch(old -> Semantic.equal(SCHEMA_TYPE, schema, old))) {
            return;
        }
        SchemaKeywords keywords = new SchemaKeywords(schema, at);
        List<FieldError> found = new ArrayList<>();
        for (SchemaCheck step : List.of(SchemaStructure::check, defaults)) {
            if (keywords.readable() && found.isEmpty()) {
                found.addAll(onlyNew(run(step, schema, at), old -> run(step, old, at)));
            }
        }
        found.addAll(onlyNew(keywords.errors(), old -> new SchemaKeywords(old, at).errors()));
        found.forEach(errors::add);
        if (found.isEmpty()) {
            SchemaExpressions.check(schema, at, errors);
        }
    }

    private static List<FieldError> run(SchemaCheck check, JsonNode schema, String at) {
        FieldErrors found = new FieldErrors();
        check.check(schema, at, found);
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

    private void besideStatus(JsonNode schema, String at) {
        String when = " at the root of the schema if the status subresource is enabled";
        String type = Trees.text(schema, "type");
        List<String> allowed = List.of(BESIDE_STATUS.split(" "));
        if (!type.isEmpty() && !type.equals("object")) {
            errors.invalid(at + ".type", type, "only \"object\" is allowed as the type" + when);
        } else if (schema.propertyNames().stream()
                .anyMatch(name ->
                        (Keywords.has(schema, name) || schema.get(name).isContainer())
                                && !allowed.contains(InternalVersions.goName(name)))) {
            errors.invalid(
                    at,
                    InternalVersions.schema(schema),
                    "only [" + BESIDE_STATUS + "] fields are allowed" + when);
        }
    }
}
