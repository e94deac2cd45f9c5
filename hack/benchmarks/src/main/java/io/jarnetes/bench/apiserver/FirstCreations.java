package io.jarnetes.bench.apiserver;

import io.jarnetes.bench.measure.Figures;
import io.jarnetes.bench.measure.FirstSeconds;
import io.jarnetes.bench.measure.Make;
import io.jarnetes.bench.measure.Sample;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code hack/bench first-seconds apiserver}: the creations of an API server that has just started,
 * on an empty etcd.
 */
public final class FirstCreations {
    private static final String NAMESPACE = "first";

    private final Figures figures;
    private final Path work;
    private final Path pki;
    private final EventLoopGroup loops;
    private final Make etcd;

    /**
     * @param pki the result of {@code pki init}
     */
    public FirstCreations(Figures figures, Path work, Path pki, EventLoopGroup loops, Make etcd) {
        this.figures = figures;
        this.work = work;
        this.pki = pki;
        this.loops = loops;
        this.etcd = etcd;
    }

    /**
     * @param peers none or one
     */
    public void run(Make ours, List<Make> peers) throws IOException, InterruptedException {
        FirstSeconds.compare(figures, "first.apiserver.create", ours, peers, this::measure);
    }

    private Sample measure(Make make) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(work, "life");
        try (ApiStore store = ApiStore.start(etcd, folder.resolve("etcd"));
                ApiProcess server = store.serve(make, folder.resolve("server"), pki, loops)) {
            ApiObjects.createNamespace(server, NAMESPACE);
            try (ApiRequests clients = new ApiRequests(server)) {
                return clients.runFor(
                        ApiObjects.configMaps(NAMESPACE), FirstSeconds.MILLIS, server::cpuMicros);
            }
        }
    }
}
