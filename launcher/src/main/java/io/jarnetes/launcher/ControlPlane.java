package io.jarnetes.launcher;

import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.launcher.components.CommandLines;
import io.jarnetes.launcher.components.Component;
import io.jarnetes.launcher.components.EtcdMembers;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.Ports;
import io.jarnetes.launcher.health.ApiProbe;
import io.jarnetes.launcher.health.EtcdProbe;
import io.jarnetes.launcher.health.Readiness;
import io.jarnetes.launcher.snapshots.Snapshots;
import io.jarnetes.launcher.text.Sentence;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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
 * <p>It prints nothing: the components log to files. The JVM itself warns of native code unless it
 * is started with {@code --enable-native-access=ALL-UNNAMED}.
 */
public final class ControlPlane implements AutoCloseable {

    private static final Duration READY_LIMIT = Duration.ofSeconds(180);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(8);
    private static final long LOOK_NANOS = 10_000_000;

    private final DataDirectory directory;
    private final CommandLines lines;
    private final UpOptions options;
    private final List<Component> components = new ArrayList<>();
    private final EtcdMembers members = new EtcdMembers();
    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private volatile boolean closing;
    private final ServerTime time = new ServerTime();
    private @Nullable Snapshots snapshots;

    private final AdministratorKey administratorKey;

    private ControlPlane(DataDirectory directory, CommandLines lines, UpOptions options) {
        this.directory = directory;
        this.lines = lines;
        this.options = options;
        this.administratorKey = new AdministratorKey(pki(), pkiOptions(List.of()));
    }

    /**
     * Starts everything and waits until it is ready.
     *
     * @throws UserException with one sentence if the caller can correct the problem. Then nothing
     *     is left running, and a first start leaves no incomplete files
     */
    public static ControlPlane start(UpOptions options, Progress progress) {
        return start(options, progress, new CompletableFuture<>());
    }

    /** Starts everything, but returns early, without being ready, once {@code stop} completes. */
    static ControlPlane start(UpOptions options, Progress progress, CompletableFuture<Void> stop) {
        refuseWindows();
        DataDirectory directory = DataDirectory.open(options.dataDir());
        try {
            ControlPlane cluster = prepare(directory, options);
            try {
                cluster.run(progress, stop);
            } catch (RuntimeException | Error e) {
                cluster.stopAll();
                throw e;
            }
            return cluster;
        } catch (RuntimeException | Error e) {
            discard(directory, e);
            directory.close();
            throw e;
        }
    }

    /** Keys and data are protected by POSIX file modes, which Windows doesn't have. */
    private static void refuseWindows() {
        String system = System.getProperty("os.name", "");
        if (system.startsWith("Windows")) {
            throw new UserException(
                    "this is %s, which has no POSIX file modes to protect private keys: start jarnetes in WSL 2"
                            .formatted(system));
        }
    }

    /** Fills a data directory with everything that the components need, without starting them. */
    static ControlPlane prepare(DataDirectory directory, UpOptions options) {
        directory.check(options);
        Ports ports = Ports.choose(options, directory.peerPorts());
        directory.remember(options, ports, host());
        CommandLines lines =
                new CommandLines(options, ports, directory.path(), directory.identity());
        ControlPlane cluster = new ControlPlane(directory, lines, options);
        cluster.credentials();
        return cluster;
    }

    private static void discard(DataDirectory directory, Throwable why) {
        try {
            directory.discard();
        } catch (UserException e) {
            why.addSuppressed(e);
        }
    }

    static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /**
     * Creates the missing certificates and kubeconfigs, and updates the kubeconfigs if the API
     * server's port has changed.
     */
    private void credentials() {
        PkiDirectory pki = pki();
        List<String> nodes =
                IntStream.range(0, options.nodes()).mapToObj(i -> "node-" + i).toList();
        String server = lines.apiserverUrl();
        List<Profile> profiles = Profiles.all(nodes, List.of());
        pki.issue(pkiOptions(nodes), profiles);
        for (Profile profile : profiles) {
            Path kubeconfig = pki.kubeconfig(profile.name());
            if (Files.exists(kubeconfig) && !pointsTo(kubeconfig, server)) {
                pki.writeKubeconfig(profile, server);
            }
        }
        pki.encryption();
        if (options.temporary()) {
            pki.token(Profiles.admin());
        }
        refuseExpired(pki);
    }

    private PkiOptions pkiOptions(List<String> nodes) {
        return new PkiOptions(
                Algorithm.ECDSA_P256,
                Duration.ofDays(PkiOptions.DEFAULT_DAYS),
                List.of(),
                nodes,
                lines.apiserverUrl(),
                lines.apiserverUrl());
    }

    private static boolean pointsTo(Path kubeconfig, String server) {
        try {
            return Files.readString(kubeconfig).contains("server: " + server + "\n");
        } catch (IOException e) {
            throw new UserException(kubeconfig + " can't be read: " + Sentence.of(e), e);
        }
    }

    private void refuseExpired(PkiDirectory pki) {
        for (PkiDirectory.Entry entry : pki.entries()) {
            if (pki.left(entry.certificate()).isNegative()) {
                boolean authority = entry.certificate().getBasicConstraints() >= 0;
                throw new UserException(
                        "the certificate %s expired on %s: %s"
                                .formatted(
                                        pki.certificate(entry.name()),
                                        entry.certificate().getNotAfter().toInstant(),
                                        authority
                                                ? "it signed the others, so delete all *.crt, *.key"
                                                        + " and *.kubeconfig below "
                                                        + directory.pki()
                                                        + ", and the next start creates new ones"
                                                : "renew it with `jarnetes pki renew %s`"
                                                        .formatted(directory.pki())));
            }
        }
    }

