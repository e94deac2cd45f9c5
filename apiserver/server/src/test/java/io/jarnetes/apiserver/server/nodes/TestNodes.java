package io.jarnetes.apiserver.server.nodes;

import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import java.time.Duration;
import java.util.Set;

/** The settings of a server without flags for kubelets and front proxies. */
public final class TestNodes {

    public static final Forwarding FORWARDING = new Forwarding(_ -> false);

    private TestNodes() {}

    public static NodeRoutes routes(Listers listers, String... simulated) {
        KubeletConfig config =
                new KubeletConfig(
                        null,
                        null,
                        null,
                        KubeletConfig.ADDRESS_TYPES,
                        10250,
                        Duration.ofSeconds(30),
                        Set.of(simulated),
                        false,
                        Set.of());
        return new NodeRoutes(
                listers, config, new KubeletTls(config, () -> null), false, WorkerAdvice.LAB);
    }
}
