package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.cel.functions.Formatting;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.List;
import java.util.Set;

/** Compares the verbs of a format string with the types of its arguments, if both are literals. */
final class FormatCheck {

    private static final Set<CelKind> INTEGERS = Set.of(CelKind.INT, CelKind.UINT);

    private final CelAbstractSyntaxTree tree;
    private final List<CelExpr> arguments;
    private CelExpr blamed;
    private int used;

    private FormatCheck(CelAbstractSyntaxTree tree, CelExpr call, List<CelExpr> arguments) {
        this.tree = tree;
        this.arguments = arguments;
        this.blamed = call;
    }

    static void check(CelAbstractSyntaxTree tree, CelExpr call, Issues issues) {
        CelExpr target = call.call().target().orElseThrow();
        CelExpr list = call.call().args().getFirst();
        if (target.getKind() != Kind.CONSTANT || list.getKind() != Kind.LIST) {
            return;
        }
        int count = list.list().elements().size();
        FormatCheck check = new FormatCheck(tree, call, list.list().elements());
        try {
            Formatting.interpolate(target.constant().stringValue(), count, check::clause);
        } catch (EvaluationException e) {
            issues.add(check.blamed.id(), e::getMessage);
            return;
        }
        if (check.used < count) {
            issues.add(
                    call.id(),
                    () ->
                            "too many arguments supplied to string.format (expected "
                                    + (check.used + ", got " + count + ")"));
        }
    }

    private String clause(char verb, long precision, int index) throws EvaluationException {
        used++;
        check(verb, arguments.get(index));
        return "";
    }

    private void check(char verb, CelExpr argument) throws EvaluationException {
        CelType type = tree.getTypeOrThrow(argument.id());
        if (type.kind() != CelKind.DYN && !takes(verb, type.kind())) {
            blamed = argument;
            throw Formatting.unfit(verb, type.name());
        }
        if (argument.getKind() == Kind.LIST) {
            for (CelExpr element : argument.list().elements()) {
                check(verb, element);
            }
        } else if (argument.getKind() == Kind.MAP) {
            for (CelExpr.CelMap.Entry entry : argument.map().entries()) {
                check(verb, entry.key());
                check(verb, entry.value());
            }
        }
    }

    private static boolean takes(char verb, CelKind kind) {
        return switch (verb) {
            case 'd', 'o' -> INTEGERS.contains(kind);
            case 'f', 'e' -> kind == CelKind.DOUBLE || kind == CelKind.STRING;
            case 'b' -> INTEGERS.contains(kind) || kind == CelKind.BOOL;
            case 'x', 'X' ->
                    INTEGERS.contains(kind) || kind == CelKind.STRING || kind == CelKind.BYTES;
            default -> kind != CelKind.OPAQUE && kind != CelKind.STRUCT;
        };
    }
}