    private void run(Progress progress, CompletableFuture<Void> stop) {
        try {
            Files.createDirectories(directory.logs());
        } catch (IOException e) {
            throw new UserException("logs can't be written: " + Sentence.of(e), e);
        }
        Map<String, Supplier<Program>> programs = Programs.all();
        programs.put(members.name(), () -> members);
        for (CommandLines.Line line : lines.all()) {
            Supplier<Program> program = programs.get(line.program());
            if (program == null) {
                throw new IllegalStateException("no program " + line.program());
            }
            Component component = Component.start(line, program.get(), directory.logs(), time);
            components.add(component);
            component
                    .ended()
                    .whenComplete((status, failure) -> {
                        if (!closing) {
                            failed.complete(component.obituary());
                        }
                    });
        }
        if (awaitReady(progress, stop)) {
            directory.ready(EnvFile.text(this));
            // A temporary control plane makes the key only when its kubeconfig is asked for, so
            // that it doesn't take CPU time from the first test.
            if (!options.temporary()) {
                administratorKey.replace();
            }
        }
    }

    private boolean awaitReady(Progress progress, CompletableFuture<Void> stop) {
        PkiDirectory pki = pki();
        long end = System.nanoTime() + READY_LIMIT.toNanos();
        try (ApiProbe api =
                        new ApiProbe(
                                lines.apiserverUrl(),
                                pki.certificate("admin"),
                                pki.key("admin"),
                                pki.certificate("ca"));
                EtcdProbe etcd = new EtcdProbe(api, etcdEndpoints(), insecureEtcd() ? null : pki)) {
            // Ends requests that are still waiting for an answer, so that they don't delay the
            // stop.
            stop.thenRun(api::close);
            stop.thenRun(etcd::close);
            Readiness readiness =
                    new Readiness(api, etcd, options, lines, directory.identity(), progress);
            while (!readiness.look()) {
                if (stop.isDone()) {
                    return false;
                }
                if (failed.isDone()) {
                    throw new UserException(failed.join());
                }
                if (System.nanoTime() > end) {
                    throw new UserException(
                            "not ready after %d s, waiting for %s; the logs are in %s"
                                    .formatted(
                                            READY_LIMIT.toSeconds(),
                                            readiness.missing(),
                                            directory.logs()));
                }
                LockSupport.parkNanos(LOOK_NANOS);
            }
        }
        return true;
    }

    /** Completes with one sentence when a component has ended without being asked to. */
    public CompletableFuture<String> failed() {
        return failed;
    }

    /** The API server's URL. */
    public String apiServer() {
        return lines.apiserverUrl();
    }

    /** The administrator's kubeconfig, with a key that every client can read. */
    public Path kubeconfig() {
        administratorKey.replace().join();
        return pki().kubeconfig("admin");
    }

    /** The client URLs of etcd's members. */
    public List<String> etcdEndpoints() {
        return lines.etcdEndpoints();
    }

    /**
     * The directory of keys and certificates; clients of etcd use {@code etcd/healthcheck-client}.
     */
    public PkiDirectory pki() {
        return new PkiDirectory(directory.pki(), Clock.systemUTC(), new SecureRandom());
    }

    /** Whether etcd speaks plain HTTP. */
    public boolean insecureEtcd() {
        return options.insecureEtcd();
    }

    /**
     * Saves the state of all objects in memory, for {@link #reset}. Waits until controllers and
     * nodes are idle for a moment. Only for {@linkplain UpOptions#withTemporaryData temporary}
     * control planes.
     */
    public void save(String name) {
        snapshots().save(name);
    }

    /**
     * Restores all objects to a saved state within milliseconds, bypassing finalizers and graceful
     * deletion. Watches see the changes.
     */
    public void reset(String name) {
        snapshots().reset(name);
    }

    /**
     * Moves forward the time by which objects and leases age, so that schedules, times to live and
     * deadlines are reached at once. A {@link #reset} doesn't undo this.
     */
    public void advance(Duration by) {
        requireTemporary();
        time.advance(by);
    }

    private void requireTemporary() {
        if (!options.temporary()) {
            throw new UserException(
                    "only a temporary control plane can save and reset its state and move its time:"
                            + " start it with `up --temporary`");
        }
    }

    private synchronized Snapshots snapshots() {
        requireTemporary();
        if (snapshots == null) {
            snapshots = new Snapshots(etcdEndpoints(), insecureEtcd() ? null : pki());
        }
        return snapshots;
    }

    /** Stops everything, each component before those that it depends on. */
    @Override
    public void close() {
        directory.removeEnv();
        stopAll();
        directory.close();
    }

    private void stopAll() {
        closing = true;
        synchronized (this) {
            if (snapshots != null) {
                snapshots.close();
            }
        }
        administratorKey.close();
        long end = System.nanoTime() + STOP_LIMIT.toNanos();
        // First all clients of the API server, at the same time; then the API server, then etcd's
        // members.
        stop(end, name -> !name.startsWith("etcd-") && !name.equals("kube-apiserver"));
        stop(end, name -> name.equals("kube-apiserver"));
        stop(end, name -> name.startsWith("etcd-"));
        members.close();
    }

    private void stop(long end, java.util.function.Predicate<String> which) {
        List<Component> group = components.stream().filter(c -> which.test(c.name())).toList();
        group.forEach(Component::stop);
        for (Component component : group) {
            component.await(Duration.ofNanos(Math.max(1_000_000, end - System.nanoTime())));
        }
    }
}
