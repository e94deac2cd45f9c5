package io.jarnetes.launcher;

import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.ClusterSetup;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.cluster.up.StartPlan;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.launcher.cli.UpTools;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.testhost.TestControls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A whole control plane in this process: etcd's members, kube-apiserver, kube-controller-manager,
 * kube-scheduler and simulated nodes. Any number of them can run in one JVM, each with its own data
 * directory.
 *
 * <pre>{@code
 * try (ControlPlane cluster = ControlPlane.start(UpOptions.ephemeral(dir), Progress.silent())) {
 *     connect(cluster.kubeconfig());
 * }
 * }</pre>
 *
 * <p>A component that ends by itself is started again, with back-off, unless it can't recover
 * ({@link #failed}).
 *
 * <p>It prints nothing: the components log to files. The JVM itself warns of native code unless it
 * is started with {@code --enable-native-access=ALL-UNNAMED}.
 */
public final class ControlPlane implements AutoCloseable {

    private final RunningCluster cluster;
    private final TestControls tests;

    private ControlPlane(RunningCluster cluster) {
        this.cluster = cluster;
        this.tests = new TestControls(cluster);
    }

    /**
     * Starts everything and waits until it is ready.
     *
     * @throws UserException with the cause if the caller can correct the problem. Then nothing is
     *     left running, and a first start leaves no incomplete files
     */
    public static ControlPlane start(UpOptions options, Progress progress) {
        ClusterSpec spec = options.spec().with(draft -> draft.host = Host.PROGRAM);
        StartPlan plan = new StartPlan(spec, UpTools.of(spec, null, WorkerAdvice.LAB));
        return new ControlPlane(ClusterSetup.start(plan, progress, new CompletableFuture<>()));
    }

    /**
     * Completes with one sentence when a component has ended for a reason that a restart can't
     * correct, such as a full disk or damaged data. The other components run until {@link #close}.
     * If the data directory is deleted or moved, it completes too, and all of them stop.
     */
    public CompletableFuture<String> failed() {
        return cluster.failed();
    }

    /** All components, each after those that it depends on. */
    public List<ComponentStatus> components() {
        return cluster.control().components().statuses();
    }

    /**
     * Stops one component and waits until it has ended. It stays stopped until {@link
     * #startComponent}, and all others go on.
     *
     * @param name one of the names in {@link #components}, or a simulated node
     * @throws UserException if there is no such component, or if it doesn't stop
     */
    public void stopComponent(String name) {
        cluster.control().execute(Request.stop(name));
    }

    /**
     * Starts a component that is stopped or waits for its restart; does nothing if it runs. Returns
     * before the component is ready.
     *
     * @param name one of the names in {@link #components}, or a simulated node
     * @throws UserException if there is no such component
     */
    public void startComponent(String name) {
        cluster.control().execute(Request.start(name));
    }

    /** The API server's URL. */
    public String apiServer() {
        return cluster.lines().apiserverUrl();
    }

    /** The administrator's kubeconfig, with a key that every client can read. */
    public Path kubeconfig() {
        return cluster.kubeconfig();
    }

    /** The client URLs of etcd's members. */
    public List<String> etcdEndpoints() {
        return cluster.lines().etcdEndpoints();
    }

    /**
     * The directory of keys and certificates; clients of etcd use {@code etcd/healthcheck-client}.
     */
    public PkiDirectory pki() {
        return cluster.pki();
    }

    /** Whether etcd speaks plain HTTP. */
    public boolean insecureEtcd() {
        return cluster.spec().insecureEtcd();
    }

    /**
     * Saves the state of all objects in memory, for {@link #reset}. Waits until controllers and
     * nodes are idle for a moment. Only for {@linkplain UpOptions#withTemporaryData temporary}
     * control planes.
     */
    public void save(String name) {
        tests.save(name);
    }

    /**
     * Restores all objects to a saved state within milliseconds, bypassing finalizers and graceful
     * deletion. Watches see the changes. Controllers, scheduler and nodes have seen them, and are
     * at rest, when this returns.
     */
    public void reset(String name) {
        tests.reset(name);
    }

    /**
     * Moves forward the time by which objects and leases age, so that schedules, times to live and
     * deadlines are reached at once. A {@link #reset} doesn't undo this.
     */
    public void advance(Duration by) {
        tests.advance(by);
    }

    /** Stops everything, each component before those that it depends on. */
    @Override
    public void close() {
        tests.close();
        cluster.close();
    }
}
