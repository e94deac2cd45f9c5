package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The worst cost of one call, by the sizes that its arguments can have. Upstream can't change these
 * figures, because a definition that was accepted once must remain valid.
 */
record CallEstimate(
        CostEstimate sizes,
        String function,
        String overload,
        @Nullable CelExpr target,
        List<CelExpr> arguments,
        List<Span> costs) {

    private static final double TRAVERSAL = 0.1;
    private static final double REGEX = 0.25;
    private static final long AUTHORIZATION = 350_000;
    private static final long MAX_FORMAT_REGEX = 128;
    private static final Span ADDRESS = new Span(4, 16);

    /**
     * Cost and size of the result.
     *
     * @param size null where it isn't known
     */
    record Estimate(Span cost, @Nullable Span size) {}

    Estimate estimate() {
        if (overload.equals("conditional")) {
            Span size = argument(1).or(argument(2));
            return new Estimate(costs.get(0).plus(costs.get(1).or(costs.get(2))), size);
        }
        if (overload.equals("logical_and") || overload.equals("logical_or")) {
            // The second operand may not be evaluated.
            Span both = costs.get(0).plus(costs.get(1));
            return new Estimate(new Span(costs.get(0).min(), both.max()), null);
        }
        Estimate own = own();
        Span sum = own.cost();
        for (Span cost : costs) {
            sum = sum.plus(cost);
        }
        return new Estimate(sum, own.size());
    }

    private Span argument(int index) {
        return sizes.size(arguments.get(index));
    }

    private Span of(@Nullable CelExpr expression) {
        return expression == null ? Span.UNKNOWN : sizes.size(expression);
    }

    private static Estimate only(Span cost) {
        return new Estimate(cost, null);
    }

    private Estimate own() {
        return switch (function) {
            case "check" -> only(Span.of(AUTHORIZATION));
            case "fieldSelector", "labelSelector" -> {
                Span length = argument(0);
                yield only(
                        Span.of(10)
                                .plus(length.times(TRAVERSAL))
                                .plus(length.times(0.5).times(50.0)));
            }
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "includes" ->
                    elements();
            case "url", "jsonpatch.escapeKey" ->
                    new Estimate(argument(0).times(TRAVERSAL), argument(0));
            case "lowerAscii", "upperAscii", "substring", "trim" ->
                    new Estimate(of(target).times(TRAVERSAL), of(target));
            case "replace" -> replace();
            case "split" -> new Estimate(of(target).times(2 * TRAVERSAL), new Span(0, parts()));
            case "join" -> join();
            case "find", "findAll" ->
                    new Estimate(regex(of(target), argument(0)), new Span(0, of(target).max()));
            case "matches" ->
                    target == null
                            ? only(regex(argument(0), argument(1)))
                            : only(regex(of(target), argument(0)));
            case "cidr", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver" ->
                    only(argument(0).times(TRAVERSAL));
            case "ip" -> only(overload.equals("cidr_ip") ? Span.ONE : argument(0).times(TRAVERSAL));
            case "ip.isCanonical" -> only(argument(0).times(2 * TRAVERSAL));
            case "containsIP" -> only(ADDRESS.plus(ADDRESS).times(TRAVERSAL).plus(parsing()));
            case "containsCIDR" ->
                    only(
                            ADDRESS.plus(ADDRESS)
                                    .times(TRAVERSAL)
                                    .plus(ADDRESS.times(TRAVERSAL))
                                    .plus(Span.ONE)
                                    .plus(parsing()));
            case "validate" -> only(argument(0).times(TRAVERSAL).times(MAX_FORMAT_REGEX * REGEX));
            default -> standard();
        };
    }

    private Span parsing() {
        return overload.endsWith("_string") ? argument(0).times(TRAVERSAL) : Span.ZERO;
    }

    private static Span regex(Span text, Span expression) {
        return text.plus(Span.ONE).times(TRAVERSAL).times(expression.times(REGEX));
    }

    /** Each element is visited once, and texts are read in full. */
    private Estimate elements() {
        CelType element = target == null ? null : element(target);
        if (target == null || element == null) {
            // A value of unknown type may be a list for includes, and otherwise counts as a text.
            return only(function.equals("includes") ? of(target) : of(target).times(TRAVERSAL));
        }
        Span each = Span.ONE;
        if (element.kind() == CelKind.STRING || element.kind() == CelKind.BYTES) {
            each = each.plus(elementSize(target).times(TRAVERSAL));
        }
        return only(of(target).times(each));
    }

    private @Nullable CelType element(CelExpr list) {
        return sizes.type(list) instanceof ListType type ? type.elemType() : null;
    }

    private Span elementSize(CelExpr list) {
        List<String> path = new ArrayList<>(sizes.path(list));
        if (path.isEmpty()) {
            return Span.UNKNOWN;
        }
        path.add("@items");
        Span declared = sizes.declared(path);
        return declared == null ? Span.UNKNOWN : declared;
    }

    private Estimate replace() {
        Span text = of(target);
        Span old = argument(0);
        Span with = argument(1);
        long most = text.max();
        if (old.min() == 0) {
            most = Span.plus(Span.times(Span.plus(text.max(), 1), with.max()), text.max());
        } else if (with.max() > old.min()) {
            most = Span.times((long) Math.ceil((double) text.max() / old.min()), with.max());
        }
        long least = text.min();
        if (old.max() == 0) {
            least = Span.plus(Span.times(Span.plus(text.min(), 1), with.min()), text.min());
        } else if (old.max() > with.min()) {
            least = Span.times((long) Math.ceil((double) text.min() / old.max()), with.min());
        }
        return new Estimate(text.times(2 * TRAVERSAL), new Span(least, most));
    }

    private long parts() {
        return arguments.size() > 1 ? number(arguments.get(1), of(target).max()) : of(target).max();
    }

    private static long number(CelExpr expression, long otherwise) {
        boolean literal =
                expression.exprKind().getKind() == CelExpr.ExprKind.Kind.CONSTANT
                        && expression.constant().getKind() == CelConstant.Kind.INT64_VALUE;
        return literal ? Math.max(0, expression.constant().int64Value()) : otherwise;
    }

    private Estimate join() {
        Span list = of(target);
        Span size =
                target == null || element(target) == null
                        ? Span.ZERO
                        : list.times(elementSize(target));
        if (!arguments.isEmpty()) {
            Span separators = new Span(Math.max(0, list.min() - 1), Math.max(0, list.max() - 1));
            size = size.plus(argument(0).times(separators));
        }
        return new Estimate(size.times(TRAVERSAL), size);
    }

    private Estimate standard() {
        return switch (overload) {
            case "string_format" -> only(of(target).times(TRAVERSAL));
            case "string_to_bytes" ->
                    new Estimate(
                            argument(0).times(TRAVERSAL),
                            new Span(argument(0).min(), Span.times(argument(0).max(), 4)));
            case "bytes_to_string" ->
                    new Estimate(
                            argument(0).times(TRAVERSAL),
                            new Span(argument(0).min() / 4, argument(0).max()));
            case "strings_quote" ->
                    new Estimate(
                            argument(0).times(TRAVERSAL),
                            new Span(
                                    Span.plus(argument(0).min(), 2),
                                    Span.plus(Span.times(argument(0).max(), 2), 2)));
            case "starts_with_string", "ends_with_string" -> only(argument(0).times(TRAVERSAL));
            case "in_list" -> only(argument(1));
            case "contains_string" ->
                    only(of(target).times(TRAVERSAL).times(argument(0).times(TRAVERSAL)));
            case "add_string", "add_bytes" -> {
                Span size = argument(0).plus(argument(1));
                yield new Estimate(size.times(TRAVERSAL), size);
            }
            case "add_list" -> new Estimate(Span.ONE, argument(0).plus(argument(1)));
            case "less_string",
                    "greater_string",
                    "less_equals_string",
                    "greater_equals_string",
                    "less_bytes",
                    "greater_bytes",
                    "less_equals_bytes",
                    "greater_equals_bytes",
                    "equals",
                    "not_equals" ->
                    comparison();
            default -> lists();
        };
    }

    private Estimate comparison() {
        CelType type = sizes.type(arguments.get(0));
        if (type.kind() == CelKind.OPAQUE && !type.name().equals("optional_type")) {
            return only(Span.ONE);
        }
        long shorter = Math.min(argument(0).max(), argument(1).max());
        return only(new Span(shorter > 0 ? 1 : 0, shorter).times(TRAVERSAL));
    }

    private Estimate lists() {
        return switch (overload) {
            case "list_slice" -> {
                long from = number(arguments.get(0), 0);
                long to = number(arguments.get(1), of(target).max());
                yield allocating(1, Span.of(Math.max(0, to - from)));
            }
            case "lists_range" -> allocating(1, Span.of(number(arguments.get(0), Long.MAX_VALUE)));
            case "list_reverse", "list_flatten" -> allocating(1, of(target));
            case "list_flatten_int" ->
                    allocating(number(arguments.get(0), Long.MAX_VALUE), of(target));
            case "list_distinct" -> allocating(2, of(target).times(of(target)));
            case "list_sets_contains_list", "list_sets_intersects_list" ->
                    only(argument(0).times(argument(1)).plus(Span.ONE));
            case "list_sets_equivalent_list" ->
                    only(argument(0).times(argument(1)).times(2.0).plus(Span.ONE));
            default -> sorting();
        };
    }

    private Estimate sorting() {
        boolean sort = overload.endsWith("_sort");
        if (!sort && !overload.endsWith("_sortByAssociatedKeys")) {
            return only(Span.ONE);
        }
        boolean texts = overload.startsWith("list_string") || overload.startsWith("list_bytes");
        Span keys = sort ? of(target) : argument(0);
        return allocating(texts ? 2 + TRAVERSAL : 2, keys.times(keys));
    }

    private static Estimate allocating(double factor, Span size) {
        return new Estimate(size.times(factor).plus(Span.of(1 + 10)), size);
    }
}
