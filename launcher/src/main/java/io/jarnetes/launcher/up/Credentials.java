package io.jarnetes.launcher.up;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.WorkerOptions;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.directory.WorkerFiles;
import io.jarnetes.launcher.network.BindAddress;
import io.jarnetes.launcher.network.Hosts;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The keys, certificates and kubeconfigs in a data directory. */
public final class Credentials {

    private static final Duration VALIDITY = Duration.ofDays(PkiOptions.DEFAULT_DAYS);

    private final UpOptions options;
    private final CommandLines lines;
    private final PkiDirectory pki;
    private final List<String> hosts;
    private final Optional<String> remoteServer;

    /**
     * @param inLab see {@link LabContainer}
     */
    public Credentials(UpOptions options, CommandLines lines, boolean inLab) {
        Hosts.checkSans(options.sans());
        BindAddress bind = BindAddress.of(options.bindAddress());
        WorkerOptions workers = options.workers();
        List<String> advertised =
                workers.enabled() ? List.of(workers.host(), workers.address()) : List.of();
        this.hosts =
                Stream.of(bind.names(), options.sans(), advertised)
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        // Nobody else reaches the address of a container; its host is known only from --san.
        Optional<String> remote = inLab ? options.sans().stream().findFirst() : bind.remote();
        this.remoteServer = remote.map(lines::apiserverUrl);
        this.options = options;
        this.lines = lines;
        this.pki = new PkiDirectory(lines.pki(), Clock.systemUTC(), new SecureRandom());
    }

    public PkiDirectory pki() {
        return pki;
    }

    List<String> nodes() {
        return IntStream.range(0, options.nodes()).mapToObj(i -> "node-" + i).toList();
    }

    /** The names and addresses that the servers' certificates need, besides the usual ones. */
    List<String> hosts() {
        return hosts;
    }

    PkiOptions pkiOptions() {
        return new PkiOptions(
                Algorithm.ECDSA_P256,
                VALIDITY,
                hosts,
                nodes(),
                lines.apiserverUrl(),
                lines.apiserverUrl());
    }

    /**
     * Creates the missing certificates and kubeconfigs, and updates those that don't fit the
     * addresses and ports of this start.
     */
    public void complete() {
        List<Profile> profiles = Profiles.all(nodes(), hosts);
        pki.issue(pkiOptions(), profiles);
        for (Profile profile : profiles) {
            if (pointsElsewhere(profile)) {
                pki.writeKubeconfig(profile, lines.apiserverUrl());
            }
        }
        pki.encryption();
        if (options.temporary()) {
            pki.token(Profiles.admin());
        }
        refuseExpired();
        lackingNames().forEach(server -> pki.addNames(server, VALIDITY));
        writeRemoteKubeconfig();
        if (options.workers().enabled()) {
            pki.issue(pkiOptions(), Profiles.forWorkers());
            new WorkerFiles(options.dataDir())
                    .write(pki, lines.apiserverUrl(options.workers().host()));
        }
    }

    /** The servers whose certificates lack some of {@link #hosts}. */
    List<Profile> lackingNames() {
        return Stream.of(Profiles.kubeApiServer(hosts), Profiles.etcdServer(hosts))
                .filter(server -> !hosts.isEmpty() && pki.lacksNames(server, hosts))
                .toList();
    }

    /** Writes the administrator's kubeconfig for other machines, or deletes one that is stale. */
    void writeRemoteKubeconfig() {
        if (remoteServer.isPresent()) {
            pki.writeKubeconfig(Profiles.admin(), remoteServer.get(), remoteKubeconfig());
            return;
        }
        try {
            Files.deleteIfExists(remoteKubeconfig());
        } catch (IOException e) {
            throw new UserException(remoteKubeconfig() + " can't be removed: " + Sentence.of(e), e);
        }
    }

    private Path remoteKubeconfig() {
        return pki.kubeconfig("remote");
    }

    /** How other machines connect; empty if they can't. */
    public Optional<String> remoteAccess() {
        return remoteServer.map(server ->
                "other machines reach %s as the administrator with a copy of %s"
                        .formatted(server, remoteKubeconfig()));
    }

    /** Whether the user has a kubeconfig with another server than that of this start. */
    boolean pointsElsewhere(Profile user) {
        Path kubeconfig = pki.kubeconfig(user.name());
        try {
            return Files.exists(kubeconfig)
                    && !Files.readString(kubeconfig)
                            .contains("server: " + lines.apiserverUrl() + "\n");
        } catch (IOException e) {
            throw new UserException(kubeconfig + " can't be read: " + Sentence.of(e), e);
        }
    }

    private void refuseExpired() {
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
                                                        + lines.pki()
                                                        + ", and the next start creates new ones"
                                                : "renew it with `jarnetes pki renew %s`"
                                                        .formatted(lines.pki())));
            }
        }
    }
}
