package io.jarnetes.apiserver.server.cel.compile;

import dev.cel.checker.CelStandardDeclarations.StandardFunction;
import dev.cel.common.CelFunctionDecl;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The functions that an expression may call. For each expression, the library declares all
 * functions that it is given again and compares them with one another, which takes ten times longer
 * than checking the expression itself. So it is given only those whose names occur in the
 * expression.
 */
record Vocabulary(List<StandardFunction> standard, List<CelFunctionDecl> own) {

    /** Functions that macros expand to. */
    private static final Set<String> ALWAYS =
            Set.of(
                    "_&&_",
                    "_||_",
                    "!_",
                    "_?_:_",
                    "_==_",
                    "_+_",
                    "_[_]",
                    "@in",
                    "@not_strictly_false",
                    "dyn");

    static Vocabulary of(String expression, List<CelFunctionDecl> known) {
        return new Vocabulary(
                Arrays.stream(StandardFunction.values())
                        .filter(each -> isNamed(each.functionName(), expression))
                        .toList(),
                known.stream().filter(each -> isNamed(each.name(), expression)).toList());
    }

    private static boolean isNamed(String function, String expression) {
        if (function.equals(SortBy.FUNCTION)) {
            return expression.contains(SortBy.NAME);
        }
        boolean operator = function.startsWith("_") || function.endsWith("_");
        String written =
                operator
                        ? function.replace("_", "")
                        : function.substring(function.lastIndexOf('.') + 1);
        return ALWAYS.contains(function) || expression.contains(written);
    }
}
