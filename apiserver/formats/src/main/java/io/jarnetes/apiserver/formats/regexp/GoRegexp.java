package io.jarnetes.apiserver.formats.regexp;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A regular expression of Go's package {@code regexp}. Groups capture nothing. A search that takes
 * too long ends with a {@link RegexpException}.
 */
public final class GoRegexp {
    private static final Duration MAX_SEARCH_TIME = Duration.ofSeconds(10);
    private static final String UNCLOSED = "missing closing )";

    private final String expression;
    private final Scan.Result scanned;
    private final Duration searchTime;

    /** Soft, because a schema can be full of programs that are far larger than their text. */
    private volatile SoftReference<Pattern> program;

    GoRegexp(String expression, Duration searchTime) {
        this.expression = expression;
        this.searchTime = searchTime;
        this.scanned = Scan.of(expression);
        this.program = DeepStack.call(scanned.size(), () -> new SoftReference<>(newProgram()));
    }

    /**
     * @throws RegexpException if it is invalid or too large
     */
    public static GoRegexp compile(String expression) {
        return new GoRegexp(expression, MAX_SEARCH_TIME);
    }

    /** Go reports the first error, so one in the text before the scan's refusal wins. */
    private Pattern newProgram() {
        RegexpException refusal = scanned.refusal();
        try {
            Pattern pattern = Pattern.compile(scanned.safeText());
            if (refusal != null) {
                throw refusal;
            }
            return pattern;
        } catch (PatternSyntaxException e) {
            if (!e.getDescription().equals(UNCLOSED)) {
                throw new RegexpException(e.getDescription(), e.getPattern());
            }
            throw refusal != null ? refusal : new RegexpException(UNCLOSED, expression);
        }
    }

    private Pattern program() {
        Pattern pattern = program.get();
        if (pattern == null) {
            pattern = newProgram();
            program = new SoftReference<>(pattern);
        }
        return pattern;
    }

    private <T> T search(String text, Function<Matcher, T> how) {
        return DeepStack.call(
                scanned.size(),
                () -> how.apply(program().matcher(new TimedText(text, searchTime))));
    }

    /** Whether some part of the text matches. */
    public boolean occursIn(String text) {
        return search(text, Matcher::find);
    }

    /**
     * Successive matches. An empty match directly after another match doesn't count.
     *
     * @param limit the highest number of results
     */
    public List<String> findAll(String text, long limit) {
        return search(text, matcher -> matches(matcher, text, limit));
    }

    private static List<String> matches(Matcher matcher, String text, long limit) {
        List<String> found = new ArrayList<>();
        int lastEnd = -1;
        int from = 0;
        while (found.size() < limit && lastEnd < text.length() && matcher.find(from)) {
            if (matcher.end() != lastEnd) {
                found.add(matcher.group());
            }
            lastEnd = matcher.end();
            boolean stuck = lastEnd == from && from < text.length();
            from = stuck ? text.offsetByCodePoints(from, 1) : lastEnd;
        }
        return found;
    }

    @Override
    public String toString() {
        return expression;
    }
}
