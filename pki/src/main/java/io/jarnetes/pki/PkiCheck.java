package io.jarnetes.pki;

import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.net.URI;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the keys, certificates and kubeconfigs of a directory that don't work. It only reads. */
public final class PkiCheck {

    private static final String LOOPBACK = "127.0.0.1";

    private final PkiDirectory pki;
    private final URI server;
    private final String host;
    private final CertificateRules rules;

    /**
     * @param owner the name of the profile, or the file name of the CA
     * @param text names the file, and never quotes a key
     * @param spare whether the file is only the source of a kubeconfig, which still works
     */
    public record Fault(String owner, String text, boolean spare, boolean expired) {
        Fault(String owner, PkiException error, boolean spare) {
            this(owner, String.valueOf(error.getMessage()), spare, error.isExpiry());
        }
    }

    /**
     * @param server the API server's URL
     * @param thorough whether to verify every signature, which is slow, and finds corrupted bytes
     */
    public PkiCheck(PkiDirectory pki, String server, boolean thorough) {
        this.pki = pki;
        this.server = URI.create(server);
        this.host = withoutBrackets(this.server.getHost());
        this.rules = new CertificateRules(pki.clock().instant(), thorough);
    }

    /**
     * Returns at most one fault for each profile. If a CA is faulty, its certificates aren't
     * checked.
     */
    public List<Fault> faults(List<Profile> profiles) {
        List<Fault> faults = new ArrayList<>();
        Profiles.byAuthority(profiles)
                .forEach((authority, signed) -> {
                    try {
                        List<X509Certificate> trusted = requireAuthority(authority);
                        for (Profile profile : signed) {
                            fault(profile, trusted).ifPresent(faults::add);
                        }
                    } catch (PkiException e) {
                        faults.add(new Fault(authority.file(), e, false));
                    }
                });
        return faults;
    }

    private Optional<Fault> fault(Profile profile, List<X509Certificate> trusted) {
        Optional<PkiException> inKubeconfig = kubeconfig(profile, trusted);
        // Health checks read the administrator's key and certificate directly.
        boolean spare =
                inKubeconfig.isEmpty()
                        && PkiDirectory.hasKubeconfig(profile)
                        && !PkiDirectory.isAdministrator(profile);
        return pair(profile, trusted)
                .or(() -> inKubeconfig)
                .map(error -> new Fault(profile.name(), error, spare));
    }

    Optional<PkiException> authority(Profile.Authority authority) {
        return PkiException.thrownBy(() -> requireAuthority(authority));
    }

    Optional<PkiException> pair(Profile profile, List<X509Certificate> trusted) {
        return PkiException.thrownBy(() ->
                requirePair(
                        profile,
                        pki.certificate(profile.name()),
                        pki.key(profile.name()),
                        trusted));
    }

    Optional<PkiException> kubeconfig(Profile profile, List<X509Certificate> trusted) {
        return PkiDirectory.hasKubeconfig(profile)
                ? PkiException.thrownBy(
                        () -> requireKubeconfig(profile, pki.kubeconfig(profile.name()), trusted))
                : Optional.empty();
    }

    /** Whether a certificate and key at any paths would work for the profile. */
    public boolean acceptsPair(
            Profile profile, Path file, Path key, List<X509Certificate> trusted) {
        return PkiException.thrownBy(() -> requirePair(profile, file, key, trusted)).isEmpty();
    }

    /** Whether an accepted certificate is valid for this name or address too. */
    public static boolean isValidFor(Path file, String host) {
        return !ServingNames.lacksAny(PemFiles.certificate(file), List.of(host));
    }

    /** Whether a kubeconfig at any path would work; true for a profile that has none. */
    public boolean acceptsKubeconfig(Profile profile, Path file, List<X509Certificate> trusted) {
        return !PkiDirectory.hasKubeconfig(profile)
                || PkiException.thrownBy(() -> requireKubeconfig(profile, file, trusted)).isEmpty();
    }

    /** Whether the current user of an accepted kubeconfig has an administrator's certificate. */
    public static boolean logsInAsAdministrator(Path file) {
        Kubeconfig config = new Kubeconfig(file);
        KubeconfigEntries entries = config.entries();
        String pem = config.pem(entries.user(entries.current("user")), Kubeconfig.CERTIFICATE);
        if (pem.isEmpty()) {
            return false;
        }
        List<X509Certificate> chain = PemFiles.parse(pem, file.toString(), Pem::certificates);
        return CertificateRules.hasSubject(chain.getFirst(), "O=system:masters");
    }

    /** Returns all certificates of the CA's file; the first one signs. */
    private List<X509Certificate> requireAuthority(Profile.Authority authority) {
        Path file = pki.certificate(authority.file());
        Path key = pki.key(authority.file());
        String name = "the CA certificate " + file;
        List<X509Certificate> trusted = PemFiles.certificates(file);
        X509Certificate first = trusted.getFirst();
        if (first.getBasicConstraints() < 0 && first.getVersion() >= 3) {
            throw new PkiException(file + " isn't the certificate of a CA");
        }
        rules.requireKey(first, name, PemFiles.text(key), "the key " + key);
        rules.requireCurrent(first, name);
        return trusted;
    }

    private void requirePair(Profile profile, Path file, Path key, List<X509Certificate> trusted) {
        if (PkiDirectory.signsTokens(profile)) {
            requireTokenKey(file, key);
            return;
        }
        String name = "the certificate " + file;
        List<X509Certificate> chain = PemFiles.certificates(file);
        rules.requireKey(chain.getFirst(), name, PemFiles.text(key), "the key " + key);
        requireAccepted(chain, name, profile, trusted);
    }

