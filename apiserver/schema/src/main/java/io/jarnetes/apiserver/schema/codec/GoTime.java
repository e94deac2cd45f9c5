package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.text.GoTimestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Times as Kubernetes writes them: RFC 3339, UTC, in whole seconds or in microseconds. */
public final class GoTime {
    private static final String PLAIN = "0000-00-00T00:00:00Z";
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private GoTime() {}

    /** {@code metav1.Time}. */
    public static String seconds(Instant time) {
        return SECONDS.format(time.truncatedTo(ChronoUnit.SECONDS));
    }

    /** {@code metav1.MicroTime}. */
    public static String micros(Instant time) {
        return MICROS.format(time.truncatedTo(ChronoUnit.MICROS));
    }

    /**
     * Reads what Go's {@code time.Parse(time.RFC3339, text)} reads.
     *
     * @throws DecodeException with Go's text
     */
    public static Instant parse(String text) throws DecodeException {
        return parse(text, GoTimestamp.Layout.RFC3339);
    }

    /**
     * The seconds since 1970 of a time as {@link #seconds} writes it, without the cost of a parser;
     * {@link Long#MIN_VALUE} for every other form.
     */
    static long epochSecond(String text) {
        if (text.length() != PLAIN.length()) {
            return Long.MIN_VALUE;
        }
        for (int i = 0; i < PLAIN.length(); i++) {
            char c = text.charAt(i);
            if (PLAIN.charAt(i) == '0' ? c < '0' || c > '9' : c != PLAIN.charAt(i)) {
                return Long.MIN_VALUE;
            }
        }
        int month = digits(text, 5, 7);
        int day = digits(text, 8, 10);
        int hour = digits(text, 11, 13);
        int minute = digits(text, 14, 16);
        int second = digits(text, 17, 19);
        int year = digits(text, 0, 4);
        boolean exists = month >= 1 && month <= 12 && YearMonth.of(year, month).isValidDay(day);
        if (!exists || hour > 23 || minute > 59 || second > 59) {
            return Long.MIN_VALUE;
        }
        long days = LocalDate.of(year, month, day).toEpochDay();
        return ((days * 24 + hour) * 60 + minute) * 60 + second;
    }

    /**
     * Whether {@link #seconds} would write the time in exactly this form; false where only a parser
     * can tell.
     */
    static boolean isPlainSeconds(String text) {
        return epochSecond(text) != Long.MIN_VALUE;
    }

    /** Like {@link #isPlainSeconds}, for the form that {@link #micros} writes. */
    static boolean isPlainMicros(String text) {
        int dot = PLAIN.length() - 1;
        if (text.length() != dot + ".000000Z".length() || text.charAt(dot) != '.') {
            return false;
        }
        for (int i = dot + 1; i < text.length() - 1; i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return text.endsWith("Z") && isPlainSeconds(text.substring(0, dot) + "Z");
    }

    private static int digits(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            number = number * 10 + text.charAt(i) - '0';
        }
        return number;
    }

    static Instant parseMicro(String text) throws DecodeException {
        return parse(text, GoTimestamp.Layout.MICROS);
    }

    private static Instant parse(String text, GoTimestamp.Layout layout) throws DecodeException {
        try {
            return GoTimestamp.parse(text, layout).instant();
        } catch (IllegalArgumentException e) {
            throw new DecodeException(String.valueOf(e.getMessage()));
        }
    }

    /** Writes a client's time, unless nobody could read it again. */
    static String checked(Instant time, boolean micro) throws DecodeException {
        String text = micro ? micros(time) : seconds(time);
        if (!Character.isDigit(text.charAt(0))) {
            throw new DecodeException("the year of a time must be between 0 and 9999");
        }
        return text;
    }
}
