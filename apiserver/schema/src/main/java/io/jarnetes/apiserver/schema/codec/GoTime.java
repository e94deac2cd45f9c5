package io.jarnetes.apiserver.schema.codec;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times as Kubernetes writes them: RFC 3339, UTC, in whole seconds or in microseconds. */
public final class GoTime {
    private static final String LAYOUT = "2006-01-02T15:04:05Z07:00";
    private static final String MICRO_LAYOUT = "2006-01-02T15:04:05.000000Z07:00";
    private static final String PLAIN = "0000-00-00T00:00:00Z";
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /** The parts in the order in which Go looks at them, each with its layout's text. */
    private static final Pattern FORM =
            Pattern.compile(
                    "(\\d{4})-(\\d{2})-(\\d{2})T(\\d{2}):(\\d{2}):(\\d{2})(\\.\\d+)?(Z|[+-]\\d{2}:\\d{2})");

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
        return parse(text, LAYOUT);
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
        // The last days of months are left to the parser, which knows how many there are.
        boolean usual = month >= 1 && month <= 12 && day >= 1 && day <= 28;
        if (!usual || hour > 23 || minute > 59 || second > 59) {
            return Long.MIN_VALUE;
        }
        long days = LocalDate.of(digits(text, 0, 4), month, day).toEpochDay();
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
        Instant time = parse(text, MICRO_LAYOUT);
        int dot = text.indexOf('.');
        int end = dot + 1;
        while (dot >= 0 && end < text.length() && Character.isDigit(text.charAt(end))) {
            end++;
        }
        if (dot < 0 || end - dot != ".000000".length()) {
            String rest = text.substring(dot < 0 ? "2006-01-02T15:04:05".length() : dot);
            throw new DecodeException(
                    failure(text, MICRO_LAYOUT) + "cannot parse \"" + rest + "\" as \".000000\"");
        }
        return time;
    }

    private static Instant parse(String text, String layout) throws DecodeException {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            if (matcher.lookingAt()) {
                throw new DecodeException(
                        "parsing time \""
                                + text
                                + "\": extra text: \""
                                + text.substring(matcher.end())
                                + "\"");
            }
            throw new DecodeException(failure(text, layout) + mismatch(text));
        }
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw new DecodeException(
                    failure(text, layout).replaceFirst(" as .*", "") + range(matcher));
        }
    }

    private static String failure(String text, String layout) {
        return "parsing time \"" + text + "\" as \"" + layout + "\": ";
    }

    /**
     * Finds the first part of Go's layout that the text doesn't match, which Go's message names.
     */
    private static String mismatch(String text) {
        String[] layout = {"2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05"};
        int at = 0;
        for (String part : layout) {
            String there = text.substring(at, Math.min(text.length(), at + part.length()));
            boolean digits = Character.isDigit(part.charAt(0));
            boolean fits =
                    there.length() == part.length()
                            && (digits
                                    ? there.chars().allMatch(Character::isDigit)
                                    : there.equals(part));
            if (!fits) {
                return "cannot parse \"" + text.substring(at) + "\" as \"" + part + "\"";
            }
            at += part.length();
        }
        return "cannot parse \"" + text.substring(at) + "\" as \"Z07:00\"";
    }

    private static String range(Matcher matcher) {
        int month = Integer.parseInt(matcher.group(2));
        int hour = Integer.parseInt(matcher.group(4));
        int minute = Integer.parseInt(matcher.group(5));
        if (month < 1 || month > 12) {
            return ": month out of range";
        }
        if (hour > 23) {
            return ": hour out of range";
        }
        return minute > 59 ? ": minute out of range" : ": day out of range";
    }
}
