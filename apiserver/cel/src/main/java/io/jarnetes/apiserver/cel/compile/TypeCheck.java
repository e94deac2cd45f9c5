package io.jarnetes.apiserver.cel.compile;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.DYN;
import static dev.cel.common.types.SimpleType.ERROR;
import static io.jarnetes.apiserver.cel.compile.TypeNames.shown;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import dev.cel.common.ast.CelMutableExpr.CelMutableComprehension;
import dev.cel.common.ast.CelMutableExpr.CelMutableIdent;
import dev.cel.common.ast.CelMutableExpr.CelMutableMap;
import dev.cel.common.ast.CelMutableExpr.CelMutableSelect;
import dev.cel.common.ast.CelMutableExpr.CelMutableStruct;
import dev.cel.common.ast.CelMutableExprConverter;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives each part of an expression its type and each call its overloads, with cel-go's verdicts and
 * messages. A name with dots, such as {@code sets.contains}, becomes one name in the tree.
 */
final class TypeCheck {

    /** No declared name is longer, so the work for a long chain of selections stays linear. */
    private static final int MAX_QUALIFIED_CHARACTERS = 200;

    private final TypeNames names;
    private final Function<String, List<CelOverloadDecl>> functions;
    private final Inference inference;
    private final Issues issues;
    private final Map<String, CelType> locals = new HashMap<>();
    private final Map<Long, CelType> types = new HashMap<>();
    private final Map<Long, CelReference> references = new HashMap<>();

    /**
     * @param functions gives no overloads for an unknown name
     */
    TypeCheck(
            TypeNames names,
            Function<String, List<CelOverloadDecl>> functions,
            Inference inference,
            Issues issues) {
        this.names = names;
        this.functions = functions;
        this.inference = inference;
        this.issues = issues;
    }

    CelAbstractSyntaxTree check(CelAbstractSyntaxTree parsed) throws CompilationException {
        CelMutableExpr root = CelMutableExprConverter.fromCelExpr(parsed.getExpr());
        try {
            visit(root);
            types.replaceAll((_, type) -> inference.settled(type));
        } catch (Inference.TooComplex e) {
            issues.add(String.valueOf(e.getMessage()));
        }
        issues.throwIfAny();
        return CelAbstractSyntaxTree.newCheckedAst(
                CelMutableExprConverter.fromMutableExpr(root),
                parsed.getSource(),
                references,
                types);
    }

    private CelType visit(CelMutableExpr expression) {
        CelType type =
                switch (expression.getKind()) {
                    case CONSTANT -> constant(expression.constant());
                    case IDENT -> ident(expression);
                    case SELECT -> select(expression);
                    case CALL -> call(expression);
                    case LIST -> list(expression);
                    case MAP -> map(expression);
                    case STRUCT -> struct(expression);
                    case COMPREHENSION -> loop(expression.comprehension());
                    case NOT_SET -> throw new IllegalStateException("an expression without a kind");
                };
        types.put(expression.id(), type);
        return type;
    }

    private static CelType constant(CelConstant constant) {
        return switch (constant.getKind()) {
            case BOOLEAN_VALUE -> BOOL;
            case INT64_VALUE -> SimpleType.INT;
            case UINT64_VALUE -> SimpleType.UINT;
            case DOUBLE_VALUE -> SimpleType.DOUBLE;
            case STRING_VALUE -> SimpleType.STRING;
            case BYTES_VALUE -> SimpleType.BYTES;
            default -> SimpleType.NULL_TYPE;
        };
    }

    private CelType ident(CelMutableExpr expression) {
        String name = expression.ident().name();
        CelType type = named(expression, name);
        return type == null ? undeclared(expression, name) : type;
    }

    /**
     * Makes the expression a reference to this name, if that is declared. A loop's variable hides
     * all names that begin with it, unless they are written with a leading dot.
     */
    private @Nullable CelType named(CelMutableExpr expression, String written) {
        String name = absolute(written);
        CelType type = names.find(name);
        if (locals.containsKey(name.split("\\.", 2)[0])) {
            type = written.startsWith(".") ? type : locals.get(name);
            name = written;
        }
        if (type != null) {
            expression.setIdent(CelMutableIdent.create(name));
            references.put(expression.id(), CelReference.newBuilder().setName(name).build());
        }
        return type;
    }

    private static String absolute(String name) {
        return name.startsWith(".") ? name.substring(1) : name;
    }

    /** {@code a.b.last} for the operand {@code a.b}; empty if that isn't a name with dots. */
    private static String qualified(CelMutableExpr operand, String last) {
        String name = last;
        CelMutableExpr part = operand;
        while (name.length() < MAX_QUALIFIED_CHARACTERS
                && part.getKind() == Kind.SELECT
                && !part.select().testOnly()) {
            name = part.select().field() + "." + name;
            part = part.select().operand();
        }
        return part.getKind() == Kind.IDENT ? part.ident().name() + "." + name : "";
    }

