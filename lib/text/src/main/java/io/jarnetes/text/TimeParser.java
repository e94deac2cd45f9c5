package io.jarnetes.text;

import io.jarnetes.text.GoTimestamp.Layout;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;

/** Reads a time from left to right, because Go's errors name the first part that is wrong. */
final class TimeParser {
    private static final int NANO_DIGITS = 9;
    private static final int MICRO_DIGITS = 6;

    private final String text;
    private final Layout layout;
    private int at;

    TimeParser(String text, Layout layout) {
        this.text = text;
        this.layout = layout;
    }

    GoTimestamp parse() {
        int year = number("", "2006", 4);
        int month = inRange("month", number("-", "01", 2), 1, 12);
        int day = number("-", "02", 2);
        Duration time = layout == Layout.DATE ? Duration.ZERO : timeOfDay();
        int offset = layout == Layout.DATE || layout == Layout.LOCAL ? 0 : offsetMinutes();
        if (at < text.length()) {
            throw error(": extra text: " + GoDuration.shown(text.substring(at)));
        }
        inRange("day", day, 1, YearMonth.of(year, month).lengthOfMonth());
        Instant midnight = LocalDate.of(year, month, day).atStartOfDay().toInstant(ZoneOffset.UTC);
        return new GoTimestamp(midnight.plus(time.minusMinutes(offset)), offset);
    }

    private Duration timeOfDay() {
        int hour = inRange("hour", number("T", "15", 1), 0, 23);
        int minute = inRange("minute", number(":", "04", 2), 0, 59);
        int second = inRange("second", number(":", "05", 2), 0, 59);
        return Duration.ofSeconds((hour * 60L + minute) * 60 + second, nanos());
    }

    private int nanos() {
        boolean micros = layout == Layout.MICROS;
        int count =
                sees(".") || sees(",") ? digits(at + 1, micros ? MICRO_DIGITS : text.length()) : 0;
        require(!micros || count == MICRO_DIGITS, ".000000");
        int nanos = 0;
        for (int i = 1; i <= NANO_DIGITS; i++) {
            nanos = nanos * 10 + (i <= count ? text.charAt(at + i) - '0' : 0);
        }
        at += count == 0 ? 0 : count + 1;
        return nanos;
    }

    private int offsetMinutes() {
        if (sees("Z")) {
            at++;
            return 0;
        }
        String part = "Z07:00";
        require(
                at + part.length() <= text.length()
                        && text.charAt(at + 3) == ':'
                        && digits(at + 1, 2) == 2,
                part);
        int minutes = digits(at + 4, 2) == 2 ? Integer.parseInt(text, at + 4, at + 6, 10) : -1;
        inRange("time zone offset minute", minutes, -1, 60);
        int hours =
                inRange("time zone offset hour", Integer.parseInt(text, at + 1, at + 3, 10), 0, 24);
        require(minutes >= 0 && (sees("+") || sees("-")), part);
        int sign = sees("-") ? -1 : 1;
        at += part.length();
        return sign * (hours * 60 + minutes);
    }

    /** Reads a separator, and a number with at most as many digits as its part of the layout. */
    private int number(String separator, String part, int minDigits) {
        require(sees(separator), separator);
        at += separator.length();
        int count = digits(at, part.length());
        require(count >= minDigits, part);
        at += count;
        return Integer.parseInt(text, at - count, at, 10);
    }

    private int digits(int from, int max) {
        int end = from;
        while (end < text.length()
                && end - from < max
                && text.charAt(end) >= '0'
                && text.charAt(end) <= '9') {
            end++;
        }
        return end - from;
    }

    private boolean sees(String prefix) {
        return text.startsWith(prefix, at);
    }

    private int inRange(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw error(": " + name + " out of range");
        }
        return value;
    }

    private void require(boolean condition, String part) {
        if (!condition) {
            throw error(
                    " as \"%s\": cannot parse %s as \"%s\""
                            .formatted(layout.text, GoDuration.shown(text.substring(at)), part));
        }
    }

    private IllegalArgumentException error(String detail) {
        return new IllegalArgumentException("parsing time " + GoDuration.shown(text) + detail);
    }
}
