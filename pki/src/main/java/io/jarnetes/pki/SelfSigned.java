package io.jarnetes.pki;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A serving certificate under an authority made for it alone, as the API server makes for {@code
 * --cert-dir} and etcd for {@code --auto-tls} when none is given.
 *
 * @param chain the certificate, then its authority
 */
public record SelfSigned(KeyPair keys, List<X509Certificate> chain) {

    private static final Duration VALIDITY = Duration.ofDays(365);

    public SelfSigned {
        chain = List.copyOf(chain);
    }

    /**
     * Makes one that is valid for a year.
     *
     * @param hosts names and addresses that the certificate is for
     */
    public static SelfSigned make(List<String> hosts, Clock clock, SecureRandom random) {
        return make(hosts, VALIDITY, clock, random);
    }

    /** Makes one that is valid for a year from now, for code that knows only the JDK's types. */
    public static KeyStore.PrivateKeyEntry entry(List<String> hosts) {
        SelfSigned made = make(hosts, Clock.systemUTC(), new SecureRandom());
        return new KeyStore.PrivateKeyEntry(
                made.keys.getPrivate(), made.chain.toArray(new X509Certificate[0]));
    }

    /** A kubeconfig for a server on this machine that has this certificate. */
    public String kubeconfig(String context, String server, String user, String token) {
        String authority = PemFiles.pem(chain.getLast());
        return Kubeconfig.text(
                        new Kubeconfig.Content(server, authority, user, Map.of("token", token)),
                        context)
                .replace("    server: ", "    disable-compression: true\n    server: ");
    }

    private static SelfSigned make(
            List<String> hosts, Duration validity, Clock clock, SecureRandom random) {
        String name = hosts.isEmpty() ? "localhost" : hosts.get(0);
        long seconds = clock.instant().getEpochSecond();
        CertificateAuthority authority =
                CertificateAuthority.create(
                        name + "-ca@" + seconds,
                        false,
                        Algorithm.ECDSA_P256.generate(),
                        validity,
                        clock,
                        random);
        KeyPair keys = Algorithm.ECDSA_P256.generate();
        Profile profile =
                new Profile(
                        name,
                        Profile.Authority.CLUSTER,
                        name + "@" + seconds,
                        List.of(),
                        false,
                        Set.of(Profile.Usage.SERVER, Profile.Usage.CLIENT),
                        hosts);
        X509Certificate leaf = authority.issue(profile, keys.getPublic(), validity);
        return new SelfSigned(keys, List.of(leaf, authority.certificate()));
    }

    /**
     * Writes {@code certificate} (with its authority) and {@code key} unless both are there.
     *
     * @param hosts names and addresses that the certificate is for
     * @return whether they had to be made
     */
    public static boolean ensure(
            Path certificate, Path key, List<String> hosts, Clock clock, SecureRandom random) {
        return ensure(certificate, key, hosts, VALIDITY, clock, random);
    }

    /**
     * As {@link #ensure(Path, Path, List, Clock, SecureRandom)}, with a validity other than a year.
     *
     * @param validity of the certificate and of its authority
     */
    public static boolean ensure(
            Path certificate,
            Path key,
            List<String> hosts,
            Duration validity,
            Clock clock,
            SecureRandom random) {
        if (Files.exists(certificate) && Files.exists(key)) {
            return false;
        }
        // The one that is there may be the user's.
        PemFiles.backUp(key);
        PemFiles.backUp(certificate);
        SelfSigned made = make(hosts, validity, clock, random);
        PemFiles.write(key, PemFiles.pem(made.keys), true);
        PemFiles.write(
                certificate,
                PemFiles.pem(made.chain.getFirst()) + PemFiles.pem(made.chain.getLast()),
                false);
        return true;
    }
}
