package io.jarnetes.apiserver.cel.compile;

import static dev.cel.parser.CelStandardMacro.ALL;
import static dev.cel.parser.CelStandardMacro.EXISTS;
import static dev.cel.parser.CelStandardMacro.EXISTS_ONE;
import static dev.cel.parser.CelStandardMacro.FILTER;
import static dev.cel.parser.CelStandardMacro.MAP;
import static dev.cel.parser.CelStandardMacro.MAP_FILTER;

import dev.cel.common.CelIssue;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExpander;
import dev.cel.parser.CelMacroExprFactory;
import dev.cel.parser.CelStandardMacro;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The macros. The library expands them, after we have checked their arguments as cel-go does. */
final class Macros {

    private static final String NOT_SIMPLE = "argument must be a simple name";
    private static final String NO_IDENTIFIER = "argument is not an identifier";

    private static final List<CelMacro> ALWAYS = always();
    private static final CelMacro SORT_BY = loop(SortBy.MACRO, 1, NO_IDENTIFIER);

    private Macros() {}

    static List<CelMacro> of(boolean sortBy, boolean bindings) {
        List<CelMacro> macros = new ArrayList<>(ALWAYS);
        if (sortBy) {
            macros.add(SORT_BY);
        }
        if (bindings) {
            macros.addAll(CelExtensions.bindings().macros());
        }
        return macros;
    }

    private static List<CelMacro> always() {
        List<CelMacro> macros = new ArrayList<>(CelExtensions.optional().macros());
        macros.add(has(CelStandardMacro.HAS.getDefinition()));
        for (CelStandardMacro each : List.of(MAP, MAP_FILTER, FILTER)) {
            macros.add(loop(each.getDefinition(), 1, NO_IDENTIFIER));
        }
        for (CelStandardMacro each : List.of(ALL, EXISTS, EXISTS_ONE)) {
            macros.add(loop(each.getDefinition(), 1, NOT_SIMPLE));
        }
        CelExtensions.comprehensions()
                .macros()
                .forEach(each -> macros.add(loop(each, 2, NOT_SIMPLE)));
        return List.copyOf(macros);
    }

    private static CelMacro has(CelMacro macro) {
        CelMacroExpander checked =
                (factory, target, arguments) ->
                        arguments.getFirst().getKind() == Kind.SELECT
                                ? macro.getExpander().expandMacro(factory, target, arguments)
                                : error(
                                        factory,
                                        arguments.getFirst(),
                                        "invalid argument to has() macro");
        return CelMacro.newGlobalMacro(macro.getFunction(), 1, checked);
    }

    /**
     * @param variables how many of its first arguments name variables
     * @param complaint about such an argument that isn't a name
     */
    private static CelMacro loop(CelMacro macro, int variables, String complaint) {
        CelMacroExpander checked =
                (factory, target, arguments) ->
                        mistake(factory, arguments.subList(0, variables), complaint)
                                .or(() ->
                                        macro.getExpander()
                                                .expandMacro(factory, target, arguments));
        return CelMacro.newReceiverMacro(macro.getFunction(), macro.getArgumentCount(), checked);
    }

    private static Optional<CelExpr> mistake(
            CelMacroExprFactory factory, List<CelExpr> variables, String complaint) {
        List<String> names = new ArrayList<>();
        for (CelExpr variable : variables) {
            if (variable.getKind() != Kind.IDENT) {
                return error(factory, variable, complaint);
            }
            String name = variable.ident().name();
            if (names.contains(name)) {
                return error(factory, variable, "duplicate variable name: " + name);
            }
            if (name.equals("__result__")) {
                return error(
                        factory, variable, "iteration variable overwrites accumulator variable");
            }
            names.add(name);
        }
        return Optional.empty();
    }

    static Optional<CelExpr> error(CelMacroExprFactory factory, CelExpr at, String message) {
        // A part that has a syntax error has no position, and its error is reported already.
        return Optional.of(
                at.id() == 0
                        ? at
                        : factory.reportError(
                                CelIssue.formatError(factory.getSourceLocation(at), message)));
    }
}
