package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.observe.UpstreamTexts.EtcdError;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.CurrentMember;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.os.Platform;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** One member's answers. A member that is stopped or silent ends the check as unknown. */
record EtcdMember(Inspection cluster, ObservedMember seen) {

    static List<EtcdMember> all(Inspection cluster) {
        return cluster.observer.members().stream()
                .map(seen -> new EtcdMember(cluster, seen))
                .toList();
    }

    /** The first voter that makes a linearizable read; empty without a quorum. */
    static Optional<EtcdMember> current(Inspection cluster) {
        return Observer.result(
                CurrentMember.first(all(cluster), EtcdMember::requireCurrentVoter, _ -> {})
                        .handle((member, _) -> Optional.ofNullable(member)));
    }

    static EtcdMember requireQuorum(Inspection cluster) {
        return current(cluster).orElseThrow(Shortfall.NO_QUORUM::unknown);
    }

    static List<EtcdMember> answering(Inspection cluster) {
        // Ask all at once, so that silent members aren't waited for in turn.
        var _ = cluster.observer.each(all(cluster), EtcdMember::answers);
        return all(cluster).stream().filter(EtcdMember::answers).toList();
    }

    String name() {
        return seen.name();
    }

    private boolean answers() {
        return cluster.failure(_ -> requireAnswer()).isEmpty();
    }

    private EtcdMember requireCurrentVoter() {
        if (cluster.pki.lines().isLearner(name())) {
            throw Shortfall.NO_QUORUM.unknown();
        }
        requireCurrent();
        return this;
    }

    void requireAnswer() {
        Unmet silent = Shortfall.SILENT.unknown(name());
        if (!cluster.runs(name())) {
            throw silent;
        }
        // Unusable certificates are another reason than silence.
        var _ = seen.reader();
        if (!cluster.promptly(name(), silent, seen::answers)) {
            throw silent;
        }
    }

    /** etcd refuses this if its authentication is on, and it ignores certificates. */
    MemberReader.Status status() {
        return seen.status().orElseThrow(() -> Shortfall.UNREADABLE.unknown("etcd"));
    }

    long databaseBytes() {
        requireAnswer();
        long bytes = seen.databaseBytes();
        if (bytes == 0) {
            throw Shortfall.SILENT.unknown(name());
        }
        return bytes;
    }

    void requireCurrent() {
        requireAnswer();
        Unmet silent = Shortfall.SILENT.unknown(name());
        Shortfall.LEADERLESS.failUnless(
                cluster.majorityRuns()
                        && cluster.promptly(name() + " reads", silent, seen::isCurrent),
                name());
    }

    /** Reads as etcdctl does in the student's shell or, if etcd refuses that user, as root. */
    <T> T read(Function<MemberReader, T> reading) {
        try {
            return reading.apply(seen.reader());
        } catch (ClientException e) {
            if (UpstreamTexts.etcdError(e) != EtcdError.DENIED) {
                throw e;
            }
        }
        try {
            return reading.apply(connectAsRoot(cluster.pki.directory()));
        } catch (IOException | CertificateEncodingException e) {
            throw Shortfall.NO_ACCESS.unknown();
        }
    }

    /** The client takes only files. It reads them at once, so root's key isn't left on disk. */
    private MemberReader connectAsRoot(PkiDirectory pki)
            throws IOException, CertificateEncodingException {
        String authority = Profile.Authority.ETCD.file();
        KeyPair keys = Algorithm.ECDSA_P256.generate();
        X509Certificate root =
                new CertificateAuthority(
                                Pem.certificates(pki.certificate(authority)).getFirst(),
                                Pem.privateKey(pki.key(authority)),
                                Clock.systemUTC(),
                                new SecureRandom())
                        .issue(Profiles.etcdRoot(), keys.getPublic(), Duration.ofHours(1));
        Path file = ChallengeFiles.folder(cluster.dir).resolve(UUID.randomUUID() + ".pem");
        try {
            Platform.current().createPrivate(file);
            Files.writeString(
                    file,
                    Pem.text("CERTIFICATE", root.getEncoded())
                            + Pem.text("PRIVATE KEY", keys.getPrivate().getEncoded()));
            return seen.reader(file, file);
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
