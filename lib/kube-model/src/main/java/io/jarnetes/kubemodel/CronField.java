package io.jarnetes.kubemodel;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One field of a {@link CronSchedule}: ranges with steps, separated by commas. Empty items between
 * commas are skipped.
 *
 * @param values a bit for each value that the field names
 * @param any whether it allows any value, by {@code *} or {@code ?} without a step
 */
record CronField(long values, boolean any) {

    /** The values that a field may have, and their names. */
    record Bounds(int min, int max, Map<String, Integer> names) {}

    /** For minute, hour, day, month and weekday, in the order of the fields. */
    static final List<Bounds> BOUNDS =
            List.of(
                    new Bounds(0, 59, Map.of()),
                    new Bounds(0, 23, Map.of()),
                    new Bounds(1, 31, Map.of()),
                    new Bounds(
                            1,
                            12,
                            Map.ofEntries(
                                    Map.entry("jan", 1),
                                    Map.entry("feb", 2),
                                    Map.entry("mar", 3),
                                    Map.entry("apr", 4),
                                    Map.entry("may", 5),
                                    Map.entry("jun", 6),
                                    Map.entry("jul", 7),
                                    Map.entry("aug", 8),
                                    Map.entry("sep", 9),
                                    Map.entry("oct", 10),
                                    Map.entry("nov", 11),
                                    Map.entry("dec", 12))),
                    new Bounds(
                            0,
                            6,
                            Map.of(
                                    "sun", 0, "mon", 1, "tue", 2, "wed", 3, "thu", 4, "fri", 5,
                                    "sat", 6)));

    static CronField parse(String text, Bounds bounds) {
        long values = 0;
        boolean any = false;
        for (String range : text.split(",")) {
            if (!range.isEmpty()) {
                CronField part = range(range, bounds);
                values |= part.values;
                any |= part.any;
            }
        }
        return new CronField(values, any);
    }

    boolean has(int value) {
        return (values & 1L << value) != 0;
    }

    /** Parses {@code 5}, {@code 1-5} or {@code *}, with a step or without: {@code 1-5/2}. */
    private static CronField range(String text, Bounds bounds) {
        String[] rangeAndStep = text.split("/", -1);
        String[] ends = rangeAndStep[0].split("-", -1);
        boolean open = ends[0].equals("*") || ends[0].equals("?");
        long start = bounds.min;
        long end = bounds.max;
        if (!open) {
            start = number(ends[0], bounds.names);
            if (ends.length > 2) {
                throw new IllegalArgumentException("too many hyphens: " + text);
            }
            end = ends.length == 2 ? number(ends[1], bounds.names) : start;
        }
        if (rangeAndStep.length > 2) {
            throw new IllegalArgumentException("too many slashes: " + text);
        }
        long step = 1;
        if (rangeAndStep.length == 2) {
            step = number(rangeAndStep[1], Map.of());
            // A single number with a step is a range up to the highest value.
            end = ends.length == 1 ? bounds.max : end;
        }
        check(text, bounds, start, end, step);
        long values = 0;
        for (long value = start; value <= end; value += step) {
            values |= 1L << value;
        }
        return new CronField(values, open && step == 1);
    }

    private static void check(String text, Bounds bounds, long start, long end, long step) {
        String complaint = null;
        if (start < bounds.min) {
            complaint = "beginning of range (%d) below minimum (%d)".formatted(start, bounds.min);
        } else if (end > bounds.max) {
            complaint = "end of range (%d) above maximum (%d)".formatted(end, bounds.max);
        } else if (start > end) {
            complaint = "beginning of range (%d) beyond end of range (%d)".formatted(start, end);
        } else if (step == 0) {
            complaint = "step of range should be a positive number";
        }
        if (complaint != null) {
            throw new IllegalArgumentException(complaint + ": " + text);
        }
    }

    private static long number(String text, Map<String, Integer> names) {
        Integer named = names.get(text.toLowerCase(Locale.ROOT));
        if (named != null) {
            return named;
        }
        if (!text.matches("[+-]?[0-9]{1,18}")) {
            throw new IllegalArgumentException(
                    "failed to parse int from %s: strconv.Atoi: parsing \"%s\": invalid syntax"
                            .formatted(text, text));
        }
        long number = Long.parseLong(text);
        if (number < 0) {
            throw new IllegalArgumentException(
                    "negative number (%d) not allowed: %s".formatted(number, text));
        }
        return number;
    }
}
