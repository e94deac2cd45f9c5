package io.jarnetes.apiserver.formats;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import io.jarnetes.text.GoTimestamp;
import io.jarnetes.text.GoTimestamp.Layout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What formatted strings mean. Invalid ones cause an {@link IllegalArgumentException} with
 * upstream's message.
 */
public final class FormatValues {
    private static final Pattern AMOUNT =
            Pattern.compile("(?<!\\d)(\\d++)[ \\t\\n\\f\\r]*+([A-Za-zµ]+)");

    private record Unit(Pattern names, Duration length) {
        Unit(String names, Duration length) {
            this(Pattern.compile(names, Pattern.CASE_INSENSITIVE), length);
        }
    }

    private static final List<Unit> UNITS =
            List.of(
                    new Unit("ns|nano.*", Duration.ofNanos(1)),
                    new Unit("us|µs|micro.*", Duration.ofNanos(1000)),
                    new Unit("ms|milli.*", Duration.ofMillis(1)),
                    new Unit("s|sec.*", Duration.ofSeconds(1)),
                    new Unit("m|min.*", Duration.ofMinutes(1)),
                    new Unit("h|hr|hour.*", Duration.ofHours(1)),
                    new Unit("d|day.*", Duration.ofDays(1)),
                    new Unit("w|wk|week.*", Duration.ofDays(7)));

    private FormatValues() {}

    /** A duration of Go, or any text with amounts such as {@code 30d} or {@code 2 weeks}. */
    public static Duration duration(String text) {
        try {
            return GoDuration.parse(text);
        } catch (IllegalArgumentException e) {
            return sumOfAmounts(text);
        }
    }

    /** As upstream, this ignores all other text, signs included, and lets the sum overflow. */
    private static Duration sumOfAmounts(String text) {
        long nanos = 0;
        boolean found = false;
        for (Matcher amount = AMOUNT.matcher(text); amount.find(); ) {
            long count = GoStrconv.atoi(amount.group(1));
            for (Unit unit : UNITS) {
                if (unit.names().matcher(amount.group(2)).matches()) {
                    nanos += count * unit.length().toNanos();
                    found = true;
                }
            }
        }
        if (!found) {
            throw new IllegalArgumentException("unable to parse " + text + " as duration");
        }
        return Duration.ofNanos(nanos);
    }

    /** A time with or without an offset; the empty text is the beginning of 1970. */
    public static GoTimestamp dateTime(String text) {
        try {
            return text.isEmpty()
                    ? new GoTimestamp(Instant.EPOCH, 0)
                    : GoTimestamp.parse(text, Layout.RFC3339);
        } catch (IllegalArgumentException e) {
            return GoTimestamp.parse(text, Layout.LOCAL);
        }
    }
}
