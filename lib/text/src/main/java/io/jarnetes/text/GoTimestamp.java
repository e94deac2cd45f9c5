package io.jarnetes.text;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An instant, and the offset from UTC with which it is written. Two are equal if their instants
 * are. Go allows offsets up to 25 hours, which {@link java.time.OffsetDateTime} can't hold.
 */
public record GoTimestamp(Instant instant, int offsetMinutes) {

    /** The forms of RFC 3339 that Kubernetes reads. */
    public enum Layout {
        DATE("2006-01-02"),
        LOCAL("2006-01-02T15:04:05"),
        RFC3339("2006-01-02T15:04:05Z07:00"),
        MICROS("2006-01-02T15:04:05.000000Z07:00");

        final String text;

        Layout(String text) {
            this.text = text;
        }
    }

    /**
     * Go's {@code time.Parse}; a time without an offset is in UTC.
     *
     * @throws IllegalArgumentException with Go's message
     */
    public static GoTimestamp parse(String text, Layout layout) {
        return new TimeParser(text, layout).parse();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GoTimestamp time && instant.equals(time.instant);
    }

    @Override
    public int hashCode() {
        return instant.hashCode();
    }

    /** RFC 3339, with as many digits of the fraction as needed. */
    @Override
    public String toString() {
        LocalDateTime local =
                LocalDateTime.ofInstant(instant, ZoneOffset.UTC).plusMinutes(offsetMinutes);
        int minutes = Math.abs(offsetMinutes);
        String zone =
                String.format(
                        Locale.ROOT,
                        "%s%02d:%02d",
                        offsetMinutes < 0 ? "-" : "+",
                        minutes / 60,
                        minutes % 60);
        // Java writes a plus before the year 10000.
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local).replace("+", "")
                + (minutes == 0 ? "Z" : zone);
    }
}
