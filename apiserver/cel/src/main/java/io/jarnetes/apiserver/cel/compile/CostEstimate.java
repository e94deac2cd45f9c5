package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The highest cost that an expression can have, computed from the sizes that its variables can
 * have. It walks the tree as cel-go's checker/cost.go does, so that it refuses the same rules.
 */
final class CostEstimate {

    private static final Span LIST = Span.of(10);
    private static final Span MAP = Span.of(30);
    private static final Span STRUCT = Span.of(40);

    /** How large the elements of a list or the keys and values of a map can be. */
    record Entries(boolean list, Span key, Span value) {

        static @Nullable Entries or(@Nullable Entries one, @Nullable Entries other) {
            return one == null || other == null
                    ? null
                    : new Entries(one.list, one.key.or(other.key), one.value.or(other.value));
        }
    }

    /** A variable of a loop. */
    private record Local(
            String name, List<String> path, @Nullable Span size, @Nullable Entries entries) {}

    private final CelAbstractSyntaxTree tree;
    private final DeclaredType root;
    private final Map<Long, Span> sizes = new HashMap<>();
    private final Map<Long, Entries> entries = new HashMap<>();
    private final Map<Long, List<String>> paths = new HashMap<>();
    private final Deque<Local> locals = new ArrayDeque<>();

    private CostEstimate(CelAbstractSyntaxTree tree, DeclaredType root) {
        this.tree = tree;
        this.root = root;
    }

    /**
     * The highest possible cost.
     *
     * @param root the type of all variables, {@code self} and {@code oldSelf}
     */
    static long max(CelAbstractSyntaxTree tree, DeclaredType root) {
        return new CostEstimate(tree, root).cost(tree.getExpr()).max();
    }

    private Span cost(CelExpr expression) {
        return switch (expression.exprKind().getKind()) {
            case CONSTANT, NOT_SET -> Span.ZERO;
            case IDENT -> {
                String name = expression.ident().name();
                Local local = local(name);
                paths.put(expression.id(), local == null ? List.of(name) : local.path());
                yield Span.ONE;
            }
            case SELECT -> select(expression);
            case CALL -> call(expression);
            case LIST -> {
                List<CelExpr> elements = expression.list().elements();
                Span sum = costs(elements);
                entries.put(expression.id(), new Entries(true, Span.ONE, union(elements)));
                yield sum.plus(LIST);
            }
            case MAP -> {
                List<CelExpr> keys =
                        expression.map().entries().stream().map(CelExpr.CelMap.Entry::key).toList();
                List<CelExpr> values =
                        expression.map().entries().stream()
                                .map(CelExpr.CelMap.Entry::value)
                                .toList();
                Span sum = costs(keys).plus(costs(values));
                entries.put(expression.id(), new Entries(false, union(keys), union(values)));
                yield sum.plus(MAP);
            }
            case STRUCT ->
                    costs(
                                    expression.struct().entries().stream()
                                            .map(CelExpr.CelStruct.Entry::value)
                                            .toList())
                            .plus(STRUCT);
            case COMPREHENSION -> loop(expression);
        };
    }

    private Span costs(List<CelExpr> parts) {
        Span sum = Span.ZERO;
        for (CelExpr part : parts) {
            sum = sum.plus(cost(part));
        }
        return sum;
    }

    private Span union(List<CelExpr> parts) {
        return parts.stream().map(this::size).reduce(Span::or).orElse(Span.ZERO);
    }

    private Span select(CelExpr expression) {
        CelExpr.CelSelect select = expression.select();
        Span operand = cost(select.operand());
        if (select.testOnly()) {
            return operand;
        }
        paths.put(expression.id(), below(select.operand(), select.field()));
        CelKind kind = type(select.operand()).kind();
        boolean charged =
                kind == CelKind.MAP || kind == CelKind.STRUCT || kind == CelKind.TYPE_PARAM;
        return charged ? operand.plus(Span.ONE) : operand;
    }

    private List<String> below(CelExpr parent, String step) {
        List<String> path = new ArrayList<>(path(parent));
        path.add(step);
        return path;
    }

    private Span call(CelExpr expression) {
        CelExpr.CelCall call = expression.call();
        List<CelExpr> arguments = call.args();
        if (call.function().equals("dyn")) {
            Span argument = cost(arguments.getFirst());
            sizes.put(expression.id(), size(arguments.getFirst()));
            return argument.plus(Span.ONE);
        }
        List<Span> costs = new ArrayList<>();
        arguments.forEach(argument -> costs.add(cost(argument)));
        List<String> overloads =
                tree.getReference(expression.id())
                        .<List<String>>map(CelReference::overloadIds)
                        .orElse(List.of());
        if (overloads.isEmpty()) {
            return Span.ZERO;
        }
        CelExpr target = call.target().orElse(null);
        Span sum = target == null ? Span.ZERO : cost(target);
        Span worst = null;
        Span result = null;
        for (String overload : overloads) {
            CallEstimate.Estimate estimate =
                    new CallEstimate(this, call.function(), overload, target, arguments, costs)
                            .estimate();
            worst = worst == null ? estimate.cost() : worst.or(estimate.cost());
            Span size = estimate.size();
            result =
                    result == null || size == null
                            ? (size == null ? result : size)
                            : result.or(size);
            if (overload.equals("index_list") || overload.equals("index_map")) {
                boolean list = overload.equals("index_list");
                Entries inner = entries(arguments.getFirst());
                result = inner == null ? null : inner.value();
                paths.put(
                        expression.id(), below(arguments.getFirst(), list ? "@items" : "@values"));
            }
            if (overload.startsWith("add_") && arguments.size() == 2
                    || overload.equals("conditional")) {
                int first = arguments.size() - 2;
                Entries joined =
                        Entries.or(
                                entries(arguments.get(first)), entries(arguments.get(first + 1)));
                if (joined != null) {
                    entries.put(expression.id(), joined);
                }
            }
        }
        if (result == null) {
            result = known(expression);
        }
        if (result != null) {
            sizes.put(expression.id(), result);
        }
        return worst == null ? sum : sum.plus(worst);
    }

