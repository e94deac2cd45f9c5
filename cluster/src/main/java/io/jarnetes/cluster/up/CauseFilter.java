package io.jarnetes.cluster.up;

import java.time.Duration;
import java.util.List;

/**
 * Decides when the causes of a stall are reported. A report can fail the start, so a cause must
 * appear in consecutive diagnoses, for a time that grows with the machine's load. Not thread-safe.
 */
final class CauseFilter {

    private static final Duration MINIMUM_AGE = Duration.ofSeconds(1);

    private List<String> reported = List.of();
    private List<String> latest = List.of();
    private long firstSeenNanos;

    /**
     * Takes the result of a diagnosis, and returns whether to report it.
     *
     * @param stalled false if the start is making progress again
     * @param slowdown 1 for an idle machine
     */
    boolean accept(List<String> causes, long nanos, boolean stalled, double slowdown) {
        if (!causes.equals(latest)) {
            latest = causes;
            firstSeenNanos = nanos;
        }
        boolean confirmed = stalled && nanos - firstSeenNanos >= MINIMUM_AGE.toNanos() * slowdown;
        if (causes.equals(reported) || !(confirmed || causes.isEmpty())) {
            return false;
        }
        reported = causes;
        return true;
    }
}
