package io.jarnetes.apiserver.cel.program;

import com.google.protobuf.ByteString;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.TypeType;
import io.jarnetes.apiserver.cel.functions.Functions;
import io.jarnetes.apiserver.cel.program.Attribute.Part;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Null;
import io.jarnetes.apiserver.cel.values.TypeValue;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.apiserver.cel.values.Uint;
import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns a checked expression into steps. Constant parts are evaluated here, and cost nothing at run
 * time.
 */
public final class Planner {

    private static final Set<String> CONVERSIONS =
            Set.of(
                    "int",
                    "uint",
                    "double",
                    "bool",
                    "string",
                    "bytes",
                    "duration",
                    "timestamp",
                    "dyn",
                    "type");
    private static final Set<String> SEARCHES = Set.of("matches", "find", "findAll");

    /** The types of constants that can't be an index or key, with their names in Go. */
    private static final Map<String, String> NO_KEYS =
            Map.of(
                    "bytes", "types.Bytes",
                    "null_type", "types.Null",
                    "list", "*types.baseList",
                    "map", "*types.baseMap",
                    "type", "*types.Type",
                    "google.protobuf.Duration", "types.Duration",
                    "google.protobuf.Timestamp", "types.Timestamp");

    private record Local(String name, int slot) {}

    private final CelAbstractSyntaxTree tree;
    private final Functions functions;
    private final Deque<Local> locals = new ArrayDeque<>();
    private int slots;
    private @Nullable String fault;

    private Planner(CelAbstractSyntaxTree tree, Functions functions) {
        this.tree = tree;
        this.functions = functions;
    }

    /** The program of an expression that has been checked. */
    public static Program plan(CelAbstractSyntaxTree tree, Functions functions) {
        Planner planner = new Planner(tree, functions);
        Step root = planner.step(tree.getExpr());
        return new Program(root, planner.slots, planner.fault);
    }

    private Step step(CelExpr expression) {
        return switch (expression.exprKind().getKind()) {
            case CONSTANT -> new Step.Constant(constant(expression.constant()));
            case IDENT -> ident(expression, expression.ident().name());
            case SELECT -> select(expression);
            case CALL -> call(expression);
            case LIST -> list(expression.list());
            case MAP -> map(expression.map());
            case STRUCT -> struct(expression.struct());
            case COMPREHENSION -> loop(expression.comprehension());
            case NOT_SET -> throw new IllegalStateException("an expression without a kind");
        };
    }

    /** The value of a literal. */
    public static Object constant(CelConstant constant) {
        return switch (constant.getKind()) {
            case BOOLEAN_VALUE -> constant.booleanValue();
            case INT64_VALUE -> constant.int64Value();
            case UINT64_VALUE -> new Uint(constant.uint64Value().longValue());
            case DOUBLE_VALUE -> constant.doubleValue();
            case STRING_VALUE -> constant.stringValue();
            case BYTES_VALUE -> ByteString.copyFrom(constant.bytesValue().toByteArray());
            default -> Null.NULL;
        };
    }

    private Step ident(CelExpr expression, String written) {
        for (Local local : locals) {
            if (local.name().equals(written)) {
                return new Attribute(frame -> value(frame, local.slot()), List.of());
            }
        }
        String name = written.startsWith(".") ? written.substring(1) : written;
        if (tree.getTypeOrThrow(expression.id()) instanceof TypeType type) {
            if (type.type().kind() == CelKind.STRUCT || !name.equals(written)) {
                // Upstream's checker knows these names of types, but its runtime doesn't.
                failed("reference to undefined type: " + written);
            }
            return new Step.Constant(new TypeValue(name));
        }
        return new Attribute(frame -> variable(frame, name), List.of());
    }

    private static Object value(Frame frame, int slot) {
        Object value = frame.slots[slot];

        return value == null ? Null.NULL : value;
    }

    private static Object variable(Frame frame, String name) throws EvaluationException {
        Object value = frame.variable(name);
        if (value == null) {
            throw new EvaluationException("no such attribute(s): " + name);
        }
        return value;
    }

    private Step select(CelExpr expression) {
        CelExpr.CelSelect select = expression.select();
        Attribute operand = Attribute.of(step(select.operand()));
        return select.testOnly()
                ? operand.test(select.field())
                : operand.with(new Part(new Step.Constant(select.field()), false));
    }

