package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.JsonValues;
import io.jarnetes.apiserver.cel.values.StructValue;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.patch.JsonPatch;
import io.jarnetes.apiserver.json.patch.PatchException;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.Decoded;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.registry.managedfields.Overlay;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes objects as the expressions of mutating policies say.
 *
 * @param codec of everything that is served, custom resources included
 * @param defaulting the same
 */
public record Patches(TreeCodec codec, Defaulting defaulting, Overlay overlay) {

    /**
     * Merges an {@code Object{...}} into an object.
     *
     * @param object isn't changed
     * @throws PolicyException with upstream's text
     */
    ObjectNode apply(ObjectNode object, Object result) throws PolicyException {
        checkTypes(result);
        ObjectNode config = Trees.object();
        config.put("apiVersion", Trees.text(object, "apiVersion"));
        config.put("kind", Trees.text(object, "kind"));
        try {
            config.setAll((ObjectNode) JsonValues.toJson(result));
            return settled(overlay.over(codec.canonical(object), config), object);
        } catch (IllegalArgumentException | EvaluationException e) {
            throw new PolicyException("error applying patch: " + e.getMessage());
        }
    }

    /**
     * Applies a list of {@code JSONPatch{...}}; none of them if a test among them fails.
     *
     * @param object isn't changed
     * @throws PolicyException with upstream's text
     */
    ObjectNode patch(ObjectNode object, Object result) throws PolicyException {
        ArrayNode operations = Trees.array();
        for (Object each : (List<?>) result) {
            operations.add(operation((Map<?, ?>) each));
        }
        try {
            JsonNode patched = JsonPatch.apply(codec.canonical(object), operations);
            return settled(patched, object);
        } catch (PatchException e) {
            if (e.isFailedTest()) {
                return object;
            }
            throw new PolicyException("JSON Patch: " + e.getMessage());
        }
    }

    private static ObjectNode operation(Map<?, ?> patch) throws PolicyException {
        ObjectNode operation = Trees.object();
        for (Map.Entry<?, ?> each : patch.entrySet()) {
            Object value = each.getValue();
            if (value instanceof StructValue) {
                checkTypes(value);
            }
            try {
                operation.set(String.valueOf(each.getKey()), JsonValues.toJson(value));
            } catch (EvaluationException e) {
                throw new PolicyException(
                        "JSONPath valueExpression evaluated to a type that could not marshal to"
                                + " JSON: "
                                + e.getMessage());
            }
        }
        return operation;
    }

    private ObjectNode settled(JsonNode changed, ObjectNode before) {
        if (!(changed instanceof ObjectNode tree)) {
            throw ApiException.internalError("the patch doesn't result in an object");
        }
        try {
            GroupVersionKind kind = GroupVersionKind.of(before);
            Decoded decoded = codec.decode(tree, kind);
            // A misspelt field must not make a policy do nothing. Custom resources are only pruned.
            if (!decoded.strictErrors().isEmpty()
                    && ResourceTable.known().has(kind.groupVersion())) {
                throw ApiException.internalError(
                        "strict decoding error: " + String.join(", ", decoded.strictErrors()));
            }
            ObjectNode result = decoded.object();
            if (!GroupVersionKind.of(result).equals(kind)) {
                throw ApiException.internalError(
                        "the patch changes the object's apiVersion or kind");
            }
            defaulting.apply(result);
            return result;
        } catch (DecodeException e) {
            throw ApiException.internalError(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Checks types against fields: an {@code Object.spec} belongs into the field {@code spec} of an
     * {@code Object}.
     */
    private static void checkTypes(Object value) throws PolicyException {
        if (value instanceof StructValue struct) {
            List<String> errors = new ArrayList<>();
            types(struct, struct.typeName(), errors);
            if (!errors.isEmpty()) {
                throw new PolicyException("type mismatch: " + String.join("\n", errors));
            }
        }
    }

    private static void types(Object value, String expected, List<String> errors) {
        if (value instanceof StructValue struct) {
            if (!struct.typeName().equals(expected)) {
                errors.add(
                        "unexpected type name "
                                + GoQuote.of(struct.typeName())
                                + ", expected "
                                + GoQuote.of(expected)
                                + ", which matches field name path from root Object type");
            }
            struct.forEach((field, held) -> types(held, expected + "." + field, errors));
        } else if (value instanceof List<?> list) {
            list.forEach(item -> types(item, expected, errors));
        } else if (value instanceof Map<?, ?> map) {
            map.values().forEach(item -> types(item, expected, errors));
        }
    }
}
