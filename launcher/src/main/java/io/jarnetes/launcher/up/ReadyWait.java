package io.jarnetes.launcher.up;

import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.Components;
import io.jarnetes.launcher.cluster.EtcdProbe;
import io.jarnetes.launcher.cluster.Readiness;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.timeout.ProgressTimeout;
import io.jarnetes.pki.PkiDirectory;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Waits until the components that were started are ready. */
public record ReadyWait(
        DataDirectory directory,
        CommandLines lines,
        UpOptions options,
        PkiDirectory pki,
        Components components) {

    /** How long a start may go without progress. */
    private static final Duration READY_LIMIT = Duration.ofSeconds(180);

    private static final long LOOK_NANOS = 10_000_000;

    /**
     * @return false if {@code stop} completes first
     * @throws UserException if a component fails, or nothing makes progress
     */
    public boolean await(CompletableFuture<Void> stop, Progress shown) {
        try (ApiProbe api = ApiProbe.administrator(lines.apiserverUrl(), pki, ApiProbe.STARTING);
                EtcdProbe etcd =
                        new EtcdProbe(
                                api, lines.etcdEndpoints(), options.insecureEtcd() ? null : pki)) {
            // Ends requests that are still waiting for an answer, so that they don't delay the
            // stop or the error.
            CompletableFuture<Object> over = CompletableFuture.anyOf(stop, components.failed());
            over.thenRun(api::close);
            over.thenRun(etcd::close);
            Readiness readiness =
                    new Readiness(api, etcd, options, lines, directory.identity(), shown);
            // Class loading counts as progress: it continues in a slow start, and stops in a
            // stuck one.
            ProgressTimeout timeout =
                    new ProgressTimeout(READY_LIMIT, () -> readiness.passed() + loadedClasses());
            while (!readiness.look()
                    || !components.waiting().isEmpty()
                    || components.failed().isDone()) {
                if (stop.isDone()) {
                    return false;
                }
                if (components.failed().isDone()) {
                    throw new UserException(components.failed().join());
                }
                if (timeout.exhausted()) {
                    throw notReady(readiness, timeout);
                }
                LockSupport.parkNanos(LOOK_NANOS);
            }
        }
        return true;
    }

    private static long loadedClasses() {
        return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
    }

    private UserException notReady(Readiness readiness, ProgressTimeout timeout) {
        String missing = readiness.missing();
        return new UserException(
                "not ready after %d s, and no longer making progress: time ran out waiting for %s; the logs are in %s"
                        .formatted(
                                timeout.waited().toSeconds(),
                                missing.isEmpty()
                                        ? String.join(", ", components.waiting())
                                        : missing,
                                directory.logs()));
    }
}
