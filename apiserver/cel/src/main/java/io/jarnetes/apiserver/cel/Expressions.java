package io.jarnetes.apiserver.cel;

import io.jarnetes.apiserver.cel.compile.Checked;
import io.jarnetes.apiserver.cel.compile.Checker;
import io.jarnetes.apiserver.cel.compile.CompilationException;
import io.jarnetes.apiserver.cel.functions.Functions;
import io.jarnetes.apiserver.cel.program.Planner;
import io.jarnetes.apiserver.cel.program.Program;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Compiles expressions over certain variables. */
public final class Expressions {

    /** The functions that all expressions share; loading them takes a moment. */
    private static final class Language {
        static final Functions FUNCTIONS = Functions.kubernetes();
    }

    /** Where expressions come from, which decides how strictly they are checked. */
    private enum Origin {
        /** From an object; {@link NewExpressions} knows whether a write adds them to it. */
        OBJECT,
        STORED,
        OTHER
    }

    private record Compiled(Checked checked, Program program) {}

    private final Checker checker;
    private final Origin origin;

    private Expressions(Checker checker, Origin origin) {
        this.checker = checker;
        this.origin = origin;
    }

    /** For expressions that may use these variables. */
    public static Expressions over(Map<String, DeclaredType> variables) {
        return new Expressions(new Checker(variables, List.of(), false, false), Origin.OBJECT);
    }

    /**
     * For expressions that may use these variables, one of which can be absent.
     *
     * @param optional the name of that variable; expressions read its fields as {@code
     *     oldSelf.?spec}
     */
    public static Expressions over(Map<String, DeclaredType> variables, String optional) {
        return new Expressions(
                new Checker(variables, List.of(optional), false, false), Origin.OBJECT);
    }

    /** A copy whose expressions may create patches: {@code Object{}} and {@code JSONPatch{}}. */
    public Expressions withPatches() {
        return new Expressions(checker.withPatches(), origin);
    }

    /** A copy whose expressions may name values with {@code cel.bind}. */
    public Expressions withBindings() {
        return new Expressions(checker.withBindings(), origin);
    }

    /** A copy that treats every expression as already stored, even while a write is validated. */
    public Expressions stored() {
        return new Expressions(checker, Origin.STORED);
    }

    /** A copy that has all libraries and all checks, such as for a configuration file. */
    public Expressions strict() {
        return new Expressions(checker, Origin.OTHER);
    }

    /**
     * Checks an expression for errors.
     *
     * @throws ExpressionException with upstream's text
     */
    public Checked check(String text) throws ExpressionException {
        return compiled(text).checked();
    }

    /**
     * Compiles an expression.
     *
     * @throws ExpressionException with upstream's text
     */
    public Expression compile(String text) throws ExpressionException {
        Compiled compiled = compiled(text);
        Checked checked = compiled.checked();
        return new Expression(compiled.program(), checked.type(), checked.typeName());
    }

    private Compiled compiled(String text) throws ExpressionException {
        OptionalInt limit =
                origin == Origin.OBJECT ? NewExpressions.minorFor(text) : OptionalInt.empty();
        boolean strict = origin == Origin.OTHER || limit.isPresent();
        Checked checked;
        try {
            checked =
                    checker.check(
                            text, Language.FUNCTIONS, limit.orElse(Functions.ALL_SINCE), strict);
        } catch (CompilationException e) {
            throw new ExpressionException(ExpressionException.Kind.COMPILATION, e.getMessage());
        }
        Program program = Planner.plan(checked.tree(), Language.FUNCTIONS);
        if (strict && program.fault().isPresent()) {
            throw new ExpressionException(
                    ExpressionException.Kind.INSTANTIATION,
                    "program instantiation failed: " + program.fault().get());
        }
        return new Compiled(checked, program);
    }
}
