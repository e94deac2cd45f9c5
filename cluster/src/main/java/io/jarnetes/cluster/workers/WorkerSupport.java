package io.jarnetes.cluster.workers;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.cluster.components.WorkerLines;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.node.VolumeProvisioner;
import io.jarnetes.pki.JoinFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The component that does what kubeadm and add-ons do elsewhere. */
public final class WorkerSupport {

    private static final long PAUSE_NANOS = 250_000_000;

    private WorkerSupport() {}

    /**
     * Runs until the invocation is stopped.
     *
     * @param join null in a cluster that kubeadm has made, which gets only volumes and add-ons
     */
    public static void run(
            Path kubeconfig,
            @Nullable JoinFiles join,
            List<Worker> known,
            Set<Addon> wanted,
            Invocation invocation)
            throws IOException {
        Log log = new KlogLog(invocation.err(), false, 0, "workers.go:1");
        KubeConfig config = KubeConfig.loadAdministrator(kubeconfig, log);
        CompletableFuture<Void> failed = new CompletableFuture<>();
        Supervisor supervisor = new Supervisor(log, failed::completeExceptionally);
        ServerTime time = invocation.time();
        try (ApiClient client = ApiClient.connect(config, WorkerLines.SUPPORT);
                ServingApprover approver =
                        new ServingApprover(client, known, time, log, supervisor);
                LoadBalancers balancers = new LoadBalancers(client, time, log, supervisor);
                VolumeProvisioner volumes =
                        VolumeProvisioner.forWorkers(
                                config, /* forCourses= */ join == null, time, log, supervisor)) {
            CompletableFuture<?> end = CompletableFuture.anyOf(failed, invocation.stop());
            if (join != null
                    && retry("the cluster", () -> ClusterObjects.install(client, join), end, log)) {
                log.info("Workers can join");
                approver.start();
            }
            if (!end.isDone()) {
                volumes.start();
            }
            if (!end.isDone() && wanted.contains(Addon.LOAD_BALANCER)) {
                balancers.start();
            }
            AddonObjects addons = new AddonObjects(client, /* signedKubelets= */ join != null);
            retry("the add-ons", () -> addons.install(wanted), end, log);
            end.join();
        }
    }

    private interface Setup {
        void run() throws IOException;
    }

    /** Tries until it has succeeded; returns false if it is stopped before. */
    private static boolean retry(String what, Setup setup, CompletableFuture<?> stop, Log log)
            throws IOException {
        String lastError = "";
        while (!stop.isDone()) {
            try {
                setup.run();
                return true;
            } catch (ApiException e) {
                if (!lastError.equals(e.getMessage())) {
                    lastError = String.valueOf(e.getMessage());
                    log.info("Can't set " + what + " up yet", "err", lastError);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return false;
    }
}
