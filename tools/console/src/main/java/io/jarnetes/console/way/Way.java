package io.jarnetes.console.way;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one write, in order.
 *
 * @param reason why it wasn't observed
 * @param at the time of the first step, in milliseconds since 1970
 * @param request null unless it came through the API server
 */
record Way(
        long revision,
        boolean observed,
        @Nullable String reason,
        @Nullable Long index,
        @Nullable Long term,
        @Nullable String leader,
        @Nullable Double at,
        @Nullable Double totalMillis,
        @Nullable Author request,
        List<Step> steps) {

    record Author(String user, String userAgent, String verb, String path) {}

    /**
     * @param millis since the first step
     * @param count of watchers; null for other steps
     */
    record Step(
            String step,
            String who,
            @Nullable String peer,
            double millis,
            @Nullable Integer count,
            boolean inferred) {}

    static Way unobserved(long revision, String reason) {
        return new Way(revision, false, reason, null, null, null, null, null, null, List.of());
    }
}
