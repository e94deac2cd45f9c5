package io.jarnetes.apiserver.cel.compile;

import com.google.common.collect.ImmutableList;
import dev.cel.common.Operator;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExprFactory;
import java.util.List;
import java.util.Optional;

/**
 * The macro {@code list.sortBy(item, key)}: it binds the list, collects the keys as {@code map}
 * does, and lets the function {@code @sortByAssociatedKeys} sort the list by them.
 */
final class SortBy {

    static final String FUNCTION = "@sortByAssociatedKeys";
    static final CelMacro MACRO = CelMacro.newReceiverMacro("sortBy", 2, SortBy::expand);

    private static final String INPUT = "@__sortBy_input__";

    private SortBy() {}

    private static Optional<CelExpr> expand(
            CelMacroExprFactory factory, CelExpr target, ImmutableList<CelExpr> arguments) {
        if (List.of(Kind.CONSTANT, Kind.MAP, Kind.STRUCT).contains(target.getKind())) {
            return Macros.error(
                    factory,
                    target,
                    "sortBy can only be applied to a list, identifier, comprehension, call or"
                            + " select expression");
        }
        CelExpr variable = arguments.get(0);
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
