package io.jarnetes.apiserver.server.registry.apiextensions;

import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.LIST_KEYS;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.LIST_TYPE;
import static io.jarnetes.apiserver.server.registry.apiextensions.Keywords.MAP_TYPE;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Checks that the items of a list of type set or map can be told apart. */
record ListKeywords(Field schema) {

    private static final List<String> TYPES = List.of("atomic", "set", "map");
    private static final String IS_MAP = LIST_TYPE + " is map";

    void check() {
        String type = schema.at(LIST_TYPE).text();
        Field items = schema.at("items");
        if (Keywords.has(schema, LIST_TYPE)) {
            Keywords.require(schema.at("type"), "array", LIST_TYPE + " is specified");
            schema.at(LIST_TYPE).alwaysOneOf(TYPES);
        }
        if (type.equals("set") && schema.at("type").text().equals("array")) {
            set(items);
        }
        if (Keywords.has(schema, LIST_KEYS)) {
            Keywords.require(schema.at(LIST_TYPE), "map", LIST_KEYS + " is non-empty");
        }
        if (type.equals("map")) {
            map(items);
            schema.at(LIST_KEYS).texts().forEach(key -> alwaysPresent(items, key));
        }
        if ((type.equals("map") || type.equals("set")) && Keywords.has(items, "nullable")) {
            items.at("nullable").forbidden("cannot be nullable when " + LIST_TYPE + " is " + type);
        }
    }

    private static void set(Field items) {
        String type = items.at("type").text();
        boolean separable =
                type.equals("object") || (type.equals("array") && Keywords.has(items, LIST_TYPE));
        Field merging = items.at(type.equals("array") ? LIST_TYPE : MAP_TYPE);
        if (separable && !merging.text().equals("atomic")) {
            // Upstream shows the list type in both cases.
            merging.invalid(
                    items.value().get(LIST_TYPE),
                    "must be atomic as item of a list with x-kubernetes-list-type=set");
        }
    }

    private void map(Field items) {
        if (!Keywords.has(schema, LIST_KEYS)) {
            schema.at(LIST_KEYS).required("must not be empty if " + IS_MAP);
        }
        if (items.value().isArray()) {
            items.invalid(
                    InternalVersions.part("items", items.value()),
                    "must only have a single schema if " + IS_MAP);
        } else if (!items.value().isObject()) {
            items.required("must have a schema if " + IS_MAP);
        } else if (!items.at("type").text().equals("object")) {
            items.at("type").invalidText("must be object if parent array's " + IS_MAP);
        } else {
            keys(schema.at(LIST_KEYS), items.at("properties"));
        }
    }

    private static void keys(Field keys, Field properties) {
        // Each complaint once, because each shows all keys.
        Set<String> complaints = new LinkedHashSet<>();
        Set<String> seen = new HashSet<>();
        for (String key : keys.texts()) {
            Field type = properties.key(key).at("type");
            if (!properties.value().has(key)) {
                complaints.add("entries must all be names of item properties");
            } else if (List.of("array", "object").contains(type.text())) {
                type.invalid("object", "must be a scalar type if parent array's " + IS_MAP);
            }
            if (!seen.add(key)) {
                complaints.add("must not contain duplicate entries");
            }
        }
        complaints.forEach(keys::invalid);
    }

    private static void alwaysPresent(Field items, String key) {
        Field property = items.at("properties").key(key);
        String because = "this property is in " + LIST_KEYS + ", so it ";
        if (property.set()
                && !Keywords.has(property, "default")
                && !items.at("required").texts().contains(key)) {
            property.at("default")
                    .required(because + "must have a default or be a required property");
        }
        if (Keywords.has(property, "nullable")) {
            property.at("nullable").forbidden(because + "cannot be nullable");
        }
    }
}
