package io.jarnetes.apiserver.server.cel.compile;

import com.google.common.collect.ImmutableList;
import dev.cel.checker.CelCheckerBuilder;
import dev.cel.common.CelIssue;
import dev.cel.common.Operator;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.compiler.CelCompilerLibrary;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExprFactory;
import dev.cel.parser.CelParserBuilder;
import java.util.Optional;

/**
 * The macro {@code list.sortBy(item, key)}: it binds the list, collects the keys as {@code map}
 * does, and lets the function {@code @sortByAssociatedKeys} sort the list by them.
 */
final class SortBy implements CelCompilerLibrary {

    static final String NAME = "sortBy";
    static final String FUNCTION = "@sortByAssociatedKeys";

    private static final String INPUT = "@__sortBy_input__";

    @Override
    public void setParserOptions(CelParserBuilder parser) {
        parser.addMacros(CelMacro.newReceiverMacro(NAME, 2, SortBy::expand));
    }

    @Override
    public void setCheckerOptions(CelCheckerBuilder checker) {}

    private static Optional<CelExpr> expand(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> arguments) {
        CelExpr variable = arguments.get(0);
        if (variable.exprKind().getKind() != Kind.IDENT) {
            return Optional.of(
                    factory.reportError(
                            CelIssue.formatError(
                                    factory.getSourceLocation(variable),
                                    "argument is not an identifier")));
        }
        String gathered = factory.getAccumulatorVarName();
        CelExpr keys =
                factory.fold(
                        variable.ident().name(),
                        factory.newIdentifier(INPUT),
                        gathered,
                        factory.newList(),
                        factory.newBoolLiteral(true),
                        factory.newGlobalCall(
                                Operator.ADD.getFunction(),
                                factory.newIdentifier(gathered),
                                factory.newList(arguments.get(1))),
                        factory.newIdentifier(gathered));
        CelExpr sorted = factory.newReceiverCall(FUNCTION, factory.newIdentifier(INPUT), keys);
        return Optional.of(
                factory.fold(
                        "#unused",
                        factory.newList(),
                        INPUT,
                        target,
                        factory.newBoolLiteral(false),
                        factory.newIdentifier(INPUT),
                        sorted));
    }
}
