package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.os.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a data directory says about its cluster: what a restart must keep, and how it was last
 * started, for commands that query it. {@link DataDirectory} writes it.
 */
public final class Remembered {

    public static final String FILE = "jarnetes.json";

    private final Path dir;
    private final SavedSpec saved;
    private final boolean exists;

    Remembered(Path dir, @Nullable SavedSpec saved) {
        this.dir = dir;
        this.saved = saved == null ? SavedSpec.blank() : saved;
        this.exists = saved != null;
    }

    /** Has the defaults if no control plane was started there. */
    public static Remembered read(Path dir) {
        if (!Files.exists(dir.resolve(FILE))) {
            return new Remembered(dir, EarlierRelease.read(dir));
        }
        SavedSpec saved = SavedSpec.read(dir.resolve(FILE));
        ClusterState.Members now = StateFile.read(dir).members();
        Ports ports = now.changed() ? saved.ports().withMembers(now.slots()) : saved.ports();
        return new Remembered(dir, saved.with(ports, saved.origin()));
    }

    /** Like {@link #exists}, without reading anything. */
    public static boolean existsIn(Path dir) {
        return Files.exists(dir.resolve(FILE)) || EarlierRelease.hasWritten(dir);
    }

    /** Whether a control plane was started here, even if that start hasn't finished. */
    public boolean exists() {
        return exists;
    }

    public Optional<FirstStart> unfinished() {
        return Optional.ofNullable(saved.unfinished());
    }

    /** What the next start builds on, which is nothing if the first one hasn't finished. */
    public Remembered finished() {
        return saved.unfinished() == null ? this : new Remembered(dir, null);
    }

    SavedSpec saved() {
        return saved;
    }

    /** How many members the cluster began with. */
    public int members() {
        return peerPorts().isEmpty() ? saved.spec().members : peerPorts().size();
    }

    public boolean insecureEtcd() {
        return saved.spec().insecureEtcd;
    }

    public WorkerOptions workers() {
        return saved.spec().workers;
    }

    /** The ports of the last start, with the changes of etcd's members since. */
    public Ports ports() {
        return saved.ports();
    }

    /** etcd's present and removed members; empty before the first start. */
    public List<MemberSlot> slots() {
        return saved.ports().members();
    }

    /** The peer ports that the cluster began with; empty before the first start. */
    List<Integer> peerPorts() {
        return saved.origin().peerPorts();
    }

    /** The identity that holds the leader leases. */
    public String identity() {
        return saved.origin().identity();
    }

    public static String newIdentity(String host) {
        return host + "_" + UUID.randomUUID();
    }

    /** The options of the next start, for flags that aren't given. */
    public ClusterSpec usual() {
        return ClusterSpec.usual(dir)
                .withMembers(members())
                .withNodes(saved.origin().nodes())
                .withWorkers(workers())
                .with(draft -> draft.insecureEtcd = insecureEtcd());
    }

    /** What the last start was asked to do. */
    public ClusterSpec asked() {
        ClusterSpec spec = saved.spec().in(dir);
        return spec.withArgs(resolved(spec.components().args()));
    }

    /** Like {@link #asked}, but with the ports that it took. */
    public ClusterSpec lastStart() {
        Ports taken = ports();
        ClusterSpec asked = asked().withMembers(members());
        return taken.members().isEmpty()
                ? asked
                : asked.with(draft -> {
                    draft.apiserverPort = taken.apiserver();
                    draft.etcdClientPorts =
                            slots().stream().limit(members()).map(MemberSlot::clientPort).toList();
                    draft.etcdPeerPorts = peerPorts();
                    draft.controllerManagerPort = taken.controllerManager();
                    draft.schedulerPort = taken.scheduler();
                });
    }

    /** Gives each component that runs, and for which no flags are given, those that it has kept. */
    public ClusterSpec withKeptArgs(ClusterSpec asked) {
        ComponentOptions components = asked.components();
        Map<String, List<String>> args = resolved(saved.keptArgs());
        args.keySet().removeIf(program -> !components.runs(program));
        args.putAll(components.args());

        String prefix = saved.origin().etcdPrefix();
        if (!prefix.isEmpty() && !ExtraArgs.namesEtcdPrefix(asked.withArgs(args).components())) {
            args.merge(
                    "kube-apiserver",
                    List.of("etcd-prefix=" + prefix),
                    (given, more) -> Stream.concat(given.stream(), more.stream()).toList());
        }
        return asked.withArgs(args);
    }

    private Map<String, List<String>> resolved(Map<String, List<String>> args) {
        return SavedSpec.withPaths(args, path -> dir.resolve(path).toString());
    }

    /** The API server's EncryptionConfiguration at the last start, which may be the user's own. */
    public Path encryptionConfig() {
        List<String> named =
                new ExtraArgs(asked().components(), "kube-apiserver").list(Manifests.ENCRYPTION);
        Path given =
                named.isEmpty() ? dir.resolve("pki").resolve(Swap.KEYS) : Path.of(named.getLast());
        return Manifests.of(dir)
                .flatMap(all -> all.path("kube-apiserver", Manifests.ENCRYPTION))
                .orElse(given);
    }

    /** The user's own EncryptionConfigurations at earlier starts, newest first. */
    public List<Path> formerEncryptionConfigs() {
        return saved.formerKeys().stream().map(dir::resolve).toList();
    }

    /** What is remembered once a start has taken these ports. */
    SavedSpec started(ClusterSpec spec, Ports ports, @Nullable FirstStart first) {
        Map<String, List<String>> args =
                SavedSpec.withPaths(
                        spec.components().args(), path -> SavedSpec.portable(dir, Path.of(path)));
        SavedSpec.Origin origin = saved.origin();
        Path usualKeys = dir.resolve("pki").resolve(Swap.KEYS);
        return new SavedSpec(
                spec.withArgs(args).draft(),
                ports,
                new SavedSpec.Origin(
                        identity().isEmpty()
                                ? newIdentity(Platform.current().hostName())
                                : identity(),
                        peerPorts().isEmpty()
                                ? ports.members().stream().map(MemberSlot::peerPort).toList()
                                : peerPorts(),
                        origin.nodes(),
                        origin.etcdPrefix()),
                saved.keptArgs(),
                Stream.concat(Stream.of(encryptionConfig()), formerEncryptionConfigs().stream())
                        .filter(file -> !file.equals(usualKeys))
                        .distinct()
                        .map(file -> SavedSpec.portable(dir, file))
                        .toList(),
                first);
    }
}
