package io.jarnetes.challenges.goals;

import io.jarnetes.apiserver.json.jsonpath.JsonPath;
import io.jarnetes.apiserver.json.jsonpath.JsonPathException;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSONPath of a check.
 *
 * @param name the path for a student, without its leading dots and its filters, which may quote a
 *     value
 */
record FieldPath(JsonPath path, String name) {

    static FieldPath parse(Entry entry) {
        String text = entry.matching("[.$].*|\\{[.$].*}", "a JSONPath, such as .spec.replicas");
        String bare = text.replaceFirst("^\\{(.*)}$", "$1");
        try {
            return new FieldPath(
                    JsonPath.parse(bare), bare.replaceAll("^[$.]+|\\[\\?.*?\\)]|\\\\", ""));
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
