package io.jarnetes.apiserver.json.patch;

import io.jarnetes.apiserver.json.patch.PatchException.Kind;
import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoStrconv;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** JSON patch (RFC 6902), with negative array indices counted from the end, as upstream has it. */
public final class JsonPatch {
    /** The highest number of operations in one patch (k8s.io/apiserver maxJSONPatchOperations). */
    public static final int MAX_OPERATIONS = 10_000;

    /** Upstream's limit for all copies of one patch, each of which can double the document. */
    private static final int MAX_COPIED_BYTES = 3 * 1024 * 1024;

    /** Those bytes could be a million empty lists, which upstream keeps as text. */
    private static final int MAX_COPIED_VALUES = 100_000;

    private static final String MISSING = ": missing value";

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonNode document;
    private long copiedBytes;
    private int copiedValues;

    /**
     * The objects on the paths of the patch. Upstream parses them into maps, and so writes their
     * fields in alphabetical order.
     */
    private final Set<JsonNode> walked = Collections.newSetFromMap(new IdentityHashMap<>());

    private JsonPatch(JsonNode document) {
        this.document = document;
    }

    /**
     * The original after all operations.
     *
     * @throws PatchException if the patch is malformed or has too many operations, or if one of
     *     them fails; then none is applied
     */
    public static JsonNode apply(ObjectNode original, JsonNode patch) throws PatchException {
        if (!(patch instanceof ArrayNode operations)) {
            throw PatchException.badRequest(
                    "json: cannot unmarshal "
                            + (patch.isObject() ? "object" : patch.isString() ? "string" : "number")
                            + " into Go value of type jsonpatch.Patch");
        }
        if (operations.size() > MAX_OPERATIONS) {
            throw new PatchException(
                    Kind.TOO_LARGE,
                    "The allowed maximum operations in a JSON patch is "
                            + MAX_OPERATIONS
                            + ", got "
                            + operations.size());
        }
        JsonPatch run = new JsonPatch(original.deepCopy());
        run.walked.add(run.document);
        for (JsonNode operation : operations) {
            if (!operation.isObject()) {
                throw PatchException.badRequest(
                        "json: cannot unmarshal "
                                + operation.getNodeType().name().toLowerCase(Locale.ROOT)
                                + " into Go value of type jsonpatch.Operation");
            }
        }
        for (JsonNode operation : operations) {
            run.step(operation);
        }
        run.walked.forEach(ListOrder::sortFields);
        return run.document;
    }

    /** A place in the document, with its path as the patch has it. */
    private record Place(String text, List<String> steps) {

        boolean isRoot() {
            return steps.isEmpty();
        }

        String last() {
            return steps.getLast();
        }
    }

    private void step(JsonNode operation) throws PatchException {
        String op = operation.path("op").asString("");
        switch (op) {
            case "add", "remove", "replace", "test" -> one(op, operation);
            case "move", "copy" -> two(op, operation);
            default -> throw fail("Unexpected kind: " + (op.isEmpty() ? "unknown" : op));
        }
    }

    private void one(String op, JsonNode operation) throws PatchException {
        Place path = place(operation, op, "path");
        JsonNode value = value(operation);
        if (path.isRoot()) {
            root(op, value);
            return;
        }
        JsonNode parent = parent(path);
        if (parent == null) {
            throw fail(
                    switch (op) {
                                case "replace" ->
                                        op + " operation does not apply: doc is missing path: ";
                                case "test" -> op + " operation does not apply: is missing path: ";
                                default ->
                                        op + " operation does not apply: doc is missing path: \"";
                            }
                            + path.text
                            + (op.equals("add") || op.equals("remove") ? "\"" : "")
                            + MISSING);
        }
        switch (op) {
            case "add" -> add(op, path.text, parent, path.last(), value);
            case "remove" -> remove(op, path.text, parent, path.last());
            case "replace" -> {
                // An item of a list must exist to be replaced, a field needn't.
                if (parent.isArray() && child(parent, path.last()) == null) {
                    throw fail(
                            "replace operation does not apply: doc is missing key: "
                                    + path.text
                                    + MISSING);
                }
                set(parent, path.last(), value);
            }
            default -> test(path, child(parent, path.last()), value);
        }
    }

    private void root(String op, JsonNode value) throws PatchException {
        switch (op) {
            case "test" -> test(new Place("", List.of()), document, value);
            case "remove" ->
                    throw fail(
                            "remove operation does not apply: doc is missing path: \"\"" + MISSING);
            default -> document = value;
        }
    }

    private void two(String op, JsonNode operation) throws PatchException {
        Place from = place(operation, op, "from");
        JsonNode source = from.isRoot() ? document : parent(from);
        if (source == null) {
            throw fail(
                    op
                            + " operation does not apply: doc is missing from path: "
                            + from.text
                            + MISSING);
        }
        JsonNode found = from.isRoot() ? document : child(source, from.last());
        if (op.equals("move")) {
            if (from.isRoot()) {
                throw fail("move operation does not apply: doc is missing from path: " + MISSING);
            }
            remove(op, from.last(), source, from.last());
        }
        JsonNode value = found == null ? NODES.nullNode() : op.equals("move") ? found : copy(found);
        Place path = place(operation, op, "path");
        if (path.isRoot()) {
            document = value;
            return;
        }
        JsonNode parent = parent(path);
        if (parent == null) {
            throw fail(
                    op
                            + " operation does not apply: doc is missing destination path: "
                            + path.text
                            + MISSING);
        }
        add(op, path.last(), parent, path.last(), value);
    }