    private CelType select(CelMutableExpr expression) {
        CelMutableSelect select = expression.select();
        if (select.testOnly()) {
            selected(expression, select.operand(), select.field(), false);
            return BOOL;
        }
        CelType named = named(expression, qualified(select.operand(), select.field()));
        return named == null
                ? selected(expression, select.operand(), select.field(), false)
                : named;
    }

    private CelType selected(
            CelMutableExpr expression, CelMutableExpr operand, String field, boolean optional) {
        CelType whole = inference.known(visit(operand));
        CelType owner = whole instanceof OptionalType ? whole.parameters().getFirst() : whole;
        CelType type = DYN;
        if (owner instanceof MapType map) {
            type = map.valueType();
        } else if (TypeNames.isObject(owner)) {
            type = field(expression.id(), owner, field);
        } else if (!madeDynamic(owner)) {
            issues.add(
                    expression.id(),
                    () -> "type '" + shown(owner) + "' does not support field selection");
        }
        return optional || whole instanceof OptionalType ? OptionalType.create(type) : type;
    }

    /** Whether the type is left to the run time. A free variable then stands for {@code dyn}. */
    private boolean madeDynamic(CelType type) {
        return Inference.isAny(type) || (Inference.isVariable(type) && inference.unify(DYN, type));
    }

    private CelType field(long id, CelType owner, String field) {
        CelType type = names.field(owner, field);
        if (type != null) {
            return type;
        }
        issues.add(
                id,
                () ->
                        owner.kind() == CelKind.STRUCT
                                ? "undefined field '" + field + "'"
                                : "unexpected failed resolution of '" + owner.name() + "'");
        return ERROR;
    }

    private CelType call(CelMutableExpr expression) {
        CelMutableCall call = expression.call();
        if (call.function().equals("_?._")) {
            refer(expression, List.of("select_optional_field"));
            String field = call.args().getLast().constant().stringValue();
            return selected(expression, call.args().getFirst(), field, true);
        }
        List<CelType> given = new ArrayList<>();
        for (CelMutableExpr argument : call.args()) {
            given.add(visit(argument));
        }
        CelMutableExpr target = call.target().orElse(null);
        String name =
                absolute(target == null ? call.function() : qualified(target, call.function()));
        if (!functions.apply(name).isEmpty()) {
            expression.setCall(CelMutableCall.create(name, call.args()));
        } else if (target != null) {
            given.addFirst(visit(target));
        }
        return switch (expression.call().function()) {
            case "_&&_", "_||_" -> logic(expression, given);
            default -> overloads(expression, given);
        };
    }

    /** Unlike other operators, these blame the operand. */
    private CelType logic(CelMutableExpr expression, List<CelType> given) {
        CelMutableCall call = expression.call();
        boolean left = expect(call.args().getFirst(), BOOL, given.getFirst());
        boolean right = expect(call.args().getLast(), BOOL, given.getLast());
        refer(expression, List.of(functions.apply(call.function()).getFirst().overloadId()));
        return left && right ? BOOL : ERROR;
    }

    private CelType overloads(CelMutableExpr expression, List<CelType> given) {
        String name = expression.call().function();
        boolean member = expression.call().target().isPresent();
        if (functions.apply(name).isEmpty()) {
            return undeclared(expression, name);
        }
        List<String> fitting = new ArrayList<>();
        CelType result = ERROR;
        for (CelOverloadDecl overload : functions.apply(name)) {
            CelType type = overload.isInstanceFunction() == member ? result(overload, given) : null;
            if (type != null) {
                result = fitting.isEmpty() || inference.same(result, type) ? type : DYN;
                fitting.add(overload.overloadId());
            }
        }
        if (fitting.isEmpty()) {
            issues.add(
                    expression.id(),
                    () ->
                            "found no matching overload for '%s' applied to '%s'"
                                    .formatted(name, signature(given, member)));
        }
        refer(expression, fitting);
        return result;
    }

    /** Null if the overload doesn't take these types. */
    private @Nullable CelType result(CelOverloadDecl overload, List<CelType> given) {
        Map<String, CelType> fresh = new HashMap<>();
        List<CelType> wanted = new ArrayList<>();
        overload.parameterTypes().forEach(type -> wanted.add(inference.instance(type, fresh)));
        CelType result = inference.instance(overload.resultType(), fresh);
        return inference.unify(given, wanted) ? inference.known(result) : null;
    }

    private String signature(List<CelType> given, boolean member) {
        List<CelType> all = given.stream().map(inference::settled).toList();
        return member
                ? shown(all.getFirst()) + "." + shown(all.subList(1, all.size()))
                : shown(all);
    }

