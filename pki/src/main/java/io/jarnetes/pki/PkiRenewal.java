package io.jarnetes.pki;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Signs existing certificates again. {@link PkiDirectory} documents the operations. */
record PkiRenewal(PkiDirectory pki) {

    List<String> renew(PkiOptions options, List<Profile> profiles, boolean newKeys) {
        List<String> renewed = new ArrayList<>();
        Map<Profile.Authority, CertificateAuthority> authorities = new LinkedHashMap<>();
        for (Profile profile : profiles) {
            if (pki.exists(profile.name())) {
                CertificateAuthority authority =
                        authorities.computeIfAbsent(profile.authority(), this::signingAuthority);
                boolean replace =
                        newKeys
                                || (PkiDirectory.isAdministrator(profile)
                                        && !pki.suitsEveryClient(profile));
                if (replace) {
                    PemFiles.backUp(pki.key(profile.name()));
                }
                renew(
                        authority,
                        profile,
                        options,
                        replace ? PkiDirectory.algorithm(profile, options).generate() : null);
                renewed.add(profile.name());
            }
        }
        if (renewed.isEmpty()) {
            throw pki.noCertificates();
        }
        return List.copyOf(renewed);
    }

    void replaceKeys(Profile profile, PkiOptions options, KeyPair keys) {
        renew(signingAuthority(profile.authority()), profile, options, keys);
    }

    void addNames(Profile profile, Duration validity) {
        Path file = pki.certificate(profile.name());
        X509Certificate old = PemFiles.certificate(file);
        X509Certificate fresh =
                signingAuthority(profile.authority())
                        .issue(ServingNames.merged(profile, old), old.getPublicKey(), validity);
        PemFiles.write(file, PemFiles.pem(fresh), false);
    }

    /** An authority that can sign: its key belongs to it, and it hasn't expired. */
    private CertificateAuthority signingAuthority(Profile.Authority which) {
        CertificateAuthority authority = pki.load(which);
        Path file = pki.certificate(which.file());
        if (!authority.matches()) {
            throw new PkiException(
                    "%s and %s aren't an authority and its key: restore the matching pair"
                            .formatted(file, pki.key(which.file())));
        }
        if (pki.left(authority.certificate()).isNegative()) {
            throw new PkiException(
                    "the certificate authority %s expired on %s, so it can't renew anything: run `jarnetes pki repair`, or outside a data directory create new certificates with `jarnetes pki init` in another directory"
                            .formatted(file, authority.certificate().getNotAfter().toInstant()));
        }
        return authority;
    }

    private void renew(
            CertificateAuthority authority,
            Profile profile,
            PkiOptions options,
            @Nullable KeyPair newKeys) {
        X509Certificate old = PemFiles.certificate(pki.certificate(profile.name()));
        // Keeps the names that were requested when the certificate was first made.
        Profile whole = profile.withHosts(Names.hosts(old));
        KeyPair keys = newKeys != null ? newKeys : PemFiles.keys(pki.key(profile.name()), old);
        X509Certificate fresh = authority.issue(whole, keys.getPublic(), options.validity());
        PemFiles.writePair(pki.key(profile.name()), keys, pki.certificate(profile.name()), fresh);
        if (Files.exists(pki.kubeconfig(profile.name()))) {
            pki.writeKubeconfig(
                    profile,
                    pki.kubeconfigs()
                            .server(profile.name())
                            .orElseThrow(() ->
                                    new PkiException(
                                            pki.kubeconfig(profile.name())
                                                    + " is damaged, or names no server for this cluster")));
        }
        if (PkiDirectory.isAdministrator(profile)) {
            pki.kubeconfigs().refreshRemote();
        }
    }
}
