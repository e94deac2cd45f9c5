package io.jarnetes.launcher.workers;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.launcher.cli.OwnCommand;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.node.VolumeProvisioner;
import io.jarnetes.pki.JoinFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * {@code jarnetes worker-support}: the component that does what kubeadm and add-ons do elsewhere.
 */
public final class WorkerSupport extends OwnCommand {

    public static final String NAME = "worker-support";

    /** The last object that a new cluster gets. */
    public static final String LAST_OBJECT =
            "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/storage-provisioner";

    private static final String USAGE =
            """
            Usage: jarnetes worker-support --kubeconfig FILE --join-dir DIR [--workers NAME=ADDRESS,...]
                                           [--addons NAME,...]

            A component of `up` for real workers. It creates the bootstrap token, roles, CoreDNS and
            add-ons, approves the workers' serving certificates, and provisions volumes.
            """;

    private static final long PAUSE_NANOS = 250_000_000;

    private final Flag<String> kubeconfig =
            flags.string("kubeconfig", "", "An administrator's kubeconfig.");
    private final Flag<String> joinDir =
            flags.string("join-dir", "", "The folder `join` of the data directory.");
    private final Flag<List<String>> workers =
            flags.strings("workers", List.of(), "Workers whose serving certificates are approved.");
    private final Flag<List<String>> addons =
            flags.strings("addons", List.of(), "Add-ons to install; the others are removed.");

    public WorkerSupport() {
        super(NAME, USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws IOException {
        flagsOnly(words);
        if (kubeconfig.get().isEmpty() || joinDir.get().isEmpty()) {
            throw new UserException("`worker-support` needs --kubeconfig and --join-dir");
        }
        List<Worker> known = workers.get().stream().map(Worker::parse).toList();
        Set<Addon> wanted = Addon.parse(addons.get());
        JoinFiles join = new JoinFiles(Path.of(joinDir.get()));
        Log log = new KlogLog(invocation.err(), false, 0, "workers.go:1");
        KubeConfig config = KubeConfig.load(Path.of(kubeconfig.get()), log);
        CompletableFuture<Void> failed = new CompletableFuture<>();
        Supervisor supervisor = new Supervisor(log, failed::completeExceptionally);
        ServerTime time = invocation.time();
        try (ApiClient client = ApiClient.connect(config, NAME);
                ServingApprover approver =
                        new ServingApprover(client, known, time, log, supervisor);
                LoadBalancers balancers = new LoadBalancers(client, time, log, supervisor);
                VolumeProvisioner volumes =
                        VolumeProvisioner.forWorkers(config, time, log, supervisor)) {
            CompletableFuture<?> end = CompletableFuture.anyOf(failed, invocation.stop());
            if (retry("the cluster", () -> ClusterObjects.install(client, join), end, log)) {
                log.info("Workers can join");
                approver.start();
                volumes.start();
                if (wanted.contains(Addon.LOAD_BALANCER)) {
                    balancers.start();
                }
                retry("the add-ons", () -> new AddonObjects(client).install(wanted), end, log);
            }
            end.join();
        }
        return 0;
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
