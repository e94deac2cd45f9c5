package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes control plane with controllers and simulated nodes, for tests.
 *
 * <pre>{@code
 * try (JarnetesCluster cluster = JarnetesCluster.start()) {
 *     Deployment web = cluster.client().resource(deployment).create();
 *     cluster.awaitReady(web);
 * }
 * }</pre>
 */
public final class JarnetesCluster implements AutoCloseable {

    /**
     * The time limit of {@link #awaitReady(HasMetadata)} and {@link #awaitDeleted(HasMetadata)}.
     */
    public static final Duration PATIENCE = Duration.ofSeconds(60);

    /**
     * How long the control plane may print nothing. It says when its own time runs out, which
     * depends on its progress and on the machine's load, so this limit is only for one that hangs.
     */
    static final Duration SILENCE_LIMIT = Duration.ofMinutes(12);

    /** The snapshot that every cluster starts with. */
    static final String START = "start";

    private final Path dir;
    private final Path kubeconfig;
    private final ServerRuntime runtime;
    private final ClusterSettings settings;
    private final ServerProcess server;
    private final KubernetesClientImpl admin;
    private final Set<String> testNamespaces = ConcurrentHashMap.newKeySet();
    private final OperatorAccess operators;
    private final Runnable sharedWarning =
            Warnings.once(
                    "close() does nothing on a cluster that test classes share, or on its client, so"
                            + " watches and informers go on. Stop them yourself, or use"
                            + " @JarnetesTest(exclusive = true).");
    private volatile boolean closed;
    private volatile boolean shared;

    /** What {@link #client} returns. Guarded by this. */
    private @Nullable KubernetesClient client;

    JarnetesCluster(
            Path dir, ServerRuntime runtime, ClusterSettings settings, ServerProcess server) {
        this.runtime = runtime;
        this.settings = settings;
        this.dir = dir;
        this.server = server;
        this.operators = new OperatorAccess(dir, this::command);
        this.kubeconfig = dir.resolve("pki/admin.kubeconfig");
        this.admin = Clients.connect(AdminConfig.read(dir.resolve("pki")));
    }

    /** Starts one member of etcd, the API server, all controllers and two nodes. */
    public static JarnetesCluster start() {
        return new Builder().start();
    }

    /** Builds a cluster with other settings. */
    public static Builder builder() {
        return new Builder();
    }

    /** Sends a command to {@code up}, and returns the lines of its result. */
    List<String> command(String line) {
        return server.command(line, SILENCE_LIMIT);
    }

