package io.jarnetes.challenges.goals;

import io.jarnetes.apiserver.server.jsonpath.JsonPath;
import io.jarnetes.apiserver.server.jsonpath.JsonPathException;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A JSONPath of a check. */
record FieldPath(JsonPath path) {

    static FieldPath parse(Entry entry) {
        String text = entry.matching("[.$].*|\\{[.$].*}", "a JSONPath, such as .spec.replicas");
        try {
            return new FieldPath(JsonPath.parse(text.replaceFirst("^\\{(.*)}$", "$1")));
        } catch (JsonPathException e) {
            throw entry.mistake("this JSONPath is invalid: " + e.getMessage());
        }
    }

    /** The values, as kubectl prints them; an empty optional if the path doesn't fit the object. */
    Optional<List<String>> values(KubeObject object) {
        try {
            return Optional.of(
                    path.find(object.tree()).stream()
                            .map(value ->
                                    value.isString() ? value.asString() : sorted(value).toString())
                            .toList());
        } catch (JsonPathException e) {
            return Optional.empty();
        }
    }

    /** An object that was created again may have its keys in another order. */
    private static JsonNode sorted(JsonNode value) {
        if (value.isArray()) {
            return Trees.array().addAll(value.valueStream().map(FieldPath::sorted).toList());
        }
        ObjectNode copy = Trees.object();
        value.propertyNames().stream()
                .sorted()
                .forEach(key -> copy.set(key, sorted(value.path(key))));
        return value.isObject() ? copy : value;
    }
}
