package io.jarnetes.controllermanager.autoscaling;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What one autoscaler has recently recommended and done. */
final class History {

    /** The longest period that the API accepts for a scaling policy. */
    private static final Duration LONGEST_PERIOD = Duration.ofMinutes(30);

    private record Change(Instant time, int replicas) {}

    /** When each number of replicas was last recommended. */
    private final Map<Integer, Instant> recommended = new HashMap<>();

    private final List<Change> changes = new ArrayList<>();

    /** Whether it has scaled to zero, which its status may not say yet if the write has failed. */
    boolean scaledToZero;

    History(int replicas, Instant now) {
        recommended.put(replicas, now);
    }

    /**
     * @param keep how long recommendations are needed
     */
    void recommend(int replicas, Instant now, Duration keep) {
        recommended.values().removeIf(time -> time.isBefore(now.minus(keep)));
        recommended.put(replicas, now);
    }

    IntStream recommendedAfter(Instant time) {
        return recommended.entrySet().stream()
                .filter(entry -> entry.getValue().isAfter(time))
                .mapToInt(Map.Entry::getKey);
    }

    /**
     * @param replicas how many were added; negative if some were removed
     */
    void scaled(int replicas, Instant now) {
        changes.removeIf(change -> change.time().isBefore(now.minus(LONGEST_PERIOD)));
        changes.add(new Change(now, replicas));
    }

    long addedAfter(Instant time) {
        return changes.stream()
                .filter(change -> change.time().isAfter(time))
                .mapToLong(Change::replicas)
                .sum();
    }
}
