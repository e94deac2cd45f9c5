package io.jarnetes.console;

import io.jarnetes.base.probe.Problem;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The findings of {@code jarnetes status}. The cluster is examined only when a tab asks, and all
 * tabs share the result.
 */
public final class Findings implements Feature {

    private final SharedResult<List<Problem>> findings;

    /**
     * @param diagnosis may take seconds
     * @param nanos a monotonic clock
     */
    public Findings(Supplier<List<Problem>> diagnosis, LongSupplier nanos) {
        findings = new SharedResult<>(diagnosis, nanos);
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/findings", _ -> Map.of("findings", findings.get()));
    }
}
