package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.base.FreePorts;
import io.jarnetes.benchmarks.apiserver.ApiReader;
import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code up} with one real worker, and further API servers on the same etcd. */
final class WorkerCluster extends Cluster {

    private static final Pattern VOLUMES = Pattern.compile("--filter=label=[^)\\s]+");
    private static final Pattern ETCD = Pattern.compile("ETCDCTL_ENDPOINTS='?([^'\\s]+)");

    /** The paths are relative to the folder. */
    private static final String APISERVER =
            """
            --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none
            --authorization-mode=Node,RBAC --service-cluster-ip-range=10.0.0.0/24
            --client-ca-file=@ca.crt --encryption-provider-config=@encryption-config.yaml
            --tls-cert-file=@kube-api-server.crt --tls-private-key-file=@kube-api-server.key
            --etcd-cafile=@etcd/ca.crt --etcd-certfile=@apiserver-etcd-client.crt
            --etcd-keyfile=@apiserver-etcd-client.key
            --service-account-issuer=https://kubernetes.default.svc.cluster.local
            --service-account-key-file=@service-accounts.crt
            --service-account-signing-key-file=@service-accounts.key
            --kubelet-certificate-authority=@ca.crt --kubelet-preferred-address-types=InternalIP
            --kubelet-client-certificate=@apiserver-kubelet-client.crt
            --kubelet-client-key=@apiserver-kubelet-client.key
            """
                    .replace("@", "data/pki/");

    private @Nullable Path log;

    /** An API server in a process of its own. */
    record Server(boolean ours, String url, long pid) {}

    /**
     * The folder is always the same, so that {@code up} removes what a killed run has left in
     * Docker.
     */
    WorkerCluster(Run run) throws IOException {
        super(run, run.programs().cache().resolve("streams"), 1, 0);
        Folders.delete(Files.createDirectories(folder.resolve("data")));
    }

    @Override
    double start() throws IOException, InterruptedException {
        long began = System.nanoTime();
        log =
                spawn(
                        "up",
                        Processes.plus(
                                up(),
                                "--workers=1",
                                "--isolate-workers",
                                "--worker-image=jarnetes-worker"));
        awaitLine(log, "\nready in");
        return Processes.millisSince(began);
    }

    Server addServer(Contender program, boolean ours) throws IOException, InterruptedException {
        String etcd =
                ETCD.matcher(Files.readString(folder.resolve("data/jarnetes.env")))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        int port = FreePorts.take(1).getFirst();
        List<String> command =
                Processes.plus(program.command(), APISERVER.strip().split("\\s+", -1));
        spawn(
                "kube-apiserver",
                Processes.plus(command, "--etcd-servers=" + etcd, "--secure-port=" + port));
        Server server = new Server(ours, "https://127.0.0.1:" + port, lastPid());
        try (ApiReader api = new ApiReader(run.loops(), folder.resolve("data/pki"), port)) {
            await("/readyz", 200, () -> api.get("/readyz").isPresent());
        }
        return server;
    }

    /** Removes the worker with its volume, and the folder. */
    void remove() throws IOException, InterruptedException {
        kill();
        Matcher filter = VOLUMES.matcher(log == null ? "" : Files.readString(log));
        if (!filter.find()) {
            // It never became ready. hack/bench stops what is left, and the logs stay.
            return;
        }
        Processes.output(
                Processes.plus(
                        run.programs().ours("stop").command(),
                        "--data-dir=" + folder.resolve("data")));
        String volume = Processes.output(List.of("docker", "volume", "ls", "-q", filter.group()));
        Processes.output(List.of("docker", "volume", "rm", volume));
        Folders.delete(folder);
    }
}
