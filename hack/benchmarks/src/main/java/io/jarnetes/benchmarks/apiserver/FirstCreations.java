package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.FirstSeconds;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * {@code hack/bench first-seconds apiserver}: the creations of an API server that has just started,
 * on an empty etcd.
 */
public final class FirstCreations {
    private static final String NAMESPACE = "first";

    private FirstCreations() {}

    public static void run(Run run) throws IOException, InterruptedException {
        FirstSeconds.compare(
                run,
                Section.FIRST_CREATIONS,
                "kube-apiserver",
                "first.apiserver.create",
                "ConfigMaps that 64 clients create, on upstream's etcd,",
                (contender, millis) -> measure(run, contender, millis));
    }

    private static Sample measure(Run run, Contender contender, long millis)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(run.work(), "life");
        Contender etcd = run.programs().theirs("etcd");
        try (ApiStore store = ApiStore.start(etcd, folder.resolve("etcd"));
                ApiProcess server =
                        store.serve(contender, folder.resolve("server"), run.pki(), run.loops())) {
            ApiObjects.createNamespace(server, NAMESPACE);
            try (ApiRequests clients = new ApiRequests(server)) {
                return clients.runFor(ApiObjects.configMaps(NAMESPACE), millis, server::cpuMicros);
            }
        }
    }
}
