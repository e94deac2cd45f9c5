package io.jarnetes.kubemodel;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoZones;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of a CronJob: five fields, a descriptor such as {@code @hourly}, or {@code @every
 * 1h30m}, as the standard parser of robfig/cron takes them.
 */
public final class CronSchedule {

    private static final Map<String, String> DESCRIPTORS =
            Map.of(
                    "@yearly", "0 0 1 1 *",
                    "@annually", "0 0 1 1 *",
                    "@monthly", "0 0 1 * *",
                    "@weekly", "0 0 * * 0",
                    "@daily", "0 0 * * *",
                    "@midnight", "0 0 * * *",
                    "@hourly", "0 * * * *");
    private static final String EVERY = "@every ";
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A schedule without a run in this many years never runs, such as one for February 30. */
    private static final int SEARCHED_YEARS = 5;

    private static final int MINUTE = 0;
    private static final int HOUR = 1;
    private static final int DAY = 2;
    private static final int MONTH = 3;
    private static final int WEEKDAY = 4;

    private final ZoneId zone;
    private final List<CronField> fields;

    /** The interval of {@code @every}, which has no fields. */
    private final @Nullable Duration every;

    private CronSchedule(ZoneId zone, List<CronField> fields, @Nullable Duration every) {
        this.zone = zone;
        this.fields = fields;
        this.every = every;
    }

    /**
     * Reads a schedule.
     *
     * @param zone where the fields are times of day, unless the text begins with {@code TZ=} or
     *     {@code CRON_TZ=}
     * @throws IllegalArgumentException with upstream's message
     */
    public static CronSchedule parse(String text, ZoneId zone) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("empty spec string");
        }
        String rest = text;
        ZoneId where = zone;
        if (text.startsWith("TZ=") || text.startsWith("CRON_TZ=")) {
            int blank = text.indexOf(' ');
            int end = blank < 0 ? text.length() : blank;
            where = zone(text.substring(text.indexOf('=') + 1, end));
            rest = text.substring(end).strip();
        }
        if (rest.startsWith(EVERY)) {
            return new CronSchedule(where, List.of(), every(rest));
        }
        if (rest.startsWith("@") && !DESCRIPTORS.containsKey(rest)) {
            throw new IllegalArgumentException("unrecognized descriptor: " + rest);
        }
        return new CronSchedule(where, fields(DESCRIPTORS.getOrDefault(rest, rest)), null);
    }

    private static ZoneId zone(String name) {
        try {
            return GoZones.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "provided bad location %s: unknown time zone %s".formatted(name, name), e);
        }
    }

    private static Duration every(String descriptor) {
        Duration every;
        try {
            every = GoDuration.parse(descriptor.substring(EVERY.length()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "failed to parse duration " + descriptor + ": " + e.getMessage(), e);
        }
        return every.compareTo(SECOND) < 0 ? SECOND : every.truncatedTo(ChronoUnit.SECONDS);
    }

    private static List<CronField> fields(String text) {
        String stripped = text.strip();
        List<String> words = stripped.isEmpty() ? List.of() : List.of(stripped.split("\\s+"));
        if (words.size() != CronField.BOUNDS.size()) {
            throw new IllegalArgumentException(
                    "expected exactly %d fields, found %d: [%s]"
                            .formatted(
                                    CronField.BOUNDS.size(),
                                    words.size(),
                                    String.join(" ", words)));
        }
        List<CronField> fields = new ArrayList<>();
        for (String word : words) {
            fields.add(CronField.parse(word, CronField.BOUNDS.get(fields.size())));
        }
        return List.copyOf(fields);
    }

    /** The first run after a moment; empty if there is none. */
    public Optional<Instant> next(Instant after) {
        if (every != null) {
            return Optional.of(after.truncatedTo(ChronoUnit.SECONDS).plus(every));
        }
        ZonedDateTime at = skip(after.atZone(zone), ChronoUnit.MINUTES);
        int lastYear = at.getYear() + SEARCHED_YEARS;
        while (at.getYear() <= lastYear) {
            if (!fields.get(MONTH).has(at.getMonthValue())) {
                at = skip(at, ChronoUnit.MONTHS);
            } else if (!runsOn(at)) {
                at = skip(at, ChronoUnit.DAYS);
            } else if (!fields.get(HOUR).has(at.getHour())) {
                at = skip(at, ChronoUnit.HOURS);
            } else if (!fields.get(MINUTE).has(at.getMinute())) {
                at = skip(at, ChronoUnit.MINUTES);
            } else {
                return Optional.of(at.toInstant());
            }
        }
        return Optional.empty();
    }

    /**
     * The start of the next minute, hour, day or month, or the moment when the clocks change if
     * that comes first. Up to that moment the offset is fixed, so every step moves forward, and
     * none passes over a time that the clocks show twice.
     */
    private ZonedDateTime skip(ZonedDateTime from, ChronoUnit unit) {
        LocalDateTime local = from.toLocalDateTime();
        LocalDateTime start =
                unit == ChronoUnit.MONTHS
                        ? local.toLocalDate().withDayOfMonth(1).atStartOfDay()
                        : local.truncatedTo(unit);
        Instant next = start.plus(1, unit).toInstant(from.getOffset());
        ZoneOffsetTransition change = zone.getRules().nextTransition(from.toInstant());
        boolean changesFirst = change != null && change.getInstant().isBefore(next);
        return (changesFirst ? change.getInstant() : next).atZone(zone);
    }

    /**
     * When both the day and the weekday are restricted, it is enough if one matches, as in every
     * cron.
     */
    private boolean runsOn(ZonedDateTime date) {
        CronField days = fields.get(DAY);
        CronField weekdays = fields.get(WEEKDAY);
        boolean day = days.has(date.getDayOfMonth());
        boolean weekday = weekdays.has(date.getDayOfWeek().getValue() % 7);
        return days.any() || weekdays.any() ? day && weekday : day || weekday;
    }
}
