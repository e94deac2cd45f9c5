package io.jarnetes.text.regexp;

import org.jspecify.annotations.Nullable;

/** An expression's text, and the position up to which it has been read. */
final class Source {
    static final int END = -1;

    final String text;
    int at;

    Source(String text) {
        this.text = text;
    }

    int peek() {
        return at < text.length() ? text.codePointAt(at) : END;
    }

    int next() {
        int c = peek();
        at += c == END ? 0 : Character.charCount(c);
        return c;
    }

    boolean sees(String prefix) {
        return text.startsWith(prefix, at);
    }

    boolean take(String prefix) {
        boolean seen = sees(prefix);
        at += seen ? prefix.length() : 0;
        return seen;
    }

    /**
     * Reads past a delimiter and returns the text before it; without one, reads all and returns
     * null.
     */
    @Nullable String until(String delimiter) {
        int from = at;
        int end = text.indexOf(delimiter, from);
        at = end < 0 ? text.length() : end + delimiter.length();
        return end < 0 ? null : text.substring(from, end);
    }

    /** An error that shows what was read since a position. */
    RegexpException error(String problem, int from) {
        return new RegexpException(problem, text.substring(from, at));
    }

    /** An error that shows the whole expression. */
    RegexpException error(String problem) {
        return new RegexpException(problem, text);
    }
}
