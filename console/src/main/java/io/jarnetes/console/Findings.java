package io.jarnetes.console;

import io.jarnetes.base.probe.Problem;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The findings of {@code jarnetes status}. The cluster is examined only when a tab asks, and all
 * tabs share the result.
 */
public final class Findings implements Feature {

    private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

    private final Supplier<List<Problem>> diagnosis;
    private final LongSupplier nanos;
    private List<Problem> last = List.of();
    private long staleAtNanos;

    /**
     * @param diagnosis may take seconds
     * @param nanos a monotonic clock
     */
    public Findings(Supplier<List<Problem>> diagnosis, LongSupplier nanos) {
        this.diagnosis = diagnosis;
        this.nanos = nanos;
        this.staleAtNanos = nanos.getAsLong();
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/findings", _ -> Map.of("findings", current()));
    }

    private synchronized List<Problem> current() {
        if (nanos.getAsLong() - staleAtNanos >= 0) {
            last = diagnosis.get();
            staleAtNanos = nanos.getAsLong() + FRESH_NANOS;
        }
        return last;
    }
}
