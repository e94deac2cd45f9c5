package io.jarnetes.cluster.up;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A specification, with what the modules above this one add to it.
 *
 * @param from is closed when it has been copied; null for an empty or an existing cluster
 * @param onStall prints why an existing cluster can't become ready, and waits for a repair
 * @param onGone may end the process, because the data directory is gone
 */
public record StartPlan(
        ClusterSpec spec,
        Tools tools,
        @Nullable InitialData from,
        Consumer<Stall> onStall,
        Consumer<String> onGone) {

    /**
     * @param programs further programs by name; real workers need {@code worker-support}
     * @param controlAddress where the control port listens
     */
    public record Tools(
            Policy policy,
            Diagnoser diagnoser,
            List<Extension> extensions,
            Map<String, Supplier<Program>> programs,
            WorkerAdvice workers,
            String controlAddress) {

        public static final Tools NONE =
                new Tools(
                        Policy.USUAL,
                        Diagnoser.NONE,
                        List.of(),
                        Map.of(),
                        WorkerAdvice.LAB,
                        ClusterSpec.LOOPBACK);
    }

    public StartPlan(ClusterSpec spec, Tools tools) {
        this(spec, tools, null, _ -> {}, _ -> {});
    }
}
