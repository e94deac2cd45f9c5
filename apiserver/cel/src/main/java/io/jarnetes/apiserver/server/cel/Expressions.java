package io.jarnetes.apiserver.server.cel;

import io.jarnetes.apiserver.server.cel.compile.Checked;
import io.jarnetes.apiserver.server.cel.compile.Checker;
import io.jarnetes.apiserver.server.cel.compile.CompilationException;
import io.jarnetes.apiserver.server.cel.functions.Functions;
import io.jarnetes.apiserver.server.cel.program.Planner;
import io.jarnetes.apiserver.server.cel.types.DeclaredType;
import java.util.List;
import java.util.Map;

/** Compiles expressions over certain variables. */
public final class Expressions {

    /** The parts that all expressions share; loading them takes a moment. */
    private static final class Language {
        static final Functions FUNCTIONS = Functions.kubernetes();
        static final Checker CHECKER = Checker.of(FUNCTIONS);
    }

    private final Checker checker;

    /** Whether all libraries are allowed despite {@link NewExpressions}. */
    private final boolean stored;

    private Expressions(Checker checker, boolean stored) {
        this.stored = stored;
        this.checker = checker;
    }

    /** For expressions that may use these variables. */
    public static Expressions over(Map<String, DeclaredType> variables) {
        return new Expressions(Language.CHECKER.with(variables, List.of()), false);
    }

    /**
     * For expressions that may use these variables, one of which can be absent.
     *
     * @param optional the name of that variable; expressions read its fields as {@code
     *     oldSelf.?spec}
     */
    public static Expressions over(Map<String, DeclaredType> variables, String optional) {
        return new Expressions(Language.CHECKER.with(variables, List.of(optional)), false);
    }

    /** A copy whose expressions may create patches: {@code Object{}} and {@code JSONPatch{}}. */
    public Expressions withPatches() {
        return new Expressions(checker.withPatches(), stored);
    }

    /** A copy whose expressions may name values with {@code cel.bind}. */
    public Expressions withBindings() {
        return new Expressions(checker.withBindings(), stored);
    }

    /** A copy that has all libraries, even while a write is validated. */
    public Expressions stored() {
        return new Expressions(checker, true);
    }

    /**
     * Checks an expression for errors.
     *
     * @throws ExpressionException with upstream's text
     */
    public Checked check(String text) throws ExpressionException {
        try {
            return checker.check(
                    text, stored ? Functions.ALL_SINCE : NewExpressions.minorFor(text));
        } catch (CompilationException e) {
            throw new ExpressionException(ExpressionException.Kind.COMPILATION, e.getMessage());
        }
    }

    /**
     * Compiles an expression.
     *
     * @throws ExpressionException with upstream's text
     */
    public Expression compile(String text) throws ExpressionException {
        Checked checked = check(text);
        return new Expression(
                Planner.plan(checked.tree(), Language.FUNCTIONS),
                checked.type(),
                checked.typeName());
    }
}
