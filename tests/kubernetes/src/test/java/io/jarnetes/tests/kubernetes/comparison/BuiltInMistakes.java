package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Makes mistakes in objects of built-in kinds, at every place that their schema has. */
final class BuiltInMistakes {

    /** By {@link ScalarType}. The first value of each is the empty one. */
    private static final JsonNode VALUES =
            RandomValues.json(
                    """
                    {'STRING': ['', 'a', 'b', 'A', 'a b', '-a', 'a.b', 'a_b', 'a/b', '/a', '..', '../a', '*', '1',
                       'é', 'None', 'example.com/a', 'kubernetes.io/a', 'https://example.com/a', '192.0.2.9',
                       '192.0.2.0/25', '127.0.0.1', '10.0.0.5', '2001:db8::9', '%s', '%s'],
                     'BOOLEAN': [false, true],
                     'INT32': [0, 1, 2, 3, -1, 100, 101, 30005, 65536, 2147483647],
                     'INT64': [0, 1, 2, 3, -1, 100, 3600, 2147483648],
                     'DOUBLE': [0, 1, -1, 0.5],
                     'BYTES': ['', 'YQ==', 'a'],
                     'QUANTITY': ['0', '1', 2, '-1', '1m', '1500m', '1.5', '0.0001', '1e3', '1Mi', '8Gi', '', 'a'],
                     'TIME': ['', '2001-01-01T00:00:00Z', '2001-06-01T00:00:00.5+02:00', '2001-01-01'],
                     'MICRO_TIME': ['', '2001-01-01T00:00:00.000001Z', '2001-01-01T00:00:00Z'],
                     'DURATION': ['', '1s', '90m', '1'],
                     'INT_OR_STRING': [0, 1, -1, 80, 65536, '', 'a', '1', '0%%', '50%%', '101%%'],
                     'RAW_OBJECT': [{}, {'b': 2}, {'a': null}],
                     'ANY': [{}, 'a', 1, true, []],
                     'OBJECT': [{}],
                     'other types': ['a', 1, 1.5, true, {}, [], ['a'], {'a': 'b'}],
                     'keys': ['a', 'b', 'A', '', 'a b', 'a/b/c', 'cpu', 'memory', 'storage', 'pods',
                       'ephemeral-storage', 'hugepages-2Mi', 'example.com/a', 'kubernetes.io/a']}
                    """
                            .formatted("a".repeat(64), "a".repeat(254)));

    /**
     * A place for a value.
     *
     * @param layer what is there: the field's list or map, or a single value
     * @param value a missing node if the object has none there
     */
    private record Place(
            JsonPointer at, TypeSchema owner, FieldSchema field, Shape layer, JsonNode value) {

        Place inner(JsonPointer where, JsonNode inner) {
            Shape next = layer == Shape.MAP_OF_LISTS ? Shape.LIST : Shape.SINGLE;
            return new Place(where, owner, field, next, inner);
        }

        String key() {
            return owner.name() + "." + field.name() + " " + layer;
        }
    }

    private final Schema schema = Schema.builtIn();
    private final JsonNode definitions;

    /** The values that the manifests have in each field. */
    private final Map<String, List<JsonNode>> valid = new HashMap<>();

    /**
     * @param definitions of upstream's OpenAPI, which tell the fields that it has, and their enums
     */
    BuiltInMistakes(List<Manifest> manifests, JsonNode definitions) {
        this.definitions = definitions;
        for (Manifest manifest : manifests) {
            for (Place place : places(manifest.object())) {
                if (!place.value().isMissingNode()) {
                    valid.computeIfAbsent(place.key(), _ -> new ArrayList<>()).add(place.value());
                }
            }
        }
    }

    private List<Place> places(ObjectNode object) {
        List<Place> places = new ArrayList<>();
        TypeSchema type = schema.type(GroupVersionKind.of(object)).orElseThrow();
        addFields(JsonPointer.empty(), type, object, places);
        return places;
    }

    private void addFields(JsonPointer at, TypeSchema type, JsonNode struct, List<Place> places) {
        for (FieldSchema field : type.fields()) {
            if (!upstreams(type, field).isMissingNode()) {
                JsonPointer where = at.appendProperty(field.name());
                add(
                        new Place(where, type, field, field.shape(), struct.path(field.name())),
                        places);
            }
        }
    }

    private JsonNode upstreams(TypeSchema type, FieldSchema field) {
        return Trees.at(definitions, type.name(), "properties", field.name());
    }