    private void refer(CelMutableExpr call, List<String> overloads) {
        references.put(call.id(), CelReference.newBuilder().addOverloadIds(overloads).build());
    }

    private CelType list(CelMutableExpr expression) {
        Set<Integer> optional = Set.copyOf(expression.list().optionalIndices());
        CelType common = null;
        int index = 0;
        for (CelMutableExpr element : expression.list().elements()) {
            common = joined(common, entry(element, optional.contains(index++)));
        }
        return ListType.create(common == null ? inference.newVariable() : common);
    }

    private CelType map(CelMutableExpr expression) {
        CelType key = null;
        CelType value = null;
        for (CelMutableMap.Entry entry : expression.map().entries()) {
            key = joined(key, visit(entry.key()));
            value = joined(value, entry(entry.value(), entry.optionalEntry()));
        }
        return key == null || value == null
                ? MapType.create(inference.newVariable(), inference.newVariable())
                : MapType.create(key, value);
    }

    /** The type of the value that an element or entry adds. */
    private CelType entry(CelMutableExpr value, boolean optional) {
        CelType type = visit(value);
        if (optional && type instanceof OptionalType) {
            return type.parameters().getFirst();
        }
        if (optional && type.kind() != CelKind.DYN) {
            issues.mismatch(value.id(), OptionalType.create(type), type);
        }
        return type;
    }

    private CelType joined(@Nullable CelType common, CelType next) {
        if (common == null) {
            return next;
        }
        return inference.unify(common, next) ? inference.wider(common, next) : DYN;
    }

    private CelType struct(CelMutableExpr expression) {
        CelMutableStruct struct = expression.struct();
        if (!(names.find(absolute(struct.messageName())) instanceof TypeType type)) {
            return undeclared(expression, struct.messageName());
        }
        struct.setMessageName(absolute(struct.messageName()));
        if (type.type().kind() != CelKind.STRUCT) {
            issues.add(expression.id(), () -> "'" + type.type().name() + "' is not a message type");
            return ERROR;
        }
        for (CelMutableStruct.Entry entry : struct.entries()) {
            CelType given = entry(entry.value(), entry.optionalEntry());
            CelType wanted = field(entry.id(), type.type(), entry.fieldKey());
            if (!inference.unify(wanted, given)) {
                issues.add(
                        entry.id(),
                        () ->
                                "expected type of field '%s' is '%s' but provided type is '%s'"
                                        .formatted(entry.fieldKey(), shown(wanted), shown(given)));
            }
        }
        return type.type();
    }

    private CelType loop(CelMutableComprehension loop) {
        CelType range = visit(loop.iterRange());
        CelType gathered = visit(loop.accuInit());
        MapType entries = entries(loop.iterRange(), inference.known(range));
        boolean items = loop.iterVar2().isEmpty() && inference.known(range) instanceof ListType;
        CelType hiddenResult = bind(loop.accuVar(), gathered);
        CelType hiddenFirst = bind(loop.iterVar(), items ? entries.valueType() : entries.keyType());
        CelType hiddenSecond =
                bind(loop.iterVar2(), loop.iterVar2().isEmpty() ? null : entries.valueType());
        expect(loop.loopCondition(), BOOL, visit(loop.loopCondition()));
        expect(loop.loopStep(), gathered, visit(loop.loopStep()));
        bind(loop.iterVar2(), hiddenSecond);
        bind(loop.iterVar(), hiddenFirst);
        CelType result = visit(loop.result());
        bind(loop.accuVar(), hiddenResult);
        return inference.known(result);
    }

    /** The types of the indexes or keys, and of the values, that a loop goes through. */
    private MapType entries(CelMutableExpr range, CelType type) {
        if (type instanceof ListType list) {
            return MapType.create(SimpleType.INT, list.elemType());
        }
        if (type instanceof MapType map) {
            return map;
        }
        if (madeDynamic(type)) {
            return MapType.create(DYN, DYN);
        }
        issues.add(
                range.id(),
                () ->
                        "expression of type '"
                                + shown(type)
                                + "' cannot be range of a comprehension (must be list, map, or"
                                + " dynamic)");
        return MapType.create(ERROR, ERROR);
    }

    /** Sets or removes a loop's variable, and returns the type that the name had before. */
    private @Nullable CelType bind(String name, @Nullable CelType type) {
        return type == null ? locals.remove(name) : locals.put(name, type);
    }

    private boolean expect(CelMutableExpr expression, CelType wanted, CelType found) {
        boolean fits = inference.unify(wanted, found);
        if (!fits) {
            issues.mismatch(expression.id(), wanted, found);
        }
        return fits;
    }

    private CelType undeclared(CelMutableExpr expression, String name) {
        issues.add(
                expression.id(), () -> "undeclared reference to '" + name + "' (in container '')");
        return ERROR;
    }
}
