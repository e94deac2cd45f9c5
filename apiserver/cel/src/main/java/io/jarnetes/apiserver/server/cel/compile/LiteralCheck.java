package io.jarnetes.apiserver.server.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import io.jarnetes.apiserver.server.regexp.GoRegexp;
import io.jarnetes.apiserver.server.regexp.RegexpException;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoTimestamp;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports literals that would fail when they are used: invalid durations, times and regular
 * expressions, and lists and maps of mixed types.
 */
final class LiteralCheck {

    private final CelAbstractSyntaxTree tree;
    private final CelSource source;
    private final List<CelIssue> issues = new ArrayList<>();
    private String expression = "";

    private LiteralCheck(CelAbstractSyntaxTree tree, CelSource source) {
        this.tree = tree;
        this.source = source;
    }

    /**
     * Checks all literals.
     *
     * @throws CompilationException in upstream's words
     */
    static void check(CelAbstractSyntaxTree tree, CelSource source) throws CompilationException {
        LiteralCheck check = new LiteralCheck(tree, source);
        check.visit(tree.getExpr(), false);
        if (!check.issues.isEmpty()) {
            throw new CompilationException(Checker.FAILED + Issues.text(check.issues, source));
        }
        if (!check.expression.isEmpty()) {
            // Upstream compiles regular expressions in a later step, so the message is another one.
            throw new CompilationException("program instantiation failed: " + check.expression);
        }
    }

    /**
     * @param formatted whether it is an argument of {@code format}, which accepts mixed types
     */
    private void visit(CelExpr expression, boolean formatted) {
        switch (expression.exprKind().getKind()) {
            case SELECT -> visit(expression.select().operand(), formatted);
            case CALL -> {
                CelExpr.CelCall call = expression.call();
                boolean within = formatted || call.function().equals("format");
                call.target().ifPresent(target -> visit(target, within));
                call.args().forEach(argument -> visit(argument, within));
                call(expression, call);
            }
            case LIST -> {
                List<CelExpr> elements = expression.list().elements();
                elements.forEach(element -> visit(element, formatted));
                if (!formatted && expression.list().optionalIndices().isEmpty()) {
                    sameTypes(elements, true);
                }
            }
            case MAP -> {
                List<CelExpr.CelMap.Entry> entries = expression.map().entries();
                for (CelExpr.CelMap.Entry each : entries) {
                    visit(each.key(), formatted);
                    visit(each.value(), formatted);
                }
                if (!formatted && entries.stream().noneMatch(CelExpr.CelMap.Entry::optionalEntry)) {
                    sameTypes(entries.stream().map(CelExpr.CelMap.Entry::key).toList(), false);
                    sameTypes(entries.stream().map(CelExpr.CelMap.Entry::value).toList(), false);
                }
            }
            case STRUCT ->
                    expression.struct().entries().forEach(each -> visit(each.value(), formatted));
            case COMPREHENSION -> {
                CelExpr.CelComprehension loop = expression.comprehension();
                for (CelExpr part :
                        List.of(
                                loop.iterRange(),
                                loop.accuInit(),
                                loop.loopCondition(),
                                loop.loopStep(),
                                loop.result())) {
                    visit(part, formatted);
                }
            }
            case CONSTANT, IDENT, NOT_SET -> {}
        }
    }

    private void sameTypes(List<CelExpr> values, boolean firstOnly) {
        CelType wanted = null;
        for (CelExpr value : values) {
            CelType type = tree.getType(value.id()).orElse(null);
            if (wanted == null || type == null) {
                wanted = type;
            } else if (!wanted.equals(type)) {
                report(
                        value,
                        "expected type '"
                                + Issues.types(CelTypes.format(wanted))
                                + "' but found '"
                                + Issues.types(CelTypes.format(type))
                                + "'");
                if (firstOnly) {
                    return;
                }
            }
        }
    }

    private void call(CelExpr expression, CelExpr.CelCall call) {
        if (call.function().equals("format")) {
            FormatCheck.check(tree, call)
                    .ifPresent(found ->
                            report(
                                    found.argument() == null ? expression : found.argument(),
                                    found.message()));
        }
        String text = text(call);
        if (text == null) {
            return;
        }
        try {
            switch (call.function()) {
                case "duration" -> GoDuration.parse(text);
                case "timestamp" -> GoTimestamp.parse(text, GoTimestamp.Layout.RFC3339);
                case "matches" -> GoRegexp.compile(text);
                case "find", "findAll" -> {
                    try {
                        GoRegexp.compile(text);
                    } catch (RegexpException e) {
                        this.expression = String.valueOf(e.getMessage());
                    }
                }
                default -> {}
            }
        } catch (IllegalArgumentException e) {
            report(call.args().getFirst(), "invalid " + call.function() + " argument");
        }
    }

    private static @Nullable String text(CelExpr.CelCall call) {
        if (call.args().isEmpty()) {
            return null;
        }
        CelExpr first = call.args().getFirst();
        boolean text =
                first.exprKind().getKind() == CelExpr.ExprKind.Kind.CONSTANT
                        && first.constant().getKind() == CelConstant.Kind.STRING_VALUE;
        return text ? first.constant().stringValue() : null;
    }

    private void report(CelExpr expression, String message) {
        int position = tree.getSource().getPositionsMap().getOrDefault(expression.id(), 0);
        CelSourceLocation location =
                source.getOffsetLocation(position).orElse(CelSourceLocation.NONE);
        issues.add(CelIssue.formatError(expression.id(), location, message));
    }
}
