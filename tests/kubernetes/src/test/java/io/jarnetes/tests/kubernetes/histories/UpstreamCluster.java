package io.jarnetes.tests.kubernetes.histories;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.tests.kubernetes.comparison.UpstreamProcess;
import io.jarnetes.tests.kubernetes.histories.Action.Request;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A {@link Cluster} with upstream's controller manager and scheduler, on the machine's time. */
final class UpstreamCluster implements AutoCloseable {

    private static final String KUBECONFIG =
            """
            apiVersion: v1
            kind: Config
            current-context: test
            contexts: [{name: test, context: {cluster: test, user: admin}}]
            clusters: [{name: test, cluster: {server: '%s', insecure-skip-tls-verify: true}}]
            users: [{name: admin, user: {token: admin}}]
            """;

    private final Cluster cluster;
    private final Path kubeconfig;
    private final UpstreamProcess manager;
    private final UpstreamProcess scheduler;

    UpstreamCluster(Path dir) throws IOException, FlagException {
        cluster = new Cluster(dir, new ServerTime(), Log.none());
        kubeconfig =
                Files.writeString(dir.resolve("kubeconfig"), KUBECONFIG.formatted(cluster.url()));
        manager =
                start(
                        "kube-controller-manager",
                        // It would create a folder in /usr.
                        "--flex-volume-plugin-dir=" + dir.resolve("volume-plugins"),
                        "--node-monitor-grace-period=24h",
                        "--node-monitor-period=1s",
                        // Both rely on these periods for changes that wake nobody.
                        "--pvclaimbinder-sync-period=1s",
                        "--resource-quota-sync-period=1s");
        scheduler = start("kube-scheduler");
    }

    private UpstreamProcess start(String program, String... more) throws IOException {
        List<String> args = new ArrayList<>(List.of(more));
        args.addAll(
                List.of(
                        "--kubeconfig=" + kubeconfig,
                        "--leader-elect=false",
                        "--secure-port=0",
                        "--kube-api-qps=1000",
                        "--kube-api-burst=1000"));
        Path logs = Files.createDirectories(Path.of("target/histories"));
        return new UpstreamProcess(
                UpstreamPrograms.KUBERNETES + program, args, logs.resolve(program + ".log"));
    }

    void reset() {
        Eventually.until("an empty cluster", () -> !cluster.erase());
    }

    /** See {@link Cluster#send}. */
    int send(Request request) {
        return cluster.send(request);
    }

    Journal journal() {
        return cluster.journal();
    }

    @Override
    public void close() {
        scheduler.close();
        manager.close();
        cluster.close();
    }
}
