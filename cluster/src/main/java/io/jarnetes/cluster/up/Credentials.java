package io.jarnetes.cluster.up;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.keys.EncryptionFiles;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.pki.PkiCheck;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiException;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.PkiRepair;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The keys, certificates and kubeconfigs in a data directory. */
public final class Credentials {

    private final ClusterSpec options;
    private final CommandLines lines;
    private final PkiDirectory pki;
    private final ClusterPki cluster;
    private final PkiOptions pkiOptions;
    private final List<String> hosts;
    private final Optional<String> remoteServer;
    private volatile CompletableFuture<Boolean> damaged = CompletableFuture.completedFuture(false);

    public Credentials(CommandLines lines) {
        this.options = lines.spec();
        Hosts.checkSans(options.sans());
        BindAddress bind = BindAddress.of(options.bindAddress());
        this.cluster = new ClusterPki(lines);
        this.pkiOptions = cluster.pkiOptions();
        this.hosts = pkiOptions.hosts();
        // Nobody else reaches the address of a container; its host is known only from --san.
        Optional<String> remote =
                options.host() == Host.LAB ? options.sans().stream().findFirst() : bind.remote();
        this.remoteServer = remote.map(lines::apiserverUrl);

        this.lines = lines;
        this.pki = cluster.directory();
    }

    public PkiDirectory pki() {
        return pki;
    }

    List<String> nodes() {
        return cluster.nodes();
    }

    /** The names and addresses that the servers' certificates need, besides the usual ones. */
    List<String> hosts() {
        return hosts;
    }

    PkiOptions pkiOptions() {
        return pkiOptions;
    }

    /**
     * Creates the missing certificates and kubeconfigs, and updates those that don't fit the
     * addresses and ports of this start. Other damage stays for the user to find and repair.
     *
     * @param existing whether the cluster has been started before
     * @param notice receives a line for each repair
     */
    public void complete(boolean existing, Policy policy, Consumer<String> notice) {
        List<Profile> profiles = cluster.profiles(hosts);
        if (existing) {
            update(profiles, policy, notice);
        } else {
            pki.issue(pkiOptions, profiles);
            pki.encryption();
            writeRemoteKubeconfig(notice);
            cluster.writeWorkerFiles(notice);
        }
        if (options.temporary()) {
            pki.token(Profiles.admin());
        }
    }

    private void update(List<Profile> profiles, Policy policy, Consumer<String> notice) {
        List<Runnable> steps =
                List.of(
                        () -> new PkiRepair(pki, pkiOptions, notice).createMissing(profiles),
                        () -> createEncryptionConfig(notice),
                        () -> pointKubeconfigs(profiles, notice),
                        this::addNames,
                        () -> writeRemoteKubeconfig(notice),
                        () -> cluster.writeWorkerFiles(notice));
        if (!policy.expectsHealth()) {
            // A missing or expired file may be intended, so only follow the addresses.
            steps =
                    List.of(
                            () -> pointKubeconfigs(profiles, _ -> {}),
                            this::addNamesUnlessDamaged,
                            () -> writeRemoteKubeconfig(notice));
        }
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (PkiException e) {
                notice.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    private void createEncryptionConfig(Consumer<String> notice) {
        if (!Files.exists(pki.encryptionConfig())) {
            EncryptionFiles.of(options.dataDir()).repairUsual(pki, notice);
        }
    }

    /** A new port changes all kubeconfigs, so only one that differs from the rest is reported. */
    private void pointKubeconfigs(List<Profile> profiles, Consumer<String> notice) {
        String server = lines.apiserverUrl();
        Map<String, String> before = new TreeMap<>();
        for (Profile user : profiles) {
            pki.kubeconfigs().pointAt(user, server).ifPresent(old -> before.put(user.name(), old));
        }
        before.forEach((name, old) -> {
            if (!old.equals(server) && Collections.frequency(before.values(), old) == 1) {
                notice.accept(
                        pki.kubeconfig(name) + " named another server: changed it to " + server);
            }
        });
    }

    private void addNamesUnlessDamaged() {
        if (!hosts.isEmpty() && !hasFaults()) {
            addNames();
        }
    }

    private void addNames() {
        lackingNames().forEach(server -> pki.addNames(server, pkiOptions.validity()));
    }

    /** Fails at once if a certificate that a component needs has expired. */
    void requireUnexpired() {
        for (PkiCheck.Fault fault : cluster.blockingFaults(false)) {
            if (fault.expired()) {
                throw new UserException(
                        "%s; run `%s`"
                                .formatted(
                                        fault.text(),
                                        Prompt.of(options.dataDir()).jarnetes("pki", "repair")));
            }
        }
    }

    /** Whether a file that a component needs is unusable. */
    boolean areDamaged() {
        return !cluster.blockingFaults(false).isEmpty()
                || EncryptionFiles.fault(pki.encryptionConfig()).isPresent();
    }

    boolean hasFaults() {
        return !cluster.faults(false).isEmpty();
    }

    /** Checks the PKI files in the background, so that the start isn't delayed. */
    void startCheck() {
        damaged =
                CompletableFuture.supplyAsync(
                        this::hasFaults, task -> Thread.ofPlatform().daemon().start(task));
    }

    /** Whether the start has found damage that is still there. */
    boolean awaitsRepair() {
        if (damaged.join() && !hasFaults()) {
            damaged = CompletableFuture.completedFuture(false);
        }
        return damaged.join();
    }

    /** Saves a copy of the encryption keys with which the API server is about to start. */
    void keepEncryptionKeys(Consumer<String> notice) {
        try {
            EncryptionFiles.of(options.dataDir()).keepUsual();
        } catch (IOException e) {
            notice.accept("the encryption keys can't be backed up: " + Sentence.of(e));
        }
    }

    /** The servers whose certificates lack some of {@link #hosts}. */
    List<Profile> lackingNames() {
        return Stream.of(Profiles.kubeApiServer(hosts), Profiles.etcdServer(hosts))
                .filter(server -> !hosts.isEmpty() && pki.lacksNames(server, hosts))
                .toList();
    }

    /**
     * Writes the administrator's kubeconfig for other machines, or deletes a stale one that nobody
     * has edited.
     */
    private void writeRemoteKubeconfig(Consumer<String> notice) {
        if (remoteServer.isPresent()) {
            if (Files.exists(remoteKubeconfig())
                    && pki.kubeconfigs().server(PkiDirectory.REMOTE).isEmpty()) {
                notice.accept(remoteKubeconfig() + " is damaged: writing it again");
            }
            pki.writeKubeconfig(Profiles.admin(), remoteServer.get(), remoteKubeconfig());
            return;
        }
        try {
            if (Files.exists(remoteKubeconfig())
                    && pki.kubeconfigs().isUnedited(PkiDirectory.REMOTE)) {
                Files.delete(remoteKubeconfig());
            }
        } catch (IOException e) {
            throw UserException.because(remoteKubeconfig() + " can't be removed", e);
        }
    }

    private Path remoteKubeconfig() {
        return pki.kubeconfig(PkiDirectory.REMOTE);
    }

    /** How other machines connect; empty if they can't. */
    public Optional<String> remoteAccess() {
        return remoteServer.map(server ->
                "other machines reach %s as the administrator with a copy of %s"
                        .formatted(server, remoteKubeconfig()));
    }

    /** Whether the user's kubeconfig points at a different server URL than this start uses. */
    boolean pointsElsewhere(Profile user) {
        return pki.kubeconfigs()
                .server(user.name())
                .filter(old -> !old.equals(lines.apiserverUrl()))
                .isPresent();
    }
}
