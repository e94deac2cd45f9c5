package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.server.registry.apiextensions.Keywords;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes values for schemas. They come from small sets, so that managers and list items collide. */
record RandomValues(RandomGenerator random) {

    private static final JsonNode VALUES =
            json(
                    """
                    {'string': ['a', 'b', 'ab', 'a&b', 'aé', '', '1.2.3.4'],
                     'integer': [0, 1, 2, 3, 4, -1, 9007199254740991],
                     'number': [1, 2, 2.5, 0.3, 1.5, -0.25, 1e30],
                     'boolean': [true, false],
                     'either': ['a', 1, '50%'],
                     '': [null, null, 'a', 1, 2.5, true, {}, [], {'a': 1}, {'b': {'c': null, 'a': 'b'}},
                       [{'a': 1}], [[{'z': 1}], null], ['a', 'a']],
                     'metadata': [{}, {'name': 'a'}, {'labels': {'a': 'b'}}, {'finalizers': ['a.io/b']},
                       {'labels': {}, 'creationTimestamp': null}, {'annotations': {'b': 'c'}}],
                     'odd metadata': [null, 3, {'z': 1}, {'labels': 3}, {'name': 'a/b'},
                       {'labels': {'a': '-'}}, {'ownerReferences': [{'z': 1}]}]}
                    """);

    /** Single quotes stand for double ones. */
    static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private JsonNode any(String type) {
        return pick(Trees.items(VALUES, type)).deepCopy();
    }

    /**
     * @param faults how many in a hundred nodes ignore their schema
     */
    JsonNode of(JsonNode schema, int faults) {
        if (chance(faults)) {
            return chance(40) ? NullNode.getInstance() : any("");
        }
        if (schema.has("nullable") && chance(20)) {
            return NullNode.getInstance();
        }
        return switch (Trees.text(schema, "type")) {
            case "object" -> object(schema, faults);
            case "array" -> list(schema.path("items"), faults);
            default ->
                    any(schema.has(Keywords.INT_OR_STRING) ? "either" : Trees.text(schema, "type"));
        };
    }

    ObjectNode object(JsonNode schema, int faults) {
        ObjectNode object = Trees.object();
        for (Map.Entry<String, JsonNode> each : schema.path("properties").properties()) {
            boolean needed =
                    each.getKey().equals("spec")
                            || Trees.texts(schema, "required").contains(each.getKey());
            if (chance(needed ? 100 - faults : 65)) {
                object.set(each.getKey(), of(each.getValue(), faults));
            }
        }
        boolean open = schema.has(Keywords.PRESERVES) || !schema.has("properties");
        for (String name : List.of(schema.has("properties") ? "y" : "a", "z")) {
            if (chance(open ? 55 : faults)) {
                object.set(name, of(schema.path(Keywords.ADDITIONAL), faults));
            }
        }
        if (schema.has(Keywords.EMBEDDED) && !chance(faults)) {
            object.put("apiVersion", "v1").set("kind", chance(faults) ? any("") : json("'Pod'"));
            object.set("metadata", any(chance(4 * faults) ? "odd metadata" : "metadata"));
        }
        return object;
    }

    private JsonNode list(JsonNode items, int faults) {
        ArrayNode list = Trees.array();
        for (int count = random.nextInt(4); count > 0; count--) {
            list.add(of(items, faults));
        }
        return list;
    }

    ObjectNode metadata(String name) {
        return ((ObjectNode) any("metadata")).put("name", name);
    }

    /** Puts some parts of an old object into a new one, so that an update leaves them unchanged. */
    void keepSome(JsonNode old, ObjectNode next) {
        for (Map.Entry<String, JsonNode> each : old.properties()) {
            if (chance(35)) {
                next.set(each.getKey(), each.getValue());
            } else if (next.get(each.getKey()) instanceof ObjectNode inner) {
                keepSome(each.getValue(), inner);
            }
        }
    }
}
