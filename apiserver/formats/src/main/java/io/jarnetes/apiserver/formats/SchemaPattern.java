package io.jarnetes.apiserver.formats;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import org.jspecify.annotations.Nullable;

/**
 * The {@code pattern} of a schema. An invalid one, which a stored definition may have, matches
 * nothing.
 */
public final class SchemaPattern {
    private final @Nullable GoRegexp regexp;
    private final String shown;

    private SchemaPattern(@Nullable GoRegexp regexp, String shown) {
        this.regexp = regexp;
        this.shown = shown;
    }

    public static SchemaPattern of(String expression) {
        try {
            return new SchemaPattern(GoRegexp.compile(expression), expression);
        } catch (RegexpException e) {
            return new SchemaPattern(
                    null, expression + ", but pattern is invalid: " + e.getMessage());
        }
    }

    public boolean occursIn(String text) {
        try {
            return regexp != null && regexp.occursIn(text);
        } catch (RegexpException e) {
            // "No match" would let the value pass a schema's "not".
            throw ApiException.badRequest(e.getMessage() + ": " + shown);
        }
    }

    /** What upstream's message has after "should match". */
    @Override
    public String toString() {
        return shown;
    }
}
