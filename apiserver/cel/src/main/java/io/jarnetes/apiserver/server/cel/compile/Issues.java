package io.jarnetes.apiserver.server.cel.compile;

import dev.cel.common.CelIssue;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats the compiler's errors as cel-go prints them. */
final class Issues {

    private static final String CANDIDATES = " (candidates: ";
    private static final String HAS = "invalid argument to has() macro";
    private static final Pattern SYNTAX =
            Pattern.compile(
                    "(no viable alternative|mismatched input|token recognition error|extraneous"
                            + " input|missing ).*",
                    Pattern.DOTALL);

    private Issues() {}

    static String text(Collection<CelIssue> issues, CelSource source) {
        List<CelIssue> sorted = new ArrayList<>(issues);
        sorted.sort(
                Comparator.comparingInt((CelIssue each) -> each.getSourceLocation().getLine())
                        .thenComparingInt(each -> each.getSourceLocation().getColumn()));
        return sorted.stream()
                .filter(each -> !each.getMessage().startsWith("Message type resolution failure"))
                .map(each -> as(each).toDisplayString(source))
                .collect(Collectors.joining("\n"));
    }

    private static CelIssue as(CelIssue issue) {
        CelSourceLocation location = issue.getSourceLocation();
        if (issue.getMessage().equals(HAS)) {
            // Go reports the position of the argument in the parentheses.
            location = CelSourceLocation.of(location.getLine(), location.getColumn() + 1);
        }
        return CelIssue.formatError(issue.getExprId(), location, message(issue.getMessage()));
    }

    private static String message(String given) {
        // Go doesn't list the overloads that would have matched.
        int candidates = given.indexOf(CANDIDATES);
        String message =
                types(candidates < 0 ? given : given.substring(0, candidates))
                        .replace("The argument must be", "argument must be");
        return SYNTAX.matcher(message).matches() ? "Syntax error: " + message : message;
    }

    /** Replaces the names of types by those that Go uses. */
    static String types(String text) {
        return text.replace("google.protobuf.Timestamp", "timestamp")
                .replace("google.protobuf.Duration", "duration")
                .replace("*error*", "!error!");
    }
}
