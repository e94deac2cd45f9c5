package io.jarnetes.apiserver.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.internal.CelCodePointArray;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelParser;
import dev.cel.parser.CelParserFactory;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses an expression with cel-java, and reports its errors in the words of cel-go. */
final class Syntax {

    /** Both libraries have these limits. */
    private static final int MAX_LEVELS = 250;

    private static final int MAX_RECOVERIES = 30;

    /** Later steps recurse over the tree, and one pair of parentheses can add a dozen levels. */
    private static final int MAX_TREE_LEVELS = 500;

    /** Both libraries use ANTLR with the same grammar, so they share these messages. */
    private static final Pattern GRAMMAR =
            Pattern.compile(
                    "no viable alternative|mismatched input|token recognition error|extraneous"
                            + " input|missing ");

    private static final Pattern KEYWORD_AS_FIELD =
            Pattern.compile("no viable alternative at input '.(true|false|null)'");

    private static final Pattern RAW_STRING =
            Pattern.compile("(?s)[bB]?([rR])('''|\"\"\"|['\"]).*?\\2");

    private static final Map<String, String> OTHER_WORDS =
            Map.of(
                    "cel.bind() variable name must be a simple identifier",
                    "cel.bind() variable names must be simple identifiers");

    private static final String TOO_DEEP = "Expression recursion limit";
    private static final String TOO_MANY = "More than";
    private static final String INPUT = "<input>";

    private Syntax() {}

    static CelAbstractSyntaxTree parse(String text, List<CelMacro> macros)
            throws CompilationException {
        CelOptions options =
                CelOptions.current()
                        .enableOptionalSyntax(true)
                        .enableReservedIds(true)
                        .enableQuotedIdentifierSyntax(true)
                        .maxParseRecursionDepth(MAX_LEVELS)
                        .maxParseErrorRecoveryLimit(MAX_RECOVERIES)
                        .build();
        CelParser parser =
                CelParserFactory.standardCelParserBuilder()
                        .setOptions(options)
                        .addMacros(macros)
                        .build();
        CelValidationResult result = parser.parse(text, INPUT);
        String plain = withoutRefusedRawStrings(text, result);
        if (!plain.equals(text)) {
            result = parser.parse(plain, INPUT);
        }
        Issues issues = new Issues(result.getSource());
        report(result.getErrors(), result.getSource(), issues);
        issues.throwIfAny();
        CelAbstractSyntaxTree tree;
        try {
            tree = result.getAst();
        } catch (CelValidationException e) {
            throw new IllegalStateException("the parser failed without an error", e);
        }
        if (levels(tree.getExpr()) > MAX_TREE_LEVELS) {
            issues.add("max recursion depth exceeded");
        }
        issues.throwIfAny();
        return tree;
    }

    private static int levels(CelExpr root) {
        int levels = 0;
        for (List<CelExpr> level = List.of(root); !level.isEmpty(); levels++) {
            level = level.stream().flatMap(Syntax::parts).toList();
        }
        return levels;
    }

    /** The expressions that one is made of. */
    static Stream<CelExpr> parts(CelExpr expression) {
        return switch (expression.getKind()) {
            case SELECT -> Stream.of(expression.select().operand());
            case CALL ->
                    Stream.concat(
                            expression.call().target().stream(), expression.call().args().stream());
            case LIST -> expression.list().elements().stream();
            case MAP ->
                    expression.map().entries().stream()
                            .flatMap(entry -> Stream.of(entry.key(), entry.value()));
            case STRUCT -> expression.struct().entries().stream().map(entry -> entry.value());
            case COMPREHENSION -> {
                CelExpr.CelComprehension loop = expression.comprehension();
                yield Stream.of(
                        loop.iterRange(),
                        loop.accuInit(),
                        loop.loopCondition(),
                        loop.loopStep(),
                        loop.result());
            }
            case CONSTANT, IDENT, NOT_SET -> Stream.of();
        };
    }

    /** Only the library refuses a raw string that ends with a backslash, such as {@code r'\'}. */
    private static String withoutRefusedRawStrings(String text, CelValidationResult result) {
        StringBuilder plain = new StringBuilder();
        Matcher raw = RAW_STRING.matcher(text);
        int copied = 0;
        int index = 0;
        int offset = 0;
        for (CelIssue error : result.getErrors()) {
            if (isAboutLiteral(error)) {
                int next = offset(error, result.getSource());
                index = text.offsetByCodePoints(index, next - offset);
                offset = next;
                if (index >= copied && raw.region(index, text.length()).lookingAt()) {
                    plain.append(text, copied, raw.start(1));
                    plain.append(text.substring(raw.end(1), raw.end()).replace("\\", "\\\\"));
                    copied = raw.end();
                }
            }
        }
        return plain.append(text, copied, text.length()).toString();
    }

    /** Only these and the two about limits are in the library's or Java's own words. */
    private static boolean isAboutLiteral(CelIssue error) {
        String message = error.getMessage();
        return Character.isUpperCase(message.charAt(0))
                && !message.startsWith(TOO_DEEP)
                && !message.startsWith(TOO_MANY);
    }

    private static int offset(CelIssue error, CelSource source) {
        return source.getLocationOffset(error.getSourceLocation()).orElseThrow();
    }

    private static void report(List<CelIssue> errors, CelSource source, Issues issues) {
        int syntaxErrors = 0;
        for (CelIssue error : errors) {
            String message = error.getMessage();
            CelSourceLocation at = error.getSourceLocation();
            if (GRAMMAR.matcher(message).lookingAt()) {
                issues.add(at, "Syntax error: " + grammar(message));
                // Upstream's parser gives up here.
                if (++syntaxErrors > Issues.MAX_SHOWN) {
                    break;
                }
            } else if (message.startsWith(TOO_DEEP)) {
                issues.add("expression recursion limit exceeded: " + MAX_LEVELS);
            } else if (message.startsWith(TOO_MANY)) {
                issues.add(
                        at,
                        "Syntax error: error recovery attempt limit exceeded: " + MAX_RECOVERIES);
            } else if (isAboutLiteral(error)) {
                issues.add(at, literal(error, source));
            } else {
                issues.add(at, OTHER_WORDS.getOrDefault(message, message));
            }
        }
    }

    private static String grammar(String message) {
        // The library doubles each percent sign.
        return KEYWORD_AS_FIELD
                .matcher(message.replace("%%", "%"))
                .replaceAll("mismatched input '$1' expecting IDENTIFIER");
    }

    private static String literal(CelIssue error, CelSource source) {
        CelCodePointArray text = source.getContent();
        int start = offset(error, source);
        int end = start;
        while (end < text.size() && Character.isLetterOrDigit(text.get(end))) {
            end++;
        }
        if (text.get(start) == '-' || Character.isDigit(text.get(start))) {
            boolean unsigned = end > start && Character.toLowerCase(text.get(end - 1)) == 'u';
            return unsigned ? "invalid uint literal" : "invalid int literal";
        }
        return error.getMessage().equals("Invalid unicode code point")
                ? "invalid unicode code point"
                : "unable to unescape string";
    }
}
