package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import io.jarnetes.apiserver.cel.functions.Functions;
import io.jarnetes.apiserver.cel.program.Planner;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import java.util.List;
import java.util.Set;

/**
 * Reports literals that would fail when they are used: invalid durations, times and regular
 * expressions, and lists and maps of mixed types.
 */
final class LiteralCheck {

    private final CelAbstractSyntaxTree tree;
    private final Functions functions;
    private final Issues issues;

    LiteralCheck(CelAbstractSyntaxTree tree, Functions functions, Issues issues) {
        this.tree = tree;
        this.functions = functions;
        this.issues = issues;
    }

    void check() throws CompilationException {
        visit(tree.getExpr(), false);
        issues.throwIfAny();
    }

    /**
     * @param formatted whether it is an argument of {@code format}, which accepts mixed types
     */
    private void visit(CelExpr expression, boolean formatted) {
        boolean format =
                expression.getKind() == Kind.CALL && expression.call().function().equals("format");
        for (CelExpr part : Syntax.parts(expression).toList()) {
            visit(part, formatted || format);
        }
        if (format) {
            FormatCheck.check(tree, expression, issues);
        } else if (expression.getKind() == Kind.CALL) {
            call(expression.call());
        } else if (expression.getKind() == Kind.LIST && !formatted) {
            sameElements(expression.list());
        } else if (expression.getKind() == Kind.MAP && !formatted) {
            sameEntries(expression.map().entries());
        } else if (expression.getKind() == Kind.CONSTANT
                && Planner.constant(expression.constant()) instanceof Double number
                && number.isInfinite()) {
            issues.add(expression.id(), () -> "invalid double literal");
        }
    }

    /** Reports only the first element that differs. */
    private void sameElements(CelExpr.CelList list) {
        Set<Integer> optional = Set.copyOf(list.optionalIndices());
        List<CelExpr> elements = list.elements();
        for (int i = 1; i < elements.size(); i++) {
            CelType wanted = type(elements.getFirst(), optional.contains(0));
            if (!has(elements.get(i), optional.contains(i), wanted)) {
                return;
            }
        }
    }

    private void sameEntries(List<CelExpr.CelMap.Entry> entries) {
        for (CelExpr.CelMap.Entry each : entries) {
            CelExpr.CelMap.Entry first = entries.getFirst();
            has(each.key(), false, type(first.key(), false));
            has(each.value(), each.optionalEntry(), type(first.value(), first.optionalEntry()));
        }
    }

    /** Reports a value that has another type. */
    private boolean has(CelExpr value, boolean optional, CelType wanted) {
        CelType type = type(value, optional);
        boolean same = wanted.equals(type);
        if (!same) {
            issues.mismatch(value.id(), wanted, type);
        }
        return same;
    }

    private CelType type(CelExpr value, boolean optional) {
        CelType type = tree.getTypeOrThrow(value.id());
        return optional && type instanceof OptionalType ? type.parameters().getFirst() : type;
    }

    private void call(CelExpr.CelCall call) {
        if (call.args().isEmpty() || call.args().getFirst().getKind() != Kind.CONSTANT) {
            return;
        }
        CelExpr first = call.args().getFirst();
        Object value = Planner.constant(first.constant());
        try {
            switch (call.function()) {
                case "duration", "timestamp" -> functions.find(call.function()).call(value);
                // In matches(text, regexp), upstream takes the text for the regular expression.
                case "matches" -> GoRegexp.compile((String) value);
                default -> {}
            }
        } catch (EvaluationException | RegexpException e) {
            issues.add(first.id(), () -> "invalid " + call.function() + " argument");
        }
    }
}
