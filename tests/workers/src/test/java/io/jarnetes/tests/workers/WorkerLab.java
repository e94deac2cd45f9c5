package io.jarnetes.tests.workers;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lab {@code compose/09-workers}, in a folder and on ports of its own, without a way out. With
 * {@code -Dworkers.lab=FOLDER} it is the lab that runs in that folder, which is left running.
 */
public final class WorkerLab implements AutoCloseable {

    /** Every worker has this image. */
    public static final String BUSYBOX = "localhost/busybox:1";

    private static final Path LABS = Checkout.path("compose");

    private static final String VARIABLES =
            """
            OFFLINE=true
            REGISTRY_MIRROR=http://127.0.0.1:5000
            APISERVER_PORT=%d
            ETCD_1_PORT=%d
            ETCD_2_PORT=%d
            ETCD_3_PORT=%d
            NODE_PORT=%d
            """;

    /**
     * Docker would pass unknown names on to the host's resolver. No route leads to this one. The
     * API server reaches the Pods of worker-2 as with {@code up --workers}, so that both ways are
     * tested.
     */
    private static final String OVERRIDE =
            """
            services:
              network: {dns: 192.0.2.1}
              worker-1: {dns: 192.0.2.1}
              worker-2: {dns: 192.0.2.1, environment: [POD_PROXY=true]}
            """;

    private final Path folder;
    private final boolean owned;

    private WorkerLab(Path folder, boolean owned) {
        this.folder = folder;
        this.owned = owned;
    }

    static WorkerLab open() {
        String running = System.getProperty("workers.lab");
        if (running != null) {
            return new WorkerLab(Path.of(running).toAbsolutePath(), false);
        }
        WorkerLab lab = new WorkerLab(copy(), true);
        try {
            lab.awaitReady();
            return lab;
        } catch (AssertionError | RuntimeException e) {
            lab.close();
            throw e;
        }
    }

    private static Path copy() {
        try {
            Path folder = Files.createTempDirectory("workers");
            Files.writeString(
                    folder.resolve("compose.yaml"),
                    Files.readString(LABS.resolve("09-workers/compose.yaml"))
                            .replace("context: ..", "context: " + LABS));
            Files.writeString(folder.resolve("compose.override.yaml"), OVERRIDE);
            Files.writeString(
                    folder.resolve(".env"), VARIABLES.formatted(TestPorts.take(5).toArray()));
            // The control plane runs as the folder's owner, and users aren't root.
            if (Files.getAttribute(folder, "unix:uid").equals(0)) {
                Files.setAttribute(folder, "unix:uid", 12345);
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the containers that don't run, and waits for both workers and for DNS. */
    public void awaitReady() {
        compose("up --wait --no-build --no-recreate");
        kubectl("wait", "--for=condition=Ready", "node/worker-1", "node/worker-2", "--timeout=5m");
        kubectl("-n", "kube-system", "rollout", "status", "daemonset/coredns", "--timeout=5m");
    }

    /** In this folder, {@code docker compose} works without any variable. */
    public Path folder() {
        return folder;
    }

    /** The name of the lab's Docker network. */
    public String network() {
        return folder.getFileName() + "_default";
    }

    public Path kubeconfig() {
        return folder.resolve("jarnetes-data/pki/admin.kubeconfig");
    }

    /** A shell on the host, whose kubectl is the lab's administrator. */
    public Tools tools() {
        return Tools.of(Map.of("KUBECONFIG", kubeconfig().toString())).patient();
    }

    /** Runs kubectl, which must succeed, and returns its output. */
    public String kubectl(String... arguments) {
        return tools().ok(
                        Stream.of(arguments)
                                .map(WorkerLab::quoted)
                                .collect(Collectors.joining(" ", "kubectl ", "")));
    }

    /** Runs {@code docker compose} with the rest of a shell's command line; it must succeed. */
    public String compose(String line) {
        return tools().ok("cd " + quoted(folder.toString()) + " && docker compose " + line);
    }

    /** Creates a namespace unless it exists, waits until it admits Pods, and returns its name. */
    public String namespace(String name) {
        tools().ok("kubectl create namespace %1$s || kubectl get namespace %1$s".formatted(name));
        kubectl("-n", name, "wait", "--for=create", "serviceaccount/default", "--timeout=5m");
        return name;
    }

    /** The engine's ID of a service's container. */
    public String container(String service) {
        return compose("ps --all --quiet " + service).strip();
    }

    /** Loads one of the engine's images into both workers, as users do. */
    public void load(String image) {
        compose("run --rm -T tools jarnetes load " + quoted(image));
    }

    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Keeps the containers' logs in {@code target/workers.log}. */
    @Override
    public void close() {
        if (!owned) {
            return;
        }
        Path log = Path.of("target/workers.log").toAbsolutePath();
        compose("logs --no-color > " + quoted(log.toString()) + " || true");
        compose("down --volumes --remove-orphans");
        tools().ok("rm -rf " + quoted(folder.toString()));
    }
}