    private void add(Place place, List<Place> places) {
        places.add(place);
        JsonNode value = place.value();
        if (place.layer() == Shape.LIST) {
            for (int i = 0; i < value.size(); i++) {
                add(place.inner(place.at().appendIndex(i), value.path(i)), places);
            }
        } else if (place.layer() != Shape.SINGLE) {
            for (String key : value.propertyNames()) {
                add(place.inner(place.at().appendProperty(key), value.path(key)), places);
            }
        } else if (value.isObject() && place.field().type() == ScalarType.OBJECT) {
            addFields(place.at(), schema.require(place.field().ref()), value, places);
        }
    }

    /**
     * @param allowed tests the JSON pointers of the places; if it allows none, any will do
     */
    Mistake next(RandomValues random, ObjectNode object, Predicate<String> allowed) {
        List<Place> all = places(object);
        all.removeIf(place -> List.of("/kind", "/apiVersion").contains(place.at().toString()));
        List<Place> wanted = narrowed(all, place -> allowed.test(place.at().toString()));
        boolean absent = random.chance(25);
        Place place = random.pick(narrowed(wanted, each -> each.value().isMissingNode() == absent));
        return new Mistake(place.at(), changed(random, place));
    }

    private static List<Place> narrowed(List<Place> places, Predicate<Place> test) {
        List<Place> some = places.stream().filter(test).toList();
        return some.isEmpty() ? places : some;
    }

    private JsonNode changed(RandomValues random, Place place) {
        int dice = random.random().nextInt(100);
        if (dice < 18 && !place.value().isMissingNode()) {
            return MissingNode.getInstance();
        } else if (dice >= 97) {
            return any(random, "other types");
        } else if (dice >= 87) {
            return NullNode.getInstance();
        } else if (dice >= 70) {
            return switch (place.layer()) {
                case SINGLE -> VALUES.path(place.field().type().name()).path(0);
                case LIST -> Trees.array();
                case MAP, MAP_OF_LISTS -> Trees.object();
            };
        }
        return other(random, place);
    }

    /** Another value of the right type. */
    private JsonNode other(RandomValues random, Place place) {
        List<JsonNode> seen = valid.getOrDefault(place.key(), List.of());
        if (!seen.isEmpty() && random.chance(place.value().isMissingNode() ? 60 : 15)) {
            return random.pick(seen);
        }
        Place inner = place.inner(place.at(), MissingNode.getInstance());
        return switch (place.layer()) {
            case SINGLE -> single(random, place);
            case LIST -> {
                List<JsonNode> items = Trees.items(place.value());
                ArrayNode list = Trees.array().addAll(random.chance(20) ? items.reversed() : items);
                boolean twice = !items.isEmpty() && random.chance(40);
                yield list.add(twice ? random.pick(items) : other(random, inner));
            }
            case MAP, MAP_OF_LISTS -> {
                ObjectNode map = Trees.object();
                Trees.fill(place.value(), map);
                yield map.set(any(random, "keys").asString(), other(random, inner));
            }
        };
    }

    private JsonNode single(RandomValues random, Place place) {
        FieldSchema field = place.field();
        if (field.type() == ScalarType.OBJECT) {
            return struct(random, place);
        }
        JsonNode declared = upstreams(place.owner(), field);
        List<JsonNode> choices =
                Trees.items(declared.has("items") ? declared.get("items") : declared, "enum");
        if (!choices.isEmpty() && random.chance(70)) {
            return random.pick(choices);
        }
        String text = Trees.text(place.value());
        if (field.type() == ScalarType.STRING && !text.isEmpty() && random.chance(20)) {
            return StringNode.valueOf(
                    random.pick(List.of(text + " ", "0" + text, text + ".", swapCase(text))));
        }
        return any(random, field.type().name());
    }

    private static String swapCase(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return lower.equals(text) ? text.toUpperCase(Locale.ROOT) : lower;
    }

    /** The struct with a misspelt field, or a new one with its required fields and some others. */
    private JsonNode struct(RandomValues random, Place place) {
        if (place.value() instanceof ObjectNode present && random.chance(30)) {
            return present.deepCopy().put("unknown", "a");
        }
        TypeSchema type = schema.require(place.field().ref());
        ObjectNode struct = Trees.object();
        for (FieldSchema field : type.fields()) {
            boolean wanted = field.required() || random.chance(100 / (type.fields().size() + 1));
            if (wanted && !upstreams(type, field).isMissingNode()) {
                Place inner =
                        new Place(
                                place.at(), type, field, field.shape(), MissingNode.getInstance());
                struct.set(field.name(), other(random, inner));
            }
        }
        return struct;
    }

    private static JsonNode any(RandomValues random, String name) {
        return random.pick(Trees.items(VALUES, name));
    }
}
