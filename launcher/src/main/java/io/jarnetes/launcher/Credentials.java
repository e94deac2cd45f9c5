package io.jarnetes.launcher;

import io.jarnetes.launcher.components.CommandLines;
import io.jarnetes.launcher.text.Sentence;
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
import java.util.stream.IntStream;

/** The keys, certificates and kubeconfigs in a data directory. */
final class Credentials {

    private final UpOptions options;
    private final CommandLines lines;
    private final PkiDirectory pki;

    Credentials(UpOptions options, CommandLines lines) {
        this.options = options;
        this.lines = lines;
        this.pki = new PkiDirectory(lines.pki(), Clock.systemUTC(), new SecureRandom());
    }

    PkiDirectory pki() {
        return pki;
    }

    List<String> nodes() {
        return IntStream.range(0, options.nodes()).mapToObj(i -> "node-" + i).toList();
    }

    PkiOptions pkiOptions() {
        return new PkiOptions(
                Algorithm.ECDSA_P256,
                Duration.ofDays(PkiOptions.DEFAULT_DAYS),
                List.of(),
                nodes(),
                lines.apiserverUrl(),
                lines.apiserverUrl());
    }

    /**
     * Creates the missing certificates and kubeconfigs, and updates the kubeconfigs if the API
     * server's address has changed.
     */
    void complete() {
        List<Profile> profiles = Profiles.all(nodes(), List.of());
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
    }

    private boolean pointsElsewhere(Profile user) {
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
