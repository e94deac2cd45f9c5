package io.jarnetes.apiserver.server.registry.apiextensions;

import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.LIST_KEYS;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.LIST_TYPE;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.MAP_TYPE;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Checks that the items of a list of type set or map can be told apart. */
record ListKeywords(JsonNode schema, String at, FieldErrors errors) {

    private static final List<String> TYPES = List.of("atomic", "set", "map");
    private static final String IS_MAP = LIST_TYPE + " is map";

    void check() {
        String type = Trees.text(schema, LIST_TYPE);
        JsonNode items = schema.path("items");
        if (Keywords.has(schema, LIST_TYPE)) {
            Keywords.require(schema, "type", "array", LIST_TYPE + " is specified", at, errors);
            if (!TYPES.contains(type)) {
                errors.notSupported(at + "." + LIST_TYPE, type, TYPES);
            }
        }
        if (type.equals("set") && Trees.text(schema, "type").equals("array")) {
            set(items);
        }
        if (Keywords.has(schema, LIST_KEYS)) {
            Keywords.require(schema, LIST_TYPE, "map", LIST_KEYS + " is non-empty", at, errors);
        }
        if (type.equals("map")) {
            map(items);
            Trees.texts(schema, LIST_KEYS).forEach(key -> alwaysPresent(items, key));
        }
        if ((type.equals("map") || type.equals("set")) && Keywords.has(items, "nullable")) {
            errors.forbidden(
                    at + ".items.nullable", "cannot be nullable when " + LIST_TYPE + " is " + type);
        }
    }

    private void set(JsonNode items) {
        String type = Trees.text(items, "type");
        boolean separable =
                type.equals("object") || (type.equals("array") && Keywords.has(items, LIST_TYPE));
        String keyword = type.equals("array") ? LIST_TYPE : MAP_TYPE;
        if (separable && !Trees.text(items, keyword).equals("atomic")) {
            // Upstream shows the list type in both cases.
            errors.invalid(
                    at + ".items." + keyword,
                    items.get(LIST_TYPE),
                    "must be atomic as item of a list with x-kubernetes-list-type=set");
        }
    }

    private void map(JsonNode items) {
        if (!Keywords.has(schema, LIST_KEYS)) {
            errors.required(at + "." + LIST_KEYS, "must not be empty if " + IS_MAP);
        }
        String type = Trees.text(items, "type");
        if (items.isArray()) {
            errors.invalid(
                    at + ".items",
                    InternalVersions.part("items", items),
                    "must only have a single schema if " + IS_MAP);
        } else if (!items.isObject()) {
            errors.required(at + ".items", "must have a schema if " + IS_MAP);
        } else if (!type.equals("object")) {
            errors.invalid(at + ".items.type", type, "must be object if parent array's " + IS_MAP);
        } else {
            keys(items.path("properties"));
        }
    }

    private void keys(JsonNode properties) {
        // Each complaint once, because each shows all keys.
        Set<String> complaints = new LinkedHashSet<>();
        Set<String> seen = new HashSet<>();
        for (String key : Trees.texts(schema, LIST_KEYS)) {
            if (!properties.has(key)) {
                complaints.add("entries must all be names of item properties");
            } else if (List.of("array", "object").contains(Trees.text(properties, key, "type"))) {
                errors.invalid(
                        property(key) + ".type",
                        "object",
                        "must be a scalar type if parent array's " + IS_MAP);
            }
            if (!seen.add(key)) {
                complaints.add("must not contain duplicate entries");
            }
        }
        errors.invalid(at + "." + LIST_KEYS, schema.get(LIST_KEYS), List.copyOf(complaints));
    }

    private void alwaysPresent(JsonNode items, String key) {
        JsonNode property = items.path("properties").path(key);
        String because = "this property is in " + LIST_KEYS + ", so it ";
        if (property.isObject()
                && !Keywords.has(property, "default")
                && !Trees.texts(items, "required").contains(key)) {
            errors.required(
                    property(key) + ".default",
                    because + "must have a default or be a required property");
        }
        if (Keywords.has(property, "nullable")) {
            errors.forbidden(property(key) + ".nullable", because + "cannot be nullable");
        }
    }

    private String property(String key) {
        return at + ".items.properties[" + key + "]";
    }
}
