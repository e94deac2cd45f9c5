package io.jarnetes.console;

import io.jarnetes.base.probe.Problem;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.raft.MemberFault;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The findings of {@code jarnetes status}. The cluster is examined only when a tab asks, and all
 * tabs share the result.
 */
public final class Findings implements Feature {

    /**
     * @param faults those that there were when the examination began. The page shows no findings
     *     beside other faults
     */
    record Result(List<MemberFault> faults, List<Problem> findings) {}

    private final Supplier<List<MemberFault>> faults;
    private final SharedResult<Result> result;

    /**
     * @param diagnosis may take seconds
     * @param nanos a monotonic clock
     */
    public Findings(
            Supplier<List<Problem>> diagnosis,
            Supplier<List<MemberFault>> faults,
            LongSupplier nanos) {
        this.faults = faults;
        result = new SharedResult<>(() -> new Result(faults.get(), diagnosis.get()), nanos);
    }

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/findings", _ -> current());
    }

    private Result current() {
        result.forgetIf(last -> !last.faults().equals(faults.get()));
        return result.get();
    }
}
