package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.DURATION;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.cel.functions.Library.TIMESTAMP;

import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import io.jarnetes.text.GoTimestamp;
import io.jarnetes.text.GoZones;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.ToIntFunction;

/** Parts of times and durations, and arithmetic with them. */
final class TimeFunctions {

    private static final int DAYS_OF_WEEK = 7;
    private static final int NANOS_OF_MILLI = 1_000_000;
    private static final Duration SHORTEST = Duration.ofNanos(Long.MIN_VALUE);
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    private TimeFunctions() {}

    static void addTo(Library library) {
        part(library, "getFullYear", LocalDateTime::getYear);
        part(library, "getMonth", time -> time.getMonthValue() - 1);
        part(library, "getDayOfYear", time -> time.getDayOfYear() - 1);
        part(library, "getDayOfMonth", time -> time.getDayOfMonth() - 1);
        part(library, "getDate", LocalDateTime::getDayOfMonth);
        part(library, "getDayOfWeek", time -> time.getDayOfWeek().getValue() % DAYS_OF_WEEK);
        part(library, "getHours", LocalDateTime::getHour);
        part(library, "getMinutes", LocalDateTime::getMinute);
        part(library, "getSeconds", LocalDateTime::getSecond);
        part(library, "getMilliseconds", time -> time.getNano() / NANOS_OF_MILLI);
        length(library, "getHours", a -> whole(a[0], Duration.ofHours(1)));
        length(library, "getMinutes", a -> whole(a[0], Duration.ofMinutes(1)));
        length(library, "getSeconds", a -> whole(a[0], Duration.ofSeconds(1)));
        length(library, "getMilliseconds", a -> ((Duration) a[0]).toNanos() / NANOS_OF_MILLI);
        arithmetic(library);
    }

    private static void length(Library library, String name, Overload.Body body) {
        library.member(name, "duration_" + name, Library.INT, body, DURATION);
    }

    private static void part(Library library, String name, ToIntFunction<LocalDateTime> part) {
        library.member(
                        name,
                        "timestamp_" + name,
                        Library.INT,
                        a -> (long) part.applyAsInt(local(a[0], "UTC")),
                        TIMESTAMP)
                .member(
                        name,
                        "timestamp_" + name + "_in_zone",
                        Library.INT,
                        a -> (long) part.applyAsInt(local(a[0], (String) a[1])),
                        TIMESTAMP,
                        STRING);
    }

    /** The time in a zone that has a name, or an offset of any size such as {@code -8:00}. */
    private static LocalDateTime local(Object time, String zone) throws EvaluationException {
        String[] offset = zone.split(":", 2);
        if (offset.length == 1) {
            return LocalDateTime.ofInstant(instant(time), named(zone));
        }
        try {
            long minutes =
                    GoStrconv.atoi(offset[0]) * 60
                            + GoStrconv.atoi(offset[1]) * (zone.startsWith("-") ? -1 : 1);
            Duration ahead = Duration.ofNanos(minutes * Duration.ofMinutes(1).toNanos());
            return local(time, "UTC").plusSeconds(whole(ahead, Duration.ofSeconds(1)));
        } catch (NumberFormatException e) {
            throw new EvaluationException(String.valueOf(e.getMessage()));
        }
    }

    /** Only the names of the tz database count; Java would also accept Z, +02 and UTC+2. */
    private static ZoneId named(String name) throws EvaluationException {
        if (name.contains("..") || name.startsWith("/") || name.startsWith("\\")) {
            throw new EvaluationException("time: invalid location name");
        }
        return switch (name) {
            case "", "UTC" -> ZoneOffset.UTC;
            case "Local" -> ZoneId.systemDefault();
            case String known when GoZones.isName(known) -> GoZones.of(known);
            default -> throw new EvaluationException("unknown time zone " + name);
        };
    }

    private static void arithmetic(Library library) {
        library.body("_+_", a -> moved(a[0], (Duration) a[1]), TIMESTAMP, DURATION)
                .body("_+_", a -> moved(a[1], (Duration) a[0]), DURATION, TIMESTAMP)
                .body(
                        "_-_",
                        a -> moved(a[0], inRange(((Duration) a[1]).negated())),
                        TIMESTAMP,
                        DURATION)
                .body(
                        "_-_",
                        a -> inRange(Duration.between(instant(a[1]), instant(a[0]))),
                        TIMESTAMP,
                        TIMESTAMP)
                .body(
                        "_+_",
                        a -> inRange(((Duration) a[0]).plus((Duration) a[1])),
                        DURATION,
                        DURATION)
                .body(
                        "_-_",
                        a -> inRange(((Duration) a[0]).minus((Duration) a[1])),
                        DURATION,
                        DURATION)
                .body("-_", a -> inRange(((Duration) a[0]).negated()), DURATION);
    }

    private static GoTimestamp moved(Object time, Duration by) throws EvaluationException {
        return Conversions.inRange(
                new GoTimestamp(instant(time).plus(by), ((GoTimestamp) time).offsetMinutes()));
    }

    private static Instant instant(Object time) {
        return ((GoTimestamp) time).instant();
    }

    private static long whole(Object duration, Duration unit) {
        return (long) GoDuration.in((Duration) duration, unit);
    }

    /** Go's durations are nanoseconds in 64 bits. */
    private static Duration inRange(Duration duration) throws EvaluationException {
        if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
            throw new EvaluationException("integer overflow");
        }
        return duration;
    }
}
