package io.jarnetes.apiserver.json.jsonpath;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/** Follows one path through one document. */
final class Search {

    /** Unions and descents multiply their values, so a short path could fill the memory. */
    private static final int MAX_VISITS = 1_000_000;

    private int visits;

    List<JsonNode> follow(List<Step> path, List<JsonNode> start) throws JsonPathException {
        List<JsonNode> values = start;
        for (Step step : path) {
            List<JsonNode> next = new ArrayList<>();
            spend(1 + values.size());
            take(step, values, next);
            values = next;
        }
        return values;
    }

    private void spend(int count) throws JsonPathException {
        if (count > MAX_VISITS - visits) {
            throw new JsonPathException("the path visits more than " + MAX_VISITS + " values");
        }
        visits += count;
    }

    private void take(Step step, List<JsonNode> from, List<JsonNode> to) throws JsonPathException {
        switch (step) {
            case Step.Member(String name) ->
                    from.stream()
                            .filter(each -> each.has(name))
                            .forEach(each -> to.add(each.get(name)));
            case Step.Children() -> children(from, to);
            case Step.Descendants() -> descendants(from, to);
            case Step.Slice slice -> slice(slice, from, to);
            case Step.Filter filter -> filter(filter, from, to);
            case Step.Union(List<List<Step>> paths) -> {
                for (List<Step> path : paths) {
                    to.addAll(follow(path, from));
                }
            }
            case Step.Constant(JsonNode value) ->
                    to.addAll(Collections.nCopies(value.isString() ? 1 : from.size(), value));
            case Step.Word(String text) -> throw new JsonPathException("unknown word " + text);
        }
    }

    /** For Go, the children of a string are its bytes. */
    private void children(List<JsonNode> from, List<JsonNode> to) throws JsonPathException {
        for (JsonNode value : from) {
            byte[] bytes = Trees.text(value).getBytes(UTF_8);
            spend(value.size() + bytes.length);
            value.forEach(to::add);
            for (byte each : bytes) {
                to.add(LongNode.valueOf(Byte.toUnsignedInt(each)));
            }
        }
    }

    private void descendants(Iterable<JsonNode> from, List<JsonNode> to) throws JsonPathException {
        for (JsonNode value : from) {
            spend(1);
            if (!value.isEmpty() || !Trees.text(value).isEmpty()) {
                to.add(value);
                descendants(value, to);
            }
        }
    }

    private void slice(Step.Slice slice, List<JsonNode> from, List<JsonNode> to)
            throws JsonPathException {
        for (JsonNode list : from) {
            if (list.isNull()) {
                continue;
            }
            int size = sizeOfList(list);
            long start = slice.from() < 0 ? size + slice.from() : slice.from();
            long end = slice.to() == null ? size : slice.to() < 0 ? size + slice.to() : slice.to();
            if (start == end) {
                // Upstream doesn't look at the lists after an empty slice.
                return;
            }
            if (start < 0 || start > end || end > size || slice.stride() <= 0) {
                throw new JsonPathException("a list of " + size + " items has no such part");
            }
            for (long i = start; i < end; i += Math.min(size, slice.stride())) {
                spend(1);
                to.add(list.get((int) i));
            }
        }
    }

    private static int sizeOfList(JsonNode value) throws JsonPathException {
        if (!value.isArray()) {
            throw new JsonPathException("only lists have items");
        }
        return value.size();
    }

    private void filter(Step.Filter filter, List<JsonNode> from, List<JsonNode> to)
            throws JsonPathException {
        for (JsonNode list : from) {
            spend(sizeOfList(list));
            for (JsonNode item : list) {
                if (filter.operator().isEmpty()
                        ? exists(filter.left(), item)
                        : holds(filter, item)) {
                    to.add(item);
                }
            }
        }
    }

    private boolean exists(List<Step> path, JsonNode item) {
        try {
            return !follow(path, List.of(item)).isEmpty();
        } catch (JsonPathException e) {
            // Upstream takes the value at which the path has failed for its result.
            return true;
        }
    }

    private boolean holds(Step.Filter filter, JsonNode item) throws JsonPathException {
        JsonNode left = operand(filter.left(), item);
        JsonNode right = left == null ? null : operand(filter.right(), item);
        if (left == null || right == null) {
            return false;
        }
        String operator = filter.operator();
        int order = compare(left, right, operator.equals("==") || operator.equals("!="));
        return switch (operator) {
            case "==" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> throw new JsonPathException("unknown operator " + operator);
        };
    }

    private @Nullable JsonNode operand(List<Step> path, JsonNode item) throws JsonPathException {
        List<JsonNode> found = follow(path, List.of(item));
        if (found.size() > 1) {
            throw new JsonPathException("each side of a comparison must be a single value");
        }
        return found.isEmpty() ? null : found.getFirst();
    }

    /** Both must have the same type in Go, so an integer can't be compared with a fraction. */
    private static int compare(JsonNode left, JsonNode right, boolean equality)
            throws JsonPathException {
        if (left.isString() && right.isString()) {
            return left.stringValue().compareTo(right.stringValue());
        }
        if (left.isIntegralNumber() && right.isIntegralNumber()) {
            return left.bigIntegerValue().compareTo(right.bigIntegerValue());
        }
        if (left.isFloatingPointNumber() && right.isFloatingPointNumber()) {
            return Double.compare(
                    left.numberValue().doubleValue(), right.numberValue().doubleValue());
        }
        if (left.isBoolean() && right.isBoolean() && equality) {
            return Boolean.compare(left.booleanValue(), right.booleanValue());
        }
        throw new JsonPathException("values of these types can't be compared");
    }
}
