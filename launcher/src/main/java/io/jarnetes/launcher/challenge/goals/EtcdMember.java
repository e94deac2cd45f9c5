package io.jarnetes.launcher.challenge.goals;

import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.Security;
import io.jarnetes.etcd.ctl.etcdctl.MemberReader;
import io.jarnetes.launcher.challenge.files.ChallengeFiles;
import io.jarnetes.launcher.cluster.CommandLines.Member;
import io.jarnetes.launcher.cluster.MemberAnswers;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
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
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * One member's answers. Its health and metrics need no user, so they can also be read while etcd's
 * authentication is on.
 */
record EtcdMember(Inspection cluster, Member member) {

    static List<EtcdMember> all(Inspection cluster) {
        return cluster.once(
                "members",
                () ->
                        cluster.pki.lines().members().stream()
                                .map(member -> new EtcdMember(cluster, member))
                                .toList());
    }

    /** A voter that has just made a linearizable read; empty without a quorum. */
    static Optional<EtcdMember> current(Inspection cluster) {
        return cluster.first(
                all(cluster).stream()
                        .filter(EtcdMember::votes)
                        .<Callable<EtcdMember>>map(each ->
                                () -> {
                                    each.requireCurrent();
                                    return each;
                                })
                        .toList());
    }

    static EtcdMember requireQuorum(Inspection cluster) {
        return current(cluster).orElseThrow(Shortfall.NO_QUORUM::unknown);
    }

    static List<EtcdMember> answering(Inspection cluster) {
        List<EtcdMember> all = all(cluster);
        List<Future<Optional<Unmet>>> asked =
                cluster.begin(all.stream().<Rule>map(each -> _ -> each.metrics()).toList());
        return all.stream()
                .filter(each -> Inspection.result(asked.get(all.indexOf(each))).isEmpty())
                .toList();
    }

    String name() {
        return member.name();
    }

    boolean votes() {
        return !cluster.pki.lines().isLearner(name());
    }

    private ApiProbe probe() {
        return cluster.once(
                name(),
                () -> {
                    try {
                        return cluster.closeLater(
                                ApiProbe.member(
                                        member.clientUrl(),
                                        cluster.pki.directory(),
                                        cluster.limit));
                    } catch (IllegalStateException e) {
                        throw Shortfall.NO_ACCESS.unknown();
                    }
                });
    }

    private Answer ask(String path) {
        Unmet silent = Shortfall.SILENT.unknown(name());
        if (!cluster.runs(name())) {
            throw silent;
        }
        ApiProbe probe = probe();
        Answer answer = cluster.promptly(name() + path, silent, () -> probe.ask(path));
        if (answer.code() == 0) {
            throw silent;
        }
        return answer;
    }

    Answer metrics() {
        Answer metrics = ask("/metrics");
        if (!metrics.ok()) {
            throw Shortfall.SILENT.unknown(name());
        }
        return metrics;
    }

    long metric(String name) {
        return MemberAnswers.metric(metrics(), name);
    }

    long databaseBytes() {
        return metric("etcd_mvcc_db_total_size_in_bytes");
    }

    void requireCurrent() {
        Shortfall.LEADERLESS.failUnless(
                metric("etcd_server_has_leader") == 1
                        && cluster.majorityRuns()
                        && ask("/health?exclude=NOSPACE&exclude=CORRUPT").ok(),
                name());
    }

    boolean hasAlarm() {
        return !ask("/health?serializable=true").ok();
    }

    /** Ask only a member that is known to work. */
    MemberAnswers answers() {
        return cluster.once(name() + " answers", () -> MemberAnswers.ask(member, probe()));
    }

    /** Reads as etcdctl does in the student's shell or, if etcd refuses that user, as root. */
    <T> T read(Function<MemberReader, T> reading) {
        PkiDirectory pki = cluster.pki.directory();
        String client = Profiles.etcdHealthcheckClient().name();
        try (MemberReader reader = connect(pki.certificate(client), pki.key(client))) {
            return reading.apply(reader);
        } catch (ClientException e) {
            if (!ClientException.isDenial(e.text())) {
                throw e;
            }
        }
        try (MemberReader reader = connectAsRoot(pki)) {
            return reading.apply(reader);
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
            return connect(file, file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private MemberReader connect(Path certificate, Path key) {
        return new MemberReader(config(certificate, key), member.clientUrl(), cluster.limit);
    }

    ClientConfig config(Path certificate, Path key) {
        Path authority = cluster.pki.directory().certificate(Profile.Authority.ETCD.file());
        Security security =
                new Security(
                        certificate.toString(), key.toString(), authority.toString(), false, "");
        Duration limit = cluster.limit;
        return new ClientConfig(
                List.of(member.clientUrl()), limit, limit, limit, 0, 0, security, null);
    }
}