    /**
     * Has the control plane parse a YAML or JSON text, because Fabric8's parser isn't kubectl's.
     *
     * @return for each document, its {@code line} and its {@code value}
     */
    List<Tree> decode(String text) {
        try {
            // A command has only one line, and errors may quote it.
            Path file = Files.writeString(Files.createTempFile(dir, "load", ""), text);
            String command = "decode " + file.getFileName();
            try {
                return command(command).stream()
                        .map(line -> admin.getKubernetesSerialization().unmarshal(line, Map.class))
                        .map(Tree::new)
                        .toList();
            } catch (JarnetesException e) {
                throw new JarnetesException(
                        String.valueOf(e.getMessage()).replace(command + ": ", ""), e);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new JarnetesException(e.toString(), e);
        }
    }

    /** The names of all namespaces that were made for tests. */
    Set<String> testNamespaces() {
        return testNamespaces;
    }

    Controllers controllers() {
        return Controllers.of(settings);
    }

    ServerNotes.Recent notesSince(Instant start) {
        return ServerNotes.since(server, start, SILENCE_LIMIT);
    }

    boolean apiOnly() {
        return settings.apiOnly();
    }

    /** The certificate of the API server's CA. */
    Path ca() {
        return dir.resolve("pki/ca.crt");
    }

    /** The library's own client, which no test can close. */
    KubernetesClient admin() {
        return admin;
    }

    /**
     * A client with the administrator's rights, for all threads. It ends with the cluster. If you
     * close it earlier, the next call returns a new one; if test classes share the cluster, closing
     * only warns. It uses a token and plain HTTP on loopback; for TLS, make a client from {@link
     * #kubeconfig}.
     */
    public synchronized KubernetesClient client() {
        if (closed) {
            // This one is closed too, and a new one would leak.
            return admin;
        }
        if (client == null || client.getHttpClient().isClosed()) {
            client = shared ? new SharedClient(admin, sharedWarning) : Clients.another(admin);
        }
        return client;
    }

    /**
     * A client with the user, groups and default namespace that a Pod of this ServiceAccount has.
     * It stays valid as long as the cluster runs, and closing it has no effect, even on its
     * watches. All RBAC rules so far apply when this returns.
     *
     * @throws JarnetesException if there is no such ServiceAccount
     */
    public KubernetesClient clientFor(String namespace, String serviceAccount) {
        return operators.clientFor(admin.getConfiguration(), namespace, serviceAccount);
    }

    /**
     * Redirects all admission and conversion webhooks of a Service to an HTTPS port on 127.0.0.1,
     * whatever their {@code caBundle}. This lasts until the result is closed or replaced by another
     * call. The server may start afterwards, with the result's certificate. Admission webhooks that
     * are added later apply at once.
     *
     * @throws JarnetesException if the Service doesn't exist and no webhook names it
     */
    public WebhookRedirect redirectWebhooks(String namespace, String service, int port) {
        return operators.redirect(namespace, service, port);
    }

    /**
     * The administrator's kubeconfig, for other clients. The official one reads it with {@code
     * Config.fromConfig(cluster.kubeconfig().toString())}, and kubectl with {@code --kubeconfig}.
     */
    public Path kubeconfig() {
        // Older clients need an RSA key, which takes too long to make for every cluster.
        if (!closed) {
            command("kubeconfig");
        }
        return kubeconfig;
    }

    /** How to reach etcd. */
    public EtcdAccess etcd() {
        return new ClusterFolder(dir).etcd();
    }

    /**
     * Restores all objects to their state after the start, within milliseconds. This happens
     * directly in etcd, bypassing finalizers and graceful deletion. Watches see the changes.
     * Controllers and nodes continue from there; late writes about objects that no longer exist are
     * undone, too.
     *
     * <p>The reset affects everybody who uses the cluster, so tests that do this must not run in
     * parallel.
     */
    public void reset() {
        reset(START);
    }

    /** Restores all objects to a state that {@link #save} has kept. */
    public void reset(String snapshot) {
        command("reset " + checked(snapshot));
    }

    /**
     * Saves the state of all objects under a name. Waits until the controllers are idle for a
     * moment.
     */
    public void save(String snapshot) {
        command("save " + checked(snapshot));
    }

    /**
     * Moves the cluster's time forward, so that a test needn't wait: CronJobs start their Jobs,
     * deadlines pass, etcd's leases and times to live expire. If several runs of a CronJob were
     * skipped, only the last one starts, as after a pause of the control plane.
     *
     * <p>The time of this JVM doesn't change, and a {@link #reset} doesn't turn the cluster's time
     * back. Nodes stay ready, and no connection or election is lost.
     *
     * @throws IllegalArgumentException if the time would go back or stand still
     */
    public void advance(Duration by) {
        if (by.isNegative() || by.isZero()) {
            throw new IllegalArgumentException("time only moves forward, not by " + by);
        }
        command("advance " + by);
    }

    /** Restarts the API server on its port, which ends all watches, and waits until it is ready. */
    public void restartApiServer() {
        command("restart-apiserver");
    }

    /**
     * Stops a simulated node, such as {@code node-0}, and waits until it and its Pods aren't ready.
     * A {@link #reset()} starts it again.
     */
    public void stopNode(String name) {
        command("stop-node " + OperatorAccess.checked(name, "node"));
    }

    /** Starts a stopped node, and waits until it and its remaining Pods are ready. */
    public void startNode(String name) {
        command("start-node " + OperatorAccess.checked(name, "node"));
    }

    /** Drops the history: all watches end with 410 Gone, and informers must list again. */
    public void compact() {
        command("compact");
    }

    private static String checked(String name) {
        if (!name.matches("[\\w.-]+")) {
            throw new IllegalArgumentException(
                    "\"%s\" can't be the name of a snapshot: use letters, digits, dots, dashes and underscores"
                            .formatted(name));
        }
        return name;
    }

    /**
     * Waits until an object is ready: a Pod or Node by its condition, Deployments and similar
     * workloads when their rollout is complete, a Job when it is complete, a claim when it is
     * bound, a custom resource by its condition {@code Ready}. A status of an older generation
     * doesn't count, and a kind without a status is ready at once. For a workload, this also waits
     * for its controller's last write, so that your next edit gets no conflict.
     *
     * <p>A custom resource without conditions needs a status that says it is ready, such as the
     * phase Running or {@code ready: true}. For any other state, such as Forwarding, pass a
     * predicate. A {@code GenericKubernetesResource} waits for the condition {@code Ready} wherever
     * its CRD allows conditions.
     *
     * <p>The wait fails at once for a failed Job or an ended Pod that has no owner to replace it,
     * and if a CRD's schema drops every field of the status.
     *
     * @return the object in its ready state
     * @throws AssertionError with its conditions, its Pods' states and their warning events, if
     *     that takes longer than {@link #PATIENCE}
     */
    public <T extends HasMetadata> T awaitReady(T item) {
        return awaitReady(item, PATIENCE);
    }

    /** Waits until an object is ready, with another time limit. */
    public <T extends HasMetadata> T awaitReady(T item, Duration limit) {
        return Waiting.awaitReady(admin, controllers(), item, limit);
    }

    /**
     * Waits until an object exists, isn't being deleted, and passes your own rule. A {@code
     * NullPointerException} from the rule counts as false, because the status may be incomplete.
     *
     * @return the object that has passed
     * @throws AssertionError if that takes longer than {@link #PATIENCE}
     */
    public <T extends HasMetadata> T awaitReady(T item, Predicate<? super T> ready) {
        return awaitReady(item, ready, PATIENCE);
    }

    /** Waits until an object passes your own rule, with another time limit. */
    public <T extends HasMetadata> T awaitReady(
            T item, Predicate<? super T> ready, Duration limit) {
        Objects.requireNonNull(ready, "the predicate is null");
        return Waiting.awaitReady(admin, controllers(), item, ready, limit);
    }

    /**
     * Waits until the object with this UID is gone. An object without a namespace is looked for in
     * {@code default}. If it isn't there, this waits for objects of that name that are being
     * deleted in other active namespaces, and fails if one there isn't being deleted.
     *
     * @throws AssertionError if that takes longer than {@link #PATIENCE}
     */
    public void awaitDeleted(HasMetadata item) {
        awaitDeleted(item, PATIENCE);
    }

    /** Waits until an object is gone, with another time limit. */
    public void awaitDeleted(HasMetadata item, Duration limit) {
        Waiting.awaitDeleted(admin, controllers(), item, limit);
    }

    /**
     * Leaves the control plane running when this JVM ends, so that a person can examine it.
     *
     * @return instructions for that person
     */
    public String keep() {
        server.keep();
        return new ClusterFolder(dir).instructions(kubeconfig, runtime, server.pid());
    }

    /**
     * Stops everything and removes its data. Only warns for a cluster that test classes share,
     * which is that of a {@link JarnetesTest} without {@code exclusive}.
     */
    @Override
    public void close() {
        if (shared) {
            sharedWarning.run();
        } else {
            dispose();
        }
    }

    /** From now on, only {@link #dispose} stops the cluster. */
    void share() {
        shared = true;
    }

    void dispose() {
        stop();
        if (!server.isKept()) {
            try {
                // The control plane can't do this if it is killed, or on Windows has a file open.
                Folders.delete(dir);
            } catch (IOException e) {
                System.err.println("jarnetes: " + dir + " can't be removed: " + e);
            }
        }
    }

    boolean isClosed() {
        return closed;
    }

    synchronized void stop() {
        if (closed) {
            return;
        }
        closed = true;
        operators.close();
        if (client != null && !shared) {
            client.close();
        }
        admin.close();
        server.close();
    }

    /** The settings of a cluster to be started. */
    public static final class Builder {

        private int members = ClusterSettings.MEMBERS;
        private int nodes = ClusterSettings.NODES;
        private boolean apiOnly;
        private boolean checkPods = true;
        private final List<String> load = new ArrayList<>();
        private final List<String> flags = new ArrayList<>();

        private Builder() {}

        /** The number of etcd's members, from 1 to 7; by default 1. */
        public Builder members(int number) {
            members = number;
            return this;
        }

        /** The number of simulated nodes; by default 2. */
        public Builder nodes(int number) {
            nodes = number;
            return this;
        }

        /** Runs only etcd and the API server; see {@link JarnetesTest#apiOnly}. */
        public Builder apiOnly() {
            apiOnly = true;
            return this;
        }

        /** Has the nodes check Pods as a kubelet does, which is the default. */
        public Builder checkPods() {
            return checkPods(true);
        }

        /** Whether the nodes check Pods; see {@link JarnetesTest#checkPods}. */
        public Builder checkPods(boolean checks) {
            checkPods = checks;
            return this;
        }

        /**
         * YAML or JSON files, or folders of them, on the class path or on disk, whose objects exist
         * after the start and after every reset.
         */
        public Builder load(String... locations) {
            load.addAll(List.of(locations));
            return this;
        }

        /** Additional flags of {@code jarnetes up}, such as {@code --kube-apiserver-arg=v=4}. */
        public Builder flags(String... more) {
            flags.addAll(List.of(more));
            return this;
        }

        /**
         * Starts the cluster and waits until it is ready.
         *
         * @throws JarnetesException if it can't be started; the message says why
         */
        public JarnetesCluster start() {
            return ClusterStart.start(
                    new ClusterSettings(members, nodes, apiOnly, checkPods, load, flags));
        }
    }
}
