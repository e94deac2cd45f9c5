package io.jarnetes.apiserver.server.cel.compile;

import dev.cel.checker.CelStandardDeclarations;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelSource;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import io.jarnetes.apiserver.server.cel.functions.Functions;
import io.jarnetes.apiserver.server.cel.types.DeclaredType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Checks expressions that may use certain variables. */
public final class Checker {

    /** Expressions can combine functions in ever new ways. */
    private static final int MAX_COMPILERS = 1_000;

    private static final CelOptions OPTIONS =
            CelOptions.current()
                    .enableHeterogeneousNumericComparisons(true)
                    .enableOptionalSyntax(true)
                    .enableReservedIds(true)
                    .build();

    /** Upstream puts this before the compiler's messages. */
    public static final String FAILED = "compilation failed: ";

    /**
     * Types of objects in a schema are named by their path below this name. {@code self} and {@code
     * oldSelf} share these types, so the name must not look like a path into either of them.
     */
    private static final String UNNAMED = "selfType";

    private final CelCompiler base;
    private final Map<String, DeclaredType> variables;
    private final List<String> optional;
    private final boolean patches;
    private final Functions functions;
    private final Map<Vocabulary, CelCompiler> compilers = new ConcurrentHashMap<>();

    private Checker(
            CelCompiler base,
            Functions functions,
            Map<String, DeclaredType> variables,
            List<String> optional,
            boolean patches) {
        this.base = base;
        this.functions = functions;
        this.variables = variables;
        this.optional = optional;
        this.patches = patches;
    }

    /** A checker that knows functions, but no variables. */
    public static Checker of(Functions functions) {
        CelCompilerBuilder builder =
                CelCompilerFactory.standardCelCompilerBuilder()
                        .setOptions(OPTIONS)
                        .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                        .addLibraries(CelExtensions.optional(), CelExtensions.comprehensions());
        return new Checker(builder.build(), functions, Map.of(), List.of(), false);
    }

    /**
     * The same with variables.
     *
     * @param optional names of variables that may be absent; expressions read their fields as
     *     {@code oldSelf.?spec}
     */
    public Checker with(Map<String, DeclaredType> declared, List<String> optional) {
        return new Checker(base, functions, declared, optional, patches);
    }

    /**
     * A copy that also accepts expressions that create patches, with {@code Object} and {@code
     * JSONPatch}.
     */
    public Checker withPatches() {
        return new Checker(base, functions, variables, optional, true);
    }

    /** A copy that also knows the macro {@code cel.bind}. */
    public Checker withBindings() {
        CelCompiler extended =
                base.toCompilerBuilder().addLibraries(CelExtensions.bindings()).build();
        return new Checker(extended, functions, variables, optional, patches);
    }

    /**
     * Checks an expression.
     *
     * @param minor of the Kubernetes version whose libraries it may use
     * @throws CompilationException with upstream's words
     */
    public Checked check(String text, int minor) throws CompilationException {
        Vocabulary named = Vocabulary.of(text, functions.declarations(minor));
        if (compilers.size() > MAX_COMPILERS) {
            compilers.clear();
        }
        // Patches may have any fields, and their names come from the expression.
        CelCompiler compiler =
                patches
                        ? compiler(named, text)
                        : compilers.computeIfAbsent(named, same -> compiler(named, ""));
        CelValidationResult result = compiler.compile(text);
        CelSource source = CelSource.newBuilder(text).setDescription("<input>").build();
        try {
            CelAbstractSyntaxTree tree = result.getAst();
            LiteralCheck.check(tree, source);
            return new Checked(tree);
        } catch (CelValidationException e) {
            throw new CompilationException(FAILED + Issues.text(result.getErrors(), source));
        }
    }

    /**
     * @param patches the expression, if it may create patches; otherwise empty
     */
    private CelCompiler compiler(Vocabulary named, String patches) {
        TypeNames types = new TypeNames(patches);
        CelCompilerBuilder builder =
                base.toCompilerBuilder()
                        .setTypeProvider(types)
                        .setStandardEnvironmentEnabled(false)
                        .setStandardDeclarations(
                                CelStandardDeclarations.newBuilder()
                                        .includeFunctions(named.standard())
                                        .build())
                        .addFunctionDeclarations(named.own());
        if (named.own().stream().anyMatch(each -> each.name().equals(SortBy.FUNCTION))) {
            builder.addLibraries(new SortBy());
        }
        variables.forEach((name, type) -> {
            CelType known = types.of(type, UNNAMED);
            builder.addVar(name, optional.contains(name) ? OptionalType.create(known) : known);
        });
        return builder.build();
    }
}