    private Span loop(CelExpr expression) {
        CelExpr.CelComprehension loop = expression.comprehension();
        Span sum = cost(loop.iterRange()).plus(cost(loop.accuInit()));
        locals.push(
                new Local(
                        loop.accuVar(),
                        path(loop.accuInit()),
                        known(loop.accuInit()),
                        entries(loop.accuInit())));
        int variables = 1;
        Entries inner = entries(loop.iterRange());
        boolean list = inner == null ? type(loop.iterRange()).kind() == CelKind.LIST : inner.list();
        Span key = inner == null ? null : inner.key();
        Span value = inner == null ? null : inner.value();
        String keys = list ? "@indices" : "@keys";
        String values = list ? "@items" : "@values";
        if (loop.iterVar2().isEmpty()) {
            push(loop.iterVar(), loop.iterRange(), list ? values : keys, list ? value : key);
        } else {
            push(loop.iterVar(), loop.iterRange(), keys, key);
            push(loop.iterVar2(), loop.iterRange(), values, value);
            variables = 2;
        }
        Span turn = cost(loop.loopCondition()).plus(cost(loop.loopStep()));
        for (int i = 0; i < variables; i++) {
            locals.pop();
        }
        sum = sum.plus(cost(loop.result()));
        locals.pop();
        Span count = size(loop.iterRange());
        Kind initial = loop.accuInit().exprKind().getKind();
        if (initial == Kind.CONSTANT) {
            sizes.put(expression.id(), size(loop.accuInit()));
        } else if (initial == Kind.LIST || initial == Kind.MAP) {
            sizes.put(expression.id(), count);
            Entries gathered = entries(loop.loopStep());
            if (gathered != null) {
                entries.put(expression.id(), gathered);
            }
        }
        return sum.plus(count.times(turn));
    }

    private void push(String name, CelExpr range, String step, @Nullable Span size) {
        locals.push(new Local(name, below(range, step), size, null));
    }

    private @Nullable Local local(String name) {
        return locals.stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
    }

    CelType type(CelExpr expression) {
        return tree.getType(expression.id()).orElse(SimpleType.DYN);
    }

    List<String> path(CelExpr expression) {
        if (expression.exprKind().getKind() == Kind.IDENT) {
            Local local = local(expression.ident().name());
            if (local != null) {
                return local.path();
            }
        }
        return paths.getOrDefault(expression.id(), List.of());
    }

    private @Nullable Entries entries(CelExpr expression) {
        Entries found = entries.get(expression.id());
        if (found == null && expression.exprKind().getKind() == Kind.IDENT) {
            Local local = local(expression.ident().name());
            return local == null ? null : local.entries();
        }
        return found;
    }

    Span size(CelExpr expression) {
        Span size = known(expression);
        return size == null ? Span.UNKNOWN : size;
    }

    private @Nullable Span known(CelExpr expression) {
        Span computed = sizes.get(expression.id());
        if (computed != null) {
            return computed;
        }
        Span written = written(expression);
        if (written != null) {
            return written;
        }
        Span declared = declared(path(expression));
        if (declared != null) {
            sizes.put(expression.id(), declared);
            return declared;
        }
        if (isScalar(type(expression))) {
            return Span.ONE;
        }
        if (expression.exprKind().getKind() == Kind.IDENT) {
            Local local = local(expression.ident().name());
            return local == null ? null : local.size();
        }
        return null;
    }

    private static boolean isScalar(CelType type) {
        return switch (type.kind()) {
            case BOOL, DOUBLE, DURATION, INT, TIMESTAMP, UINT -> true;
            case OPAQUE ->
                    type.name().equals("optional_type") && isScalar(type.parameters().getFirst());
            default -> false;
        };
    }

    private static @Nullable Span written(CelExpr expression) {
        return switch (expression.exprKind().getKind()) {
            case CONSTANT -> {
                CelConstant constant = expression.constant();
                yield switch (constant.getKind()) {
                    case STRING_VALUE ->
                            Span.of(
                                    constant.stringValue()
                                            .codePointCount(0, constant.stringValue().length()));
                    case BYTES_VALUE -> Span.of(constant.bytesValue().size());
                    default -> Span.ONE;
                };
            }
            case LIST -> Span.of(expression.list().elements().size());
            case MAP -> Span.of(expression.map().entries().size());
            default -> null;
        };
    }

    /** The size that the schema declares for a path; null for paths that it doesn't know. */
    @Nullable Span declared(List<String> path) {
        if (path.isEmpty()) {
            return null;
        }
        DeclaredType type = root;
        for (String step : path.subList(1, path.size())) {
            DeclaredType next;
            if (step.equals("@items") || step.equals("@values")) {
                next = type.element();
            } else if (step.equals("@keys")) {
                next = type.kind() == DeclaredType.Kind.MAP ? DeclaredType.STRING : null;
            } else if (DeclaredType.DEVICE_ATTRIBUTE.equals(type.element())) {
                next = type.element();
            } else {
                DeclaredType.Field field = type.field(step);
                next = field == null ? null : field.type();
            }
            if (next == null) {
                return null;
            }
            type = next;
        }
        return new Span(0, type.maxElements());
    }
}
