package io.jarnetes.apiserver.server.registry.apiextensions;

import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.ADDITIONAL;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.EMBEDDED;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.INT_OR_STRING;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.PRESERVES;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.has;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.regexp.GoRegexp;
import io.jarnetes.apiserver.server.regexp.RegexpException;
import io.jarnetes.kubemodel.Trees;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

/**
 * Checks that a schema is structural: every node has a type, and conditions such as {@code anyOf}
 * only restrict what is declared outside of them.
 */
final class SchemaStructure {

    private static final String ROOT = "at the root";

    /** Keywords that conditions may not have, by what they must be instead. */
    private static final Map<String, List<String>> ONLY_OUTSIDE =
            Map.of(
                    "empty",
                            List.of(
                                    "type",
                                    "title",
                                    "description",
                                    Keywords.LIST_KEYS,
                                    Keywords.RULES),
                    "undefined",
                            List.of("default", ADDITIONAL, Keywords.LIST_TYPE, Keywords.MAP_TYPE),
                    "false", List.of("nullable", PRESERVES, EMBEDDED, INT_OR_STRING));

    private final FieldErrors errors = new FieldErrors();

    private SchemaStructure() {}

    /** Checks the schema of a resource; the errors are sorted, as upstream's. */
    static void check(JsonNode schema, String at, FieldErrors errors) {
        SchemaStructure structure = new SchemaStructure();
        structure.root(schema, at);
        structure.errors.all().stream()
                .sorted(Comparator.comparing(FieldError::toString))
                .forEach(errors::add);
    }

    private void root(JsonNode schema, String at) {
        node(schema, at, ROOT);
        String type = Trees.text(schema, "type");
        if (!type.isEmpty() && !type.equals("object")) {
            errors.invalid(at + ".type", type, "must be object " + ROOT);
        }
        if (has(schema, ADDITIONAL)) {
            errors.forbidden(at + "." + ADDITIONAL, "must not be used " + ROOT);
        }
        JsonNode metadata = schema.path("properties").path("metadata");
        if (!Keywords.hasOnly(metadata, "type", "properties", "default")
                || !Set.of("name", "generateName")
                        .containsAll(metadata.path("properties").propertyNames())) {
            errors.forbidden(
                    at + ".properties[metadata]",
                    "must not specify anything other than name and generateName, but metadata"
                            + " is implicitly specified");
        }
        // Upstream asks this only of the root's conditions, and published definitions rely on that.
        Keywords.conditions(schema).forEach((step, each) -> declared(each, at + step, schema, at));
    }

    /**
     * @param where the node's role, in the words of the error for a missing type
     */
    private void node(JsonNode schema, String at, String where) {
        if (has(schema, EMBEDDED)) {
            embedded(schema, at);
        } else if (!has(schema, "type") && !has(schema, INT_OR_STRING) && !has(schema, PRESERVES)) {
            errors.required(at + ".type", "must not be empty " + where);
        }
        if (Trees.text(schema, "type").equals("array") && !schema.path("items").isObject()) {
            errors.required(at + ".items", "must be specified");
        }
        for (String keyword : List.of(PRESERVES, EMBEDDED)) {
            if (has(schema, INT_OR_STRING) && has(schema, keyword)) {
                errors.invalid(
                        at + "." + keyword, true, "must be false if " + INT_OR_STRING + " is true");
            }
        }
        if (where.equals(ROOT) || has(schema, EMBEDDED)) {
            typeAndMetadata(schema.path("properties"), at);
        }
        conditions(schema, at, true, true);
        for (Map.Entry<String, JsonNode> each : Keywords.parts(schema).entrySet()) {
            String role = each.getKey().equals(".items") ? "array items" : "object fields";
            node(each.getValue(), at + each.getKey(), "for specified " + role);
        }
    }

    private void embedded(JsonNode schema, String at) {
        Keywords.require(schema, "type", "object", EMBEDDED + " is true", at, errors);
        if (has(schema, ADDITIONAL)) {
            errors.forbidden(at + "." + ADDITIONAL, "must not be used if " + EMBEDDED + " is set");
        }
        if (!has(schema, PRESERVES) && !has(schema, "properties")) {
            errors.required(
                    at + ".properties",
                    "must not be empty if " + EMBEDDED + " is true without " + PRESERVES);
        }
    }

    private void typeAndMetadata(JsonNode properties, String at) {
        for (String name : Keywords.TYPE_AND_METADATA) {
            String wanted = name.equals("metadata") ? "object" : "string";
            String type = Trees.text(properties, name, "type");
            if (properties.has(name) && !type.equals(wanted)) {
                errors.invalid(at + ".properties[" + name + "].type", type, "must be " + wanted);
            }
        }
    }

    /**
     * @param twoTypes whether {@code anyOf} may say "integer or string" here, as it may in a
     *     declared node and in the first of its {@code allOf}
     */
    private void conditions(JsonNode schema, String at, boolean declared, boolean twoTypes) {
        pattern(Trees.text(schema, "pattern"), at);
        JsonNode anyOf = schema.path("anyOf");
        boolean exempt =
                twoTypes
                        && anyOf.size() == 2
                        && isOnly(anyOf.path(0), "integer")
                        && isOnly(anyOf.path(1), "string");
        Keywords.conditions(schema)
                .forEach((step, condition) -> {
                    if (!exempt || !step.startsWith(".anyOf")) {
                        condition(condition, at + step, declared && step.equals(".allOf[0]"));
                    }
                });
    }

    private static boolean isOnly(JsonNode schema, String type) {
        return Trees.text(schema, "type").equals(type) && Keywords.hasOnly(schema, "type");
    }

    private void pattern(String pattern, String at) {
        if (pattern.isEmpty()) {
            return;
        }
        try {
            GoRegexp.compile(pattern);
        } catch (RegexpException e) {
            errors.invalid(
                    at + ".pattern",
                    pattern,
                    "must be a valid regular expression, but isn't: " + e.getMessage());
        }
    }

    private void condition(JsonNode condition, String at, boolean twoTypes) {
        boolean closed = condition.path(ADDITIONAL).equals(BooleanNode.FALSE);
        ONLY_OUTSIDE.forEach((instead, keywords) -> {
            for (String keyword : keywords) {
                if (has(condition, keyword) && !(closed && keyword.equals(ADDITIONAL))) {
                    errors.forbidden(
                            at + "." + keyword, "must be " + instead + " to be structural");
                }
            }
        });
        if (condition.path("properties").has("metadata")) {
            errors.forbidden(
                    at + ".properties[metadata]", "must not be specified in a nested context");
        }
        conditions(condition, at, false, twoTypes);
        restricted(condition).forEach((step, part) -> condition(part, at + step, false));
    }

    /** The parts of a value that a condition may speak of. */
    private static Map<String, JsonNode> restricted(JsonNode condition) {
        Map<String, JsonNode> parts = Keywords.parts(condition);
        parts.remove("." + ADDITIONAL);
        return parts;
    }

    /** Checks that everything which a condition names is declared outside of it. */
    private void declared(
            JsonNode condition, String at, @Nullable JsonNode outside, String outsideAt) {
        if (outside == null) {
            errors.required(outsideAt, "because it is defined in " + at);
            return;
        }
        Keywords.conditions(condition)
                .forEach((step, each) -> declared(each, at + step, outside, outsideAt));
        Map<String, JsonNode> parts = Keywords.parts(outside);
        restricted(condition)
                .forEach((step, part) ->
                        declared(part, at + step, parts.get(step), outsideAt + step));
    }
}
