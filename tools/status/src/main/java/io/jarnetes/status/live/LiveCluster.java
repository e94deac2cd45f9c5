package io.jarnetes.status.live;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.directory.EarlierCopies;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.keys.EncryptionFiles;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.ManifestReview;
import io.jarnetes.cluster.manifests.ManifestWriter;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.manifests.RealNode;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.cluster.up.StartFlags;
import io.jarnetes.node.StaticPod;
import io.jarnetes.os.SystemError;
import io.jarnetes.pki.PkiCheck;
import io.jarnetes.status.ClusterFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Asks the components for their health, and reads the data directory. */
record LiveCluster(Observer observer, Path dir) implements ClusterFacts {

    private static final int PROBE_BYTES = 64 * 1024;
    private static final int MAX_VERIFIED_NODES = 50;

    @Override
    public Setup setup() {
        ClusterSpec options = observer.options();
        return new Setup(
                options.insecureEtcd(),
                observer.elsewhere() || options.host() == Host.LAB,
                options.workers().enabled(),
                options.workers().addons(),
                Stream.of("deployment", "replicaset")
                        .filter(name -> !ExtraArgs.enablesController(options.components(), name))
                        .toList());
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public boolean wasReady() {
        return observer.state().phase().wasReady();
    }

    private List<ComponentHealth> rows() {
        return observer.once("rows", new HealthCheck(observer)::rows);
    }

    @Override
    public List<String> components() {
        return rows().stream().map(ComponentHealth::name).toList();
    }

    @Override
    public ComponentHealth health(String component) {
        return rows().get(components().indexOf(component));
    }

    @Override
    public List<ComponentEntry> ended() {
        return observer.state().components().stream()
                .filter(entry ->
                        entry.status().state() != ComponentStatus.State.RUNNING
                                || !entry.status().lastReason().isEmpty())
                .toList();
    }

    @Override
    public Map<String, Set<Fault>> faults() {
        return observer.state().faults();
    }

    /** Writes, because the reported free space ignores quotas and blocks that are reserved. */
    @Override
    public boolean diskIsFull() {
        Path probe = dir.resolve("jarnetes.probe-" + UUID.randomUUID());
        try {
            Files.write(
                    probe,
                    new byte[PROBE_BYTES],
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.DELETE_ON_CLOSE);
            return false;
        } catch (IOException e) {
            // A container may see the directory through a read-only mount.
            return SystemError.of(e) == SystemError.UNWRITABLE && Files.isWritable(dir);
        }
    }

    @Override
    public Optional<String> addressFault() {
        // Another container has other addresses.
        return observer.elsewhere()
                ? Optional.empty()
                : BindAddress.of(observer.options().bindAddress()).fault();
    }

    @Override
    public List<Path> earlierCopies() {
        return EarlierCopies.read(dir);
    }

    @Override
    public boolean exists(Path file) {
        return Files.exists(file);
    }

    @Override
    public long modifiedMillis(Path file) {
        return file.toFile().lastModified();
    }

    @Override
    public boolean hasOwnContext() {
        try {
            return Files.readAllLines(dir.resolve("pki/admin.kubeconfig"))
                    .contains("current-context: jarnetes");
        } catch (IOException e) {
            // An unreadable kubeconfig is reported elsewhere. Its repair restores our entries.
            return false;
        }
    }

    @Override
    public List<PkiCheck.Fault> certificateFaults(boolean thorough) {
        List<PkiCheck.Fault> faults = Observer.result(quickCheck());
        if (thorough && faults.isEmpty()) {
            faults = pki().faults(true, suspectedNodes());
        }
        // Check again, in case a key and its certificate were being replaced.
        for (PkiCheck.Fault fault : faults) {
            pki().directory().awaitReplacement(fault.owner());
        }
        return faults.isEmpty() ? faults : pki().faults(true);
    }

    /** The nodes whose signatures are worth verifying. For a thousand, that would take seconds. */
    private List<String> suspectedNodes() {
        List<String> all = pki().nodes();
        if (all.size() <= MAX_VERIFIED_NODES
                || ended().stream()
                        .anyMatch(entry -> entry.status().name().equals(Switches.NODES))) {
            return all;
        }
        return new HealthCheck(observer)
                .unreadyNodes().stream().filter(all::contains).limit(MAX_VERIFIED_NODES).toList();
    }

    CompletableFuture<List<PkiCheck.Fault>> quickCheck() {
        return observer.begin("certificates", () -> pki().faults(false));
    }

    @Override
    public boolean certificatesBlock() {
        return !pki().blockingFaults(true).isEmpty();
    }

    private ClusterPki pki() {
        return new ClusterPki(observer.lines());
    }

    @Override
    public KeyFiles keyFiles() {
        return observer.once(
                "key files",
                () -> {
                    EncryptionFiles files = EncryptionFiles.of(dir);
                    boolean elsewhere = !files.inUse().startsWith(dir) && observer.elsewhere();
                    return new KeyFiles(
                            files.inUse(), files.usual(), elsewhere, files.isCheckedByApiServer());
                });
    }

    @Override
    public KeyContent keyContent() {
        EncryptionFiles files = EncryptionFiles.of(dir);
        String fault = EncryptionFiles.fault(files.inUse()).orElse("");
        return new KeyContent(fault, files.onlySecrets(), !files.keys().isEmpty());
    }

    @Override
    public List<Path> formerKeyFiles() {
        return EncryptionFiles.of(dir).former();
    }

    @Override
    public List<String> restartFlags() {
        return StartFlags.toRepeat(Remembered.read(dir).asked(), observer.state().process());
    }

    @Override
    public List<Path> manifestsThatSet(String program, String flag) {
        ManifestReview review = new ManifestReview(new Manifests(dir));
        return staticPods().stream()
                .filter(component -> component.startsWith(program))
                .flatMap(component ->
                        Stream.ofNullable(Manifests.chosen(manifests()).get(component)))
                .filter(manifest -> manifest.isValid() && review.overrides(manifest, flag))
                .map(Manifest::file)
                .toList();
    }

    @Override
    public List<String> staticPods() {
        return Manifests.of(dir).isEmpty()
                ? List.of()
                : observer.lines().all().stream()
                        .filter(CommandLines.Line::hasManifest)
                        .map(CommandLines.Line::component)
                        .toList();
    }

    private List<Manifest> manifests() {
        return observer.once("manifests", new Manifests(dir)::files);
    }

    @Override
    public StaticPod staticPod(String component) {
        Manifests all = new Manifests(dir);
        Manifest manifest = Manifests.chosen(manifests()).get(component);
        Path file = manifest == null ? all.file(component) : manifest.file();
        Path healthy =
                manifest != null && all.isSavedInvalid(component)
                        ? file
                        : all.lastHealthy(component);
        if (manifest == null || !manifest.isValid()) {
            String why = all.whyUnusable(component);
            return new StaticPod(file, healthy, why, List.of(), List.of(), false, false, false);
        }
        ManifestReview review = new ManifestReview(all);
        List<String> edits = review.recentEdits(manifest);
        return new StaticPod(
                file,
                healthy,
                "",
                RealNode.copies(manifest, manifests()).stream().map(Manifest::file).toList(),
                edits,
                !edits.isEmpty() && review.changesAccess(manifest),
                !edits.isEmpty() && review.mayDisconnect(manifest),
                manifest.lacksEncryption());
    }

    @Override
    public List<String> manifestWarnings() {
        return Manifests.of(dir)
                .map(all -> new ManifestReview(all).warnings(manifests(), staticPods()))
                .orElse(List.of());
    }

    @Override
    public Optional<String> overrides(String component) {
        return Optional.ofNullable(Manifests.chosen(manifests()).get(component))
                .flatMap(new ManifestWriter(new Manifests(dir))::describeOverrides);
    }
}