    /** The API server reads only public keys from this file. A rotation puts several in it. */
    private void requireTokenKey(Path file, Path key) {
        List<X509Certificate> certificates = Pem.usableCertificates(PemFiles.text(file));
        String secret = PemFiles.text(key);
        for (X509Certificate certificate : certificates) {
            if (rules.isKeyOf(certificate, secret)) {
                rules.requireCurrent(certificate, "the certificate " + file);
                return;
            }
        }
        PrivateKey signing = PemFiles.parse(secret, key.toString(), Pem::privateKey);
        try {
            if (Pem.publicKeys(file).stream()
                    .noneMatch(each -> CertificateRules.isPair(signing, each))) {
                throw new PkiException("the key " + key + " doesn't match the certificate " + file);
            }
        } catch (TlsException e) {
            throw new PkiException(file + " holds no certificate or public key", e);
        }
    }

    private void requireAccepted(
            List<X509Certificate> chain,
            String name,
            Profile profile,
            List<X509Certificate> trusted) {
        X509Certificate first = chain.getFirst();
        rules.requireCurrent(first, name);
        if (!rules.chainsTo(chain, trusted)) {
            throw new PkiException(
                    name
                            + " isn't signed by the CA "
                            + pki.certificate(profile.authority().file()));
        }
        switch (profile.name()) {
            case "kube-api-server" -> requireServer(first, name, host);
            case "etcd/server" -> requireServer(first, name, LOOPBACK);
            case "etcd/peer" -> {
                requireServer(first, name, LOOPBACK);
                CertificateRules.requireUsage(first, name, "client");
            }
            default -> CertificateRules.requireUsage(first, name, "client");
        }
        if (PkiDirectory.hasKubeconfig(profile)) {
            CertificateRules.requireUser(first, name, profile);
        }
    }

    private static void requireServer(X509Certificate certificate, String name, String host) {
        CertificateRules.requireUsage(certificate, name, "server");
        if (ServingNames.lacksAny(certificate, List.of(host))) {
            throw new PkiException(name + " isn't valid for " + host);
        }
    }

    /**
     * Checks a component's current context. In the administrator's file it checks our own entries
     * instead, because the user may have switched contexts.
     */
    private void requireKubeconfig(Profile profile, Path file, List<X509Certificate> trusted) {
        Kubeconfig config = new Kubeconfig(file);
        KubeconfigEntries entries = config.entries();
        boolean admin = PkiDirectory.isAdministrator(profile);
        String cluster =
                admin
                        ? config.ourCluster(pki.kubeconfigs().authorityText())
                        : entries.current("cluster");
        String user =
                admin
                        ? config.ourUser(
                                profile.commonName(),
                                PemFiles.text(pki.certificate(profile.name())))
                        : entries.current("user");
        if (entries.cluster(cluster).isEmpty() || !entries.hasContextFor(cluster)) {
            throw new PkiException(
                    file + " has no " + (admin ? "" : "current ") + "context for this cluster");
        }
        requireCluster(file, config, entries.cluster(cluster), trusted, admin);
        Map<String, String> login = entries.user(user);
        String certificate = config.pem(login, Kubeconfig.CERTIFICATE);
        if (certificate.isEmpty()) {
            // Only the API server can judge other kinds of credentials.
            if (Stream.of("token", "tokenFile", "exec").noneMatch(login::containsKey)) {
                throw new PkiException(file + " has no credentials for " + profile.commonName());
            }
            return;
        }
        String name = "the client certificate in " + file;
        List<X509Certificate> chain = PemFiles.parse(certificate, name, Pem::certificates);
        rules.requireKey(
                chain.getFirst(),
                "its certificate",
                config.pem(login, Kubeconfig.KEY),
                "the client key in " + file);
        requireAccepted(chain, name, profile, trusted);
    }

    private void requireCluster(
            Path file,
            Kubeconfig config,
            Map<String, String> cluster,
            List<X509Certificate> trusted,
            boolean admin) {
        String url = cluster.getOrDefault(Kubeconfig.SERVER, "");
        if (!url.equals(server.toString()) && !isAliasOfServer(url, admin)) {
            throw new PkiException(
                    "%s names the server \"%s\", but the API server is at %s"
                            .formatted(file, url.replaceFirst("//.*@", "//"), server));
        }
        if (Kubeconfig.skipsVerification(cluster)) {
            return;
        }
        X509Certificate known =
                Pem.usableCertificates(config.pem(cluster, Kubeconfig.AUTHORITY)).stream()
                        .filter(each ->
                                trusted.stream()
                                        .anyMatch(ours ->
                                                ours.getPublicKey().equals(each.getPublicKey())))
                        .max(Comparator.comparing(each -> each.getNotAfter().toInstant()))
                        .orElseThrow(() ->
                                new PkiException(
                                        file + " doesn't trust the CA " + pki.certificate("ca")));
        rules.requireCurrent(known, "the CA certificate in " + file);
    }

    private static String withoutBrackets(String address) {
        return address.replace("[", "").replace("]", "");
    }

    /** The administrator may be on another machine, and use any name that the API server has. */
    private boolean isAliasOfServer(String url, boolean admin) {
        List<String> names = new ArrayList<>(List.of("localhost", host));
        if (admin) {
            PkiException.attempt(() ->
                            Names.hosts(PemFiles.certificate(pki.certificate("kube-api-server"))))
                    .ifPresent(names::addAll);
        }
        String bare = withoutBrackets(url).replaceFirst("/$", "");
        return names.stream()
                .anyMatch(name -> bare.equals("https://" + name + ":" + server.getPort()));
    }
}
