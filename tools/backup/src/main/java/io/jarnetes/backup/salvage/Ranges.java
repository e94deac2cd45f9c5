package io.jarnetes.backup.salvage;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** A set of revisions. Both ends belong to a range. */
final class Ranges {
    /** Above all revisions, and small enough to calculate with. */
    static final long END = 1L << 61;

    /** Beyond this many, a new range is merged with the one before it. */
    private static final int MOST_RANGES = 100_000;

    private final NavigableMap<Long, Long> ends = new TreeMap<>();

    void add(long from, long to) {
        if (from <= to) {
            Long before = ends.size() < MOST_RANGES ? null : ends.floorKey(from);
            long start = before == null ? from : before;
            remove(start, to);
            ends.put(start, to);
        }
    }

    void addAll(Ranges other) {
        other.ends.forEach(this::add);
    }

    void remove(long from, long to) {
        while (overlaps(from, to)) {
            Map.Entry<Long, Long> range = Objects.requireNonNull(ends.floorEntry(to));
            ends.remove(range.getKey());
            if (range.getKey() < from) {
                ends.put(range.getKey(), from - 1);
            }
            if (range.getValue() > to) {
                ends.put(to + 1, range.getValue());
            }
        }
    }

    boolean overlaps(long from, long to) {
        Map.Entry<Long, Long> range = from <= to ? ends.floorEntry(to) : null;
        return range != null && range.getValue() >= from;
    }
}
