package io.jarnetes.apiserver.cel.program;

import static io.jarnetes.apiserver.cel.values.Types.size;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.cel.functions.NamedFormats;
import io.jarnetes.apiserver.cel.values.Opaque;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The cost of a call, computed from the sizes of its arguments and result. */
final class CallCost {

    /** Cost of reading one character, and of matching one part of a regular expression. */
    static final double TRAVERSAL = 0.1;

    static final double REGEX = 0.25;

    /** High enough that an expression can afford only two. */
    static final long AUTHORIZATION = 350_000;

    private static final long CALL = 1;
    private static final Set<String> BY_RESULT = Set.of("join", "slice", "lists.range", "reverse");

    private CallCost() {}

    /** Whether the cost is only known after the call. */
    static boolean needsResult(String function) {
        return BY_RESULT.contains(function);
    }

    /**
     * The cost of a call.
     *
     * @param result only used if {@link #needsResult} is true
     */
    static long of(String function, String overload, Object[] arguments, Object result) {
        return switch (function) {
            case "check" -> AUTHORIZATION;
            case "fieldSelector", "labelSelector" -> selector(size(arguments[1]));
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "includes" ->
                    traversal(arguments[0]);
            case "url",
                    "lowerAscii",
                    "upperAscii",
                    "substring",
                    "trim",
                    "jsonpatch.escapeKey",
                    "cidr",
                    "isIP",
                    "isCIDR",
                    "quantity",
                    "isQuantity",
                    "semver",
                    "isSemver" ->
                    scaled(size(arguments[0]), TRAVERSAL);
            case "replace", "split", "ip.isCanonical" -> scaled(size(arguments[0]), 2 * TRAVERSAL);
            case "join" -> scaled(size(result), 2 * TRAVERSAL);
            case "find", "findAll", "matches" -> regex(arguments[0], size(arguments[1]));
            case "slice", "lists.range", "reverse" -> allocating(1, size(result));
            case "flatten" ->
                    allocating(
                            arguments[arguments.length - 1] instanceof Long depth && depth >= 0
                                    ? depth
                                    : 1,
                            size(arguments[0]));
            case "distinct", "sort", "@sortByAssociatedKeys" ->
                    arguments[arguments.length - 1] instanceof List<?> keys
                            ? comparing(keys)
                            : CALL;
            case "sets.contains", "sets.intersects" ->
                    CALL + size(arguments[0]) * size(arguments[1]);
            case "sets.equivalent" -> CALL + 2 * size(arguments[0]) * size(arguments[1]);
            case "ip" -> overload.equals("cidr_ip") ? 1 : scaled(size(arguments[0]), TRAVERSAL);
            case "containsIP" ->
                    scaled(2 * size(arguments[0]), TRAVERSAL) + parsing(overload, arguments);
            case "containsCIDR" ->
                    scaled(2 * size(arguments[0]), TRAVERSAL)
                            + scaled(size(arguments[0]), TRAVERSAL)
                            + 1
                            + parsing(overload, arguments);
            case "validate" ->
                    arguments[0] instanceof NamedFormats.Format format
                            ? regex(arguments[1], format.complexity())
                            : 1;
            case "_==_", "_!=_" ->
                    arguments[0] instanceof Opaque && function.equals("_==_")
                            ? 1
                            : scaled(Math.min(size(arguments[0]), size(arguments[1])), TRAVERSAL);
            default -> standard(overload, arguments);
        };
    }

    private static long standard(String overload, Object[] arguments) {
        return switch (overload) {
            case "starts_with_string", "ends_with_string" -> scaled(size(arguments[1]), TRAVERSAL);
            case "string_to_bytes", "bytes_to_string", "strings_quote", "string_format" ->
                    scaled(size(arguments[0]), TRAVERSAL);
            case "in_list" -> size(arguments[1]);
            case "less_string",
                    "greater_string",
                    "less_equals_string",
                    "greater_equals_string",
                    "less_bytes",
                    "greater_bytes",
                    "less_equals_bytes",
                    "greater_equals_bytes" ->
                    scaled(Math.min(size(arguments[0]), size(arguments[1])), TRAVERSAL);
            case "add_string", "add_bytes" ->
                    scaled(size(arguments[0]) + size(arguments[1]), TRAVERSAL);
            case "contains_string" ->
                    scaled(size(arguments[0]), TRAVERSAL) * scaled(size(arguments[1]), TRAVERSAL);
            default -> 1;
        };
    }

    private static long allocating(double factor, long size) {
        return (long) (size * factor + CALL + Constructors.LIST_COST);
    }

    /** The cost of comparing each element with every other. */
    private static long comparing(List<?> list) {
        boolean texts =
                !list.isEmpty()
                        && (list.getFirst() instanceof String
                                || list.getFirst() instanceof ByteString);
        return allocating(texts ? 2 + TRAVERSAL : 2, (long) list.size() * list.size());
    }

    private static long scaled(long size, double factor) {
        return (long) Math.ceil(size * factor);
    }

    private static long parsing(String overload, Object[] arguments) {
        return overload.endsWith("_string") ? scaled(size(arguments[1]), TRAVERSAL) : 0;
    }

    /**
     * Adds one to the length, because even for an empty text the regular expression can be
     * expensive.
     */
    private static long regex(Object text, long expression) {
        return scaled(size(text) + 1, TRAVERSAL) * scaled(expression, REGEX);
    }

    private static long selector(long length) {
        long requirements = scaled(length, 0.5);
        return 10 + scaled(length, TRAVERSAL) + requirements * 50;
    }

    /** The cost of reading a value with all its elements; texts count by their bytes. */
    private static long traversal(Object value) {
        return switch (value) {
            case String text -> (long) (text.getBytes(StandardCharsets.UTF_8).length * TRAVERSAL);
            case ByteString bytes -> (long) (bytes.size() * TRAVERSAL);
            case List<?> list -> list.stream().mapToLong(CallCost::traversal).sum();
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .mapToLong(
                                    each -> traversal(each.getKey()) + traversal(each.getValue()))
                            .sum();
            default -> 1;
        };
    }
}
