package io.jarnetes.node;

import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Which lines of a container's log a client wants.
 *
 * @param since older lines are left out; null for all lines
 * @param tailLines how many of the last lines are sent; null for all
 * @param limitBytes after which the log is cut off; null for no limit
 */
record LogOptions(
        boolean previous,
        boolean follow,
        boolean timestamps,
        @Nullable Instant since,
        @Nullable Long tailLines,
        @Nullable Long limitBytes) {

    /**
     * @throws IllegalArgumentException for an invalid value
     */
    static LogOptions of(Map<String, List<String>> query, Instant now) {
        UnaryOperator<String> text = name -> query.getOrDefault(name, List.of("")).getFirst();
        Predicate<String> flag = name -> List.of("true", "1").contains(text.apply(name));
        Long seconds = number(text.apply("sinceSeconds"));
        return new LogOptions(
                flag.test("previous"),
                flag.test("follow"),
                flag.test("timestamps"),
                seconds == null
                        ? time(text.apply("sinceTime"))
                        : now.minusSeconds(Math.min(seconds, now.getEpochSecond())),
                number(text.apply("tailLines")),
                number(text.apply("limitBytes")));
    }

    private static @Nullable Long number(String text) {
        if (text.isEmpty()) {
            return null;
        }
        long number = GoStrconv.parseInt(text, 10);
        if (number < 0) {
            throw new IllegalArgumentException(text + " must be greater than or equal to 0");
        }
        return number;
    }

    private static @Nullable Instant time(String text) {
        try {
            return text.isEmpty() ? null : Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("invalid sinceTime " + GoQuote.of(text), e);
        }
    }

    /** The options for lines that come later, after so many bytes were sent. */
    LogOptions after(int sentBytes) {
        return new LogOptions(
                previous,
                follow,
                timestamps,
                null,
                null,
                limitBytes == null ? null : limitBytes - sentBytes);
    }

    boolean isExhausted() {
        return limitBytes != null && limitBytes <= 0;
    }
}