    private Step call(CelExpr expression) {
        CelExpr.CelCall call = expression.call();
        List<Step> arguments = new ArrayList<>();
        call.target().ifPresent(target -> arguments.add(step(target)));
        call.args().forEach(argument -> arguments.add(step(argument)));
        List<String> overloads =
                tree.getReference(expression.id())
                        .<List<String>>map(CelReference::overloadIds)
                        .orElse(List.of());
        String overload = overloads.size() == 1 ? overloads.getFirst() : "";
        return switch (call.function()) {
            case "_&&_" -> new Logic(arguments, false);
            case "_||_" -> new Logic(arguments, true);
            case "_?_:_" -> new Logic.Choice(arguments.get(0), arguments.get(1), arguments.get(2));
            case "@not_strictly_false" -> new Logic.NotFalse(arguments.getFirst());
            case "_[_]" -> part(arguments, false);
            case "_[?_]", "_?._" -> part(arguments, true);
            case "or" -> new Alternative(arguments.get(0), arguments.get(1), false);
            case "orValue" -> new Alternative(arguments.get(0), arguments.get(1), true);
            default ->
                    function(
                            new FunctionCall(
                                    functions.find(call.function(), overload),
                                    overload,
                                    arguments));
        };
    }

    private Step part(List<Step> arguments, boolean optional) {
        if (arguments.get(1) instanceof Step.Constant(Object key)
                && NO_KEYS.containsKey(Types.name(key))) {
            failed("invalid qualifier type: " + NO_KEYS.get(Types.name(key)));
        }
        return Attribute.of(arguments.get(0)).with(new Part(arguments.get(1), optional));
    }

    private Step function(FunctionCall call) {
        if (SEARCHES.contains(call.function().name())
                && call.arguments().get(1) instanceof Step.Constant(String regexp)) {
            try {
                GoRegexp.compile(regexp);
            } catch (RegexpException e) {
                failed(e.getMessage());
            }
        }
        if (call.function().name().equals("@in")
                && call.arguments().get(1) instanceof Step.Constant list) {
            // Searching a list of constants costs only the evaluation of the item.
            Step item = call.arguments().get(0);
            return frame -> call.function().call(item.run(frame), list.value());
        }
        if (!CONVERSIONS.contains(call.function().name())
                || !call.arguments().stream().allMatch(Step.Constant.class::isInstance)) {
            return call;
        }
        try {
            return new Step.Constant(call.run(new Frame(name -> null, 0, Long.MAX_VALUE)));
        } catch (EvaluationException e) {
            failed(e.getMessage());
            return call;
        }
    }

    private void failed(@Nullable String why) {
        if (fault == null) {
            fault = why;
        }
    }

    private Step list(CelExpr.CelList list) {
        List<Constructors.Item> items = new ArrayList<>();
        Set<Integer> optionals = Set.copyOf(list.optionalIndices());
        int index = 0;
        for (CelExpr element : list.elements()) {
            boolean optional = optionals.contains(index++);
            items.add(new Constructors.Item(step(element), optional));
        }
        boolean constant =
                list.optionalIndices().isEmpty()
                        && items.stream().allMatch(each -> each.value() instanceof Step.Constant);
        if (constant) {
            return new Step.Constant(
                    items.stream().map(each -> ((Step.Constant) each.value()).value()).toList());
        }
        return new Constructors.MakeList(items);
    }

    private Step map(CelExpr.CelMap map) {
        List<Constructors.Entry> entries = new ArrayList<>();
        for (CelExpr.CelMap.Entry each : map.entries()) {
            entries.add(
                    new Constructors.Entry(
                            step(each.key()), step(each.value()), each.optionalEntry()));
        }
        Constructors.MakeMap made = new Constructors.MakeMap(entries);
        boolean constant =
                entries.stream()
                        .allMatch(each ->
                                each.key() instanceof Step.Constant
                                        && each.value() instanceof Step.Constant
                                        && !each.optional());
        try {
            return constant
                    ? new Step.Constant(made.run(new Frame(name -> null, 0, Long.MAX_VALUE)))
                    : made;
        } catch (EvaluationException e) {
            return made;
        }
    }

    private Step struct(CelExpr.CelStruct struct) {
        List<Constructors.Entry> fields = new ArrayList<>();
        for (CelExpr.CelStruct.Entry each : struct.entries()) {
            fields.add(
                    new Constructors.Entry(
                            new Step.Constant(each.fieldKey()),
                            step(each.value()),
                            each.optionalEntry()));
        }
        return new Constructors.MakeStruct(struct.messageName(), fields);
    }

    private Step loop(CelExpr.CelComprehension loop) {
        Step range = step(loop.iterRange());
        Step initial = step(loop.accuInit());
        int item = slots++;
        int second = loop.iterVar2().isEmpty() ? -1 : slots++;
        int gathered = slots++;
        locals.push(new Local(loop.accuVar(), gathered));
        locals.push(new Local(loop.iterVar(), item));
        if (second >= 0) {
            locals.push(new Local(loop.iterVar2(), second));
        }
        Step condition = step(loop.loopCondition());
        Step next = step(loop.loopStep());
        locals.pop();
        if (second >= 0) {
            locals.pop();
        }
        Step result = step(loop.result());
        locals.pop();
        return new Loop(range, item, second, gathered, initial, condition, next, result);
    }
}
