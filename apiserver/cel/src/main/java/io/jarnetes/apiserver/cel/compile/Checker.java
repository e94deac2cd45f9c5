package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOverloadDecl;
import io.jarnetes.apiserver.cel.functions.Functions;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Checks expressions that may use certain variables.
 *
 * @param optional names of variables that may be absent; expressions read their fields as {@code
 *     oldSelf.?spec}
 * @param patches whether expressions may create {@code Object} and {@code JSONPatch}
 * @param bindings whether they may use the macro {@code cel.bind}
 */
public record Checker(
        Map<String, DeclaredType> variables,
        List<String> optional,
        boolean patches,
        boolean bindings) {

    /** Upstream puts this before the compiler's messages. */
    public static final String FAILED = "compilation failed: ";

    private static final String ESCAPE_KEY = "jsonpatch.escapeKey";

    public Checker withPatches() {
        return new Checker(variables, optional, true, bindings);
    }

    public Checker withBindings() {
        return new Checker(variables, optional, patches, true);
    }

    /**
     * Checks an expression.
     *
     * @param minor of the Kubernetes version whose libraries it may use
     * @param strict whether to also refuse what upstream refuses although we can evaluate it
     * @throws CompilationException with upstream's words
     */
    public Checked check(String text, Functions functions, int minor, boolean strict)
            throws CompilationException {
        Map<String, List<CelOverloadDecl>> declared = functions.declarations(minor);
        Function<String, List<CelOverloadDecl>> allowed =
                name ->
                        strict && !patches && name.equals(ESCAPE_KEY)
                                ? List.of()
                                : declared.getOrDefault(name, List.of());
        boolean sortBy = declared.containsKey(SortBy.FUNCTION);
        CelAbstractSyntaxTree parsed = Syntax.parse(text, Macros.of(sortBy, bindings));
        TypeNames names = new TypeNames(variables, optional, patches);
        Issues issues = new Issues(parsed.getSource());
        CelAbstractSyntaxTree tree =
                new TypeCheck(names, allowed, new Inference(text.length()), issues).check(parsed);
        if (strict) {
            new LiteralCheck(tree, functions, issues).check();
        }
        return new Checked(tree);
    }
}
