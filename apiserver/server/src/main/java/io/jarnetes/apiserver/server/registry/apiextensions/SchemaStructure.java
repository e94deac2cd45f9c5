package io.jarnetes.apiserver.server.registry.apiextensions;

import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.ADDITIONAL;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.EMBEDDED;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.INT_OR_STRING;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.PRESERVES;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.has;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

    private SchemaStructure() {}

    /** Checks the schema of a resource; the errors are sorted, as upstream's. */
    static void check(Field schema) {
        SchemaRules.errors(schema, SchemaStructure::root).stream()
                .sorted(Comparator.comparing(FieldError::toString))
                .forEach(schema.errors()::add);
    }

    private static void root(Field schema) {
        node(schema, ROOT);
        Field type = schema.at("type");
        if (!type.empty() && !type.text().equals("object")) {
            type.invalid("must be object " + ROOT);
        }
        schema.at(ADDITIONAL).forbiddenIfSet("must not be used " + ROOT);
        Field metadata = schema.at("properties").key("metadata");
        if (!Keywords.hasOnly(metadata, "type", "properties", "default")
                || !Set.of("name", "generateName")
                        .containsAll(metadata.at("properties").value().propertyNames())) {
            metadata.forbidden(
                    "must not specify anything other than name and generateName, but metadata"
                            + " is implicitly specified");
        }
        // Upstream asks this only of the root's conditions, and published definitions rely on that.
        Keywords.conditions(schema).values().forEach(each -> declared(each, schema));
    }

    /**
     * @param where the node's role, in the words of the error for a missing type
     */
    private static void node(Field schema, String where) {
        if (has(schema, EMBEDDED)) {
            embedded(schema);
        } else if (!has(schema, "type") && !has(schema, INT_OR_STRING) && !has(schema, PRESERVES)) {
            schema.at("type").required("must not be empty " + where);
        }
        if (schema.at("type").text().equals("array") && !schema.at("items").value().isObject()) {
            schema.at("items").required("must be specified");
        }
        for (String keyword : List.of(PRESERVES, EMBEDDED)) {
            if (has(schema, INT_OR_STRING) && has(schema, keyword)) {
                schema.at(keyword).invalid(true, "must be false if " + INT_OR_STRING + " is true");
            }
        }
        if (where.equals(ROOT) || has(schema, EMBEDDED)) {
            typeAndMetadata(schema.at("properties"));
        }
        conditions(schema, true, true);
        for (Map.Entry<String, Field> each : Keywords.parts(schema).entrySet()) {
            String role = each.getKey().equals("items") ? "array items" : "object fields";
            node(each.getValue(), "for specified " + role);
        }
    }

    private static void embedded(Field schema) {
        Keywords.require(schema.at("type"), "object", EMBEDDED + " is true");
        schema.at(ADDITIONAL).forbiddenIfSet("must not be used if " + EMBEDDED + " is set");
        if (!has(schema, PRESERVES) && !has(schema, "properties")) {
            schema.at("properties")
                    .required("must not be empty if " + EMBEDDED + " is true without " + PRESERVES);
        }
    }

    private static void typeAndMetadata(Field properties) {
        for (String name : Keywords.TYPE_AND_METADATA) {
            String wanted = name.equals("metadata") ? "object" : "string";
            Field type = properties.key(name).at("type");
            if (properties.value().has(name) && !type.text().equals(wanted)) {
                type.invalidText("must be " + wanted);
            }
        }
    }

    /**
     * @param twoTypes whether {@code anyOf} may say "integer or string" here, as it may in a
     *     declared node and in the first of its {@code allOf}
     */
    private static void conditions(Field schema, boolean declared, boolean twoTypes) {
        schema.at("pattern").unlessEmpty(SchemaStructure::pattern);
        Field anyOf = schema.at("anyOf");
        boolean exempt =
                twoTypes
                        && anyOf.size() == 2
                        && isOnly(anyOf.item(0), "integer")
                        && isOnly(anyOf.item(1), "string");
        Keywords.conditions(schema)
                .forEach((step, condition) -> {
                    if (!exempt || !step.startsWith("anyOf")) {
                        condition(condition, declared && step.equals("allOf[0]"));
                    }
                });
    }

    private static boolean isOnly(Field schema, String type) {
        return schema.at("type").text().equals(type) && Keywords.hasOnly(schema, "type");
    }

    private static List<String> pattern(String pattern) {
        try {
            GoRegexp.compile(pattern);
            return List.of();
        } catch (RegexpException e) {
            return List.of("must be a valid regular expression, but isn't: " + e.getMessage());
        }
    }

    private static void condition(Field condition, boolean twoTypes) {
        boolean closed = condition.at(ADDITIONAL).turnedOff();
        ONLY_OUTSIDE.forEach((instead, keywords) -> {
            for (String keyword : keywords) {
                if (has(condition, keyword) && !(closed && keyword.equals(ADDITIONAL))) {
                    condition.at(keyword).forbidden("must be " + instead + " to be structural");
                }
            }
        });
        Field metadata = condition.at("properties").key("metadata");
        metadata.forbiddenIfSet("must not be specified in a nested context");
        conditions(condition, false, twoTypes);
        restricted(condition).values().forEach(part -> condition(part, false));
    }

    /** The parts of a value that a condition may speak of. */
    private static Map<String, Field> restricted(Field condition) {
        Map<String, Field> parts = Keywords.parts(condition);
        parts.remove(ADDITIONAL);
        return parts;
    }

    /** Checks that everything which a condition names is declared outside of it. */
    private static void declared(Field condition, Field outside) {
        Keywords.conditions(condition).values().forEach(each -> declared(each, outside));
        Map<String, Field> parts = Keywords.parts(outside);
        for (Map.Entry<String, Field> each : restricted(condition).entrySet()) {
            Field part = parts.get(each.getKey());
            if (part == null) {
                outside.at(each.getKey())
                        .required("because it is defined in " + each.getValue().path());
            } else {
                declared(each.getValue(), part);
            }
        }
    }
}
