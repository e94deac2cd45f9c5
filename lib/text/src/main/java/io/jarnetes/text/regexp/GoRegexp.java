package io.jarnetes.text.regexp;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A regular expression of Go's package {@code regexp}. Groups capture nothing. */
public final class GoRegexp {
    /**
     * Counted repetitions can make a program hundreds of times longer than its text. Such a program
     * is written anew for each search, so that a schema full of them doesn't fill the memory.
     */
    private static final int KEPT_INSTRUCTIONS_PER_CHARACTER = 16;

    private final String expression;
    private final Supplier<Instructions> program;

    private GoRegexp(String expression, Supplier<Instructions> program) {
        this.expression = expression;
        this.program = program;
    }

    /**
     * @throws RegexpException if it is invalid or too large
     */
    public static GoRegexp compile(String expression) {
        Term term = TermParser.parse(expression);
        if (term.size() > (long) KEPT_INSTRUCTIONS_PER_CHARACTER * expression.length()) {
            return new GoRegexp(expression, () -> new Instructions(term));
        }
        Instructions kept = new Instructions(term);
        return new GoRegexp(expression, () -> kept);
    }

    /** Whether some part of the text matches. */
    public boolean occursIn(String text) {
        return new Search(program.get(), text).find(0, true);
    }

    /**
     * Successive matches. An empty match directly after another match doesn't count.
     *
     * @param limit the highest number of results
     */
    public List<String> findAll(String text, long limit) {
        Search search = new Search(program.get(), text);
        List<String> found = new ArrayList<>();
        int lastEnd = -1;
        int from = 0;
        while (found.size() < limit && from <= text.length() && search.find(from, false)) {
            if (search.end() != lastEnd) {
                found.add(text.substring(search.start(), search.end()));
            }
            lastEnd = search.end();
            from = lastEnd > from ? lastEnd : search.after(from);
        }
        return found;
    }

    @Override
    public String toString() {
        return expression;
    }
}
