package io.jarnetes.apiserver.server.cel.compile;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.SimpleType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares the verbs of a format string with the types of its arguments, if both are literals. */
final class FormatCheck {

    /**
     * An error.
     *
     * @param argument null if the error concerns the whole call
     */
    record Found(@Nullable CelExpr argument, String message) {}

    private record Rule(Set<CelKind> types, String text) {}

    private static final Pattern CLAUSE = Pattern.compile("%(?:%|(?:\\.[0-9]+)?([a-zA-Z]))");
    private static final Set<CelKind> NUMBERS = Set.of(CelKind.INT, CelKind.UINT);
    private static final Rule HEX =
            new Rule(
                    Set.of(CelKind.INT, CelKind.UINT, CelKind.STRING, CelKind.BYTES),
                    "only integers, byte buffers, and strings can be formatted as hex");
    private static final Map<String, Rule> RULES =
            Map.of(
                    "d",
                    new Rule(NUMBERS, "decimal clause can only be used on integers"),
                    "f",
                    new Rule(
                            Set.of(CelKind.DOUBLE, CelKind.STRING),
                            "fixed-point clause can only be used on doubles"),
                    "e",
                    new Rule(
                            Set.of(CelKind.DOUBLE, CelKind.STRING),
                            "scientific clause can only be used on doubles"),
                    "b",
                    new Rule(
                            Set.of(CelKind.INT, CelKind.UINT, CelKind.BOOL),
                            "only integers and bools can be formatted as binary"),
                    "o",
                    new Rule(NUMBERS, "octal clause can only be used on integers"),
                    "x",
                    HEX,
                    "X",
                    HEX);

    private FormatCheck() {}

    static Optional<Found> check(CelAbstractSyntaxTree tree, CelExpr.CelCall call) {
        CelExpr target = call.target().orElse(null);
        boolean written =
                target != null
                        && target.exprKind().getKind() == Kind.CONSTANT
                        && target.constant().getKind() == CelConstant.Kind.STRING_VALUE
                        && call.args().getFirst().exprKind().getKind() == Kind.LIST;
        if (target == null || !written) {
            return Optional.empty();
        }
        List<CelExpr> arguments = call.args().getFirst().list().elements();
        Matcher clauses = CLAUSE.matcher(target.constant().stringValue());
        int next = 0;
        while (clauses.find()) {
            String verb = clauses.group(1);
            if (verb == null) {
                continue;
            }
            if (next >= arguments.size()) {
                return Optional.of(new Found(null, "index " + next + " out of range"));
            }
            CelExpr argument = arguments.get(next++);
            CelType type = tree.getType(argument.id()).orElse(SimpleType.DYN);
            Rule rule = RULES.get(verb);
            if (rule != null && type.kind() != CelKind.DYN && !rule.types().contains(type.kind())) {
                return Optional.of(
                        new Found(
                                argument,
                                "error during formatting: "
                                        + rule.text()
                                        + ", was given "
                                        + Issues.types(CelTypes.format(type))));
            }
        }
        return next < arguments.size()
                ? Optional.of(
                        new Found(
                                null,
                                "too many arguments supplied to string.format (expected %d, got %d)"
                                        .formatted(next, arguments.size())))
                : Optional.empty();
    }
}
