package io.jarnetes.apiserver.cel.compile;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cel.common.CelIssue;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.types.CelType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * Collects the errors of one expression, and prints them as cel-go does. Each error repeats its
 * line, so without limits their text would grow with the square of the expression.
 */
final class Issues {

    /** Upstream's limits. */
    static final int MAX_SHOWN = 100;

    private static final int MAX_LINE_BYTES = 16_384;

    /** Ours: within upstream's limits, the text can still have several megabytes. */
    private static final int MAX_CHARACTERS = 1_000_000;

    private final CelSource source;
    private final List<CelIssue> kept = new ArrayList<>();
    private int count;

    Issues(CelSource source) {
        this.source = source;
    }

    /** Adds an error that has no position. */
    void add(String message) {
        add(CelSourceLocation.NONE, message);
    }

    void add(CelSourceLocation location, String message) {
        if (count++ < MAX_SHOWN) {
            kept.add(CelIssue.formatError(location, message));
        }
    }

    /**
     * Adds an error about a part of the expression.
     *
     * @param message called only if the error is kept
     */
    void add(long id, Supplier<String> message) {
        if (count < MAX_SHOWN) {
            int offset = source.getPositionsMap().getOrDefault(id, 0);
            add(source.getOffsetLocation(offset).orElse(CelSourceLocation.NONE), message.get());
        } else {
            count++;
        }
    }

    void mismatch(long id, CelType wanted, CelType found) {
        add(
                id,
                () ->
                        "expected type '%s' but found '%s'"
                                .formatted(TypeNames.shown(wanted), TypeNames.shown(found)));
    }

    void throwIfAny() throws CompilationException {
        if (count == 0) {
            return;
        }
        kept.sort(Comparator.comparing(CelIssue::getSourceLocation));
        StringJoiner text = new StringJoiner("\n", Checker.FAILED, "");
        int shown = 0;
        for (CelIssue issue : kept) {
            String error = text(issue);
            if (text.length() + error.length() > MAX_CHARACTERS) {
                break;
            }
            text.add(error);
            shown++;
        }
        if (shown < count) {
            text.add((count - shown) + " more errors were truncated");
        }
        throw new CompilationException(text.toString());
    }

    private String text(CelIssue issue) {
        int line = issue.getSourceLocation().getLine();
        int column = issue.getSourceLocation().getColumn();
        boolean quoted =
                line > 0
                        && source.getSnippet(line)
                                .filter(text -> text.getBytes(UTF_8).length <= MAX_LINE_BYTES)
                                .isPresent();
        return quoted
                ? issue.toDisplayString(source)
                : "ERROR: <input>:" + line + ":" + (column + 1) + ": " + issue.getMessage();
    }
}