    private JsonNode copy(JsonNode value) throws PatchException {
        count(value, 0);
        copiedBytes += GoJson.compact(value).length;
        if (copiedBytes > MAX_COPIED_BYTES) {
            throw fail("the patch copies more than " + MAX_COPIED_BYTES + " bytes");
        }
        return value.deepCopy();
    }

    private void count(JsonNode value, int depth) throws PatchException {
        if (++copiedValues > MAX_COPIED_VALUES || depth > Nesting.MAX_DEPTH) {
            throw fail("the patch copies too many values, or one that is too deep");
        }
        for (JsonNode child : value) {
            count(child, depth + 1);
        }
    }

    private static PatchException fail(String message) {
        return new PatchException(Kind.UNPROCESSABLE, message);
    }

    private static PatchException failIn(String op, String where, String why) {
        return fail("error in " + op + " for path: '" + where + "': " + why);
    }

    private static JsonNode value(JsonNode operation) {
        JsonNode value = operation.get("value");
        return value == null ? NODES.nullNode() : value.deepCopy();
    }

    private static Place place(JsonNode operation, String op, String field) throws PatchException {
        JsonNode given = operation.path(field);
        if (!given.isString()) {
            throw fail(op + " operation failed to decode " + field + MISSING);
        }
        // Upstream ignores the text before the first slash.
        String text = given.asString();
        String[] parts = text.split("/", -1);
        if (parts.length == 1 && !parts[0].isEmpty()) {
            throw fail(op + " operation does not apply: doc is missing path: " + text + MISSING);
        }
        List<String> steps = new ArrayList<>();
        for (String step : Arrays.asList(parts).subList(1, parts.length)) {
            steps.add(step.replace("~1", "/").replace("~0", "~"));
        }
        return new Place(text, steps);
    }

    private static void test(Place path, @Nullable JsonNode there, JsonNode wanted)
            throws PatchException {
        boolean same =
                there == null || there.isNull() ? wanted.isNull() : Trees.same(there, wanted);
        if (!same) {
            throw PatchException.testFailed(path.text);
        }
    }

    /** The object or array that contains the last step of a path; null if the path ends before. */
    private @Nullable JsonNode parent(Place path) {
        JsonNode at = document;
        walked.add(at);
        for (String step : path.steps.subList(0, path.steps.size() - 1)) {
            JsonNode next = child(at, step);
            if (next == null || !next.isContainer()) {
                return null;
            }
            if (next.isObject()) {
                walked.add(next);
            }
            at = next;
        }
        return at;
    }

    private static @Nullable JsonNode child(JsonNode at, String step) {
        if (at instanceof ArrayNode array) {
            int index = index(step, array.size());
            return index < 0 ? null : array.get(index);
        }
        return at.get(step);
    }

    /** The index of an existing item, or -1. */
    private static int index(String step, int size) {
        try {
            int index = Integer.parseInt(step);
            int from = index < 0 ? index + size : index;
            return from < size ? Math.max(from, -1) : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private static void add(String op, String where, JsonNode parent, String last, JsonNode value)
            throws PatchException {
        if (!(parent instanceof ArrayNode array)) {
            set(parent, last, value);
            return;
        }
        if (last.equals("-")) {
            array.add(value);
            return;
        }
        int index;
        try {
            index = Integer.parseInt(last);
        } catch (NumberFormatException e) {
            throw failIn(
                    op,
                    where,
                    "value was not a proper array index: '"
                            + last
                            + "': "
                            + GoStrconv.syntaxError("Atoi", last));
        }
        int from = index < 0 ? index + array.size() + 1 : index;
        if (from < 0 || from > array.size()) {
            throw failIn(op, where, noIndex(last));
        }
        array.insert(from, value);
    }

    private static String noIndex(String index) {
        return "Unable to access invalid index: " + index + ": invalid index referenced";
    }

    private static void set(JsonNode parent, String last, JsonNode value) {
        if (parent instanceof ArrayNode array) {
            array.set(index(last, array.size()), value);
        } else {
            ((ObjectNode) parent).set(last, value);
        }
    }

    private static void remove(String op, String where, JsonNode parent, String last)
            throws PatchException {
        if (child(parent, last) == null) {
            throw failIn(
                    op,
                    where,
                    parent.isArray()
                            ? noIndex(last)
                            : "Unable to remove nonexistent key: " + last + MISSING);
        }
        if (parent instanceof ArrayNode array) {
            array.remove(index(last, array.size()));
        } else {
            ((ObjectNode) parent).remove(last);
        }
    }
}
