package io.jarnetes.pki;

import io.jarnetes.os.Folders;
import io.jarnetes.text.pem.Pem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A directory with the keys and certificates of one cluster. */
public final class PkiDirectory {

    /** The name of the administrator's kubeconfig for other machines. */
    public static final String REMOTE = "remote";

    private static final int TOKEN_BYTES = 32;
    private static final int ENCRYPTION_KEY_BYTES = 32;

    private final Path dir;
    private final Clock clock;
    private final SecureRandom random;

    public PkiDirectory(Path dir, Clock clock, SecureRandom random) {
        this.dir = dir;
        this.clock = clock;
        this.random = random;
    }

    /** One certificate of the directory. */
    public record Entry(String name, X509Certificate certificate) {}

    /** The path of a certificate, {@code <name>.crt}. */
    public Path certificate(String name) {
        return dir.resolve(name + ".crt");
    }

    /** The path of a key, {@code <name>.key}. */
    public Path key(String name) {
        return dir.resolve(name + ".key");
    }

    /** The path of a user's kubeconfig, {@code <name>.kubeconfig}. */
    public Path kubeconfig(String name) {
        return dir.resolve(name + ".kubeconfig");
    }

    /** The path of the encryption configuration. */
    public Path encryptionConfig() {
        return dir.resolve("encryption-config.yaml");
    }

    /** The file for {@code --token-auth-file} that {@link #token} writes. */
    public Path tokenFile() {
        return dir.resolve("tokens.csv");
    }

    /**
     * Makes everything that is missing: authorities, certificates with their requests, kubeconfigs,
     * encryption configuration. Existing files stay as they are, except that a context without a
     * namespace gets {@code default}.
     *
     * @throws PkiException when a file can't be written, or a certificate has no key beside it
     */
    public void init(PkiOptions options) {
        if (Files.exists(dir) && !Files.isDirectory(dir)) {
            throw new PkiException(dir + " is a file, but must be a directory");
        }
        List<Profile> profiles = Profiles.all(options.nodes(), options.hosts());
        issue(options, profiles, true);
        for (Profile profile : profiles) {
            writeRequest(profile);
        }
        encryption();
    }

    /**
     * Makes the missing certificates of these profiles, with keys of {@code options.algorithm()},
     * and the kubeconfigs of their users. The leaf certificates are made in parallel.
     */
    public void issue(PkiOptions options, List<Profile> profiles) {
        issue(options, profiles, false);
    }

    private void issue(PkiOptions options, List<Profile> profiles, boolean forEveryClient) {
        Map<Profile.Authority, CertificateAuthority> authorities = new LinkedHashMap<>();
        for (Profile.Authority authority : Profile.Authority.values()) {
            if (profiles.stream().anyMatch(profile -> profile.authority() == authority)) {
                authorities.put(authority, authority(authority, options));
            }
        }
        profiles.parallelStream()
                .forEach(profile -> {
                    CertificateAuthority authority = authorities.get(profile.authority());
                    if (authority != null) {
                        Algorithm algorithm =
                                forEveryClient ? algorithm(profile, options) : options.algorithm();
                        leaf(authority, profile, options, algorithm);
                    }
                });
    }

    private CertificateAuthority authority(Profile.Authority which, PkiOptions options) {
        String name = which.file();
        if (!exists(name)) {
            CertificateAuthority made =
                    newAuthority(which, options.algorithm().generate(), options);
            made.writeTo(key(name), certificate(name));
            return made;
        }
        return load(which);
    }

    CertificateAuthority newAuthority(Profile.Authority which, KeyPair keys, PkiOptions options) {
        return CertificateAuthority.create(
                which.commonName(),
                which == Profile.Authority.CLUSTER,
                keys,
                options.validity(),
                clock,
                random);
    }

    CertificateAuthority load(Profile.Authority which) {
        X509Certificate certificate = PemFiles.certificate(certificate(which.file()));
        return new CertificateAuthority(
                certificate, PemFiles.key(key(which.file())), clock, random);
    }

    Clock clock() {
        return clock;
    }

    private void leaf(
            CertificateAuthority authority,
            Profile profile,
            PkiOptions options,
            Algorithm algorithm) {
        if (!exists(profile.name())) {
            KeyPair keys = algorithm.generate();
            X509Certificate certificate =
                    authority.issue(profile, keys.getPublic(), options.validity());
            PemFiles.writePair(key(profile.name()), keys, certificate(profile.name()), certificate);
        }
        if (!hasKubeconfig(profile)) {
            return;
        }
        if (Files.exists(kubeconfig(profile.name()))) {
            Kubeconfig.addNamespace(kubeconfig(profile.name()), profile.commonName());
        } else {
            String server =
                    profile.name().equals("admin")
                            ? options.adminServer()
                            : options.componentServer();
            writeKubeconfig(profile, server);
        }
    }

    /**
     * The administrator always gets an RSA key: Java clients read the administrator's kubeconfig,
     * and older ones support no other keys.
     */
    static Algorithm algorithm(Profile profile, PkiOptions options) {
        return isAdministrator(profile) && options.algorithm() == Algorithm.ECDSA_P256
                ? Algorithm.RSA_2048
                : options.algorithm();
    }

    /**
     * Whether every client can read the user's key; {@link #renew} replaces one that some can't.
     */
    public boolean suitsEveryClient(Profile profile) {
        return PemFiles.certificate(certificate(profile.name()))
                .getPublicKey()
                .getAlgorithm()
                .equals("RSA");
    }

    static boolean isAdministrator(Profile profile) {
        return profile.name().equals(Profiles.admin().name());
    }

    static boolean signsTokens(Profile profile) {
        return profile.name().equals(Profiles.serviceAccounts().name());
    }

    static boolean hasKubeconfig(Profile profile) {
        return profile.authority() == Profile.Authority.CLUSTER
                && !profile.organizations().isEmpty();
    }

    /**
     * Writes our cluster and user into a user's kubeconfig. Its other entries stay.
     *
     * @param server the URL of the API server
     */
    public void writeKubeconfig(Profile profile, String server) {
        writeKubeconfig(profile, server, kubeconfig(profile.name()));
    }

    /** Writes a user's kubeconfig to another file, with mode 0600. */
    public void writeKubeconfig(Profile profile, String server, Path file) {
        Kubeconfig.write(file, kubeconfigs().content(profile, server), false);
    }

    public Kubeconfigs kubeconfigs() {
        return new Kubeconfigs(this);
    }

    private void writeRequest(Profile profile) {
        Path request = dir.resolve(profile.name() + ".csr");
        if (!Files.exists(request)) {
            X509Certificate certificate = PemFiles.certificate(certificate(profile.name()));
            KeyPair keys = PemFiles.keys(key(profile.name()), certificate);
            byte[] der = CertificateAuthority.request(profile, keys);
            PemFiles.write(request, Pem.text("CERTIFICATE REQUEST", der), false);
        }
    }

    /**
     * Writes the encryption configuration, AES-CBC for Secrets with a fresh key, if it is missing.
     */
    public void encryption() {
        if (Files.exists(encryptionConfig())) {
            return;
        }
        byte[] key = new byte[ENCRYPTION_KEY_BYTES];
        random.nextBytes(key);
        String text =
                """
                kind: EncryptionConfiguration
                apiVersion: apiserver.config.k8s.io/v1
                resources:
                  - resources:
                      - secrets
                    providers:
                      - aescbc:
                          keys:
                            - name: key1
                              secret: %s
                      - identity: {}
                """
                        .formatted(Base64.getEncoder().encodeToString(key));
        PemFiles.write(encryptionConfig(), text, true);
    }

    /** Writes a new token that authenticates the same user as the profile's certificate. */
    public void token(Profile profile) {
        byte[] token = new byte[TOKEN_BYTES];
        random.nextBytes(token);
        String line =
                "%s,%s,,\"%s\"\n"
                        .formatted(
                                HexFormat.of().formatHex(token),
                                profile.commonName(),
                                String.join(",", profile.organizations()));
        PemFiles.write(tokenFile(), line, true);
    }

    /**
     * Signs the existing certificates of these profiles anew. The authorities stay.
     *
     * @param newKeys whether they get new keys of {@code options.algorithm()} too; the
     *     administrator gets one where the old key isn't RSA
     * @return the names that were renewed
     */
    public List<String> renew(PkiOptions options, List<Profile> profiles, boolean newKeys) {
        return new PkiRenewal(this).renew(options, profiles, newKeys);
    }

    /** Signs an existing certificate anew, for other keys. */
    public void replaceKeys(Profile profile, PkiOptions options, KeyPair keys) {
        new PkiRenewal(this).replaceKeys(profile, options, keys);
    }

    /** Whether a certificate exists, but isn't valid for all of these names and addresses. */
    public boolean lacksNames(Profile profile, List<String> hosts) {
        return exists(profile.name())
                && ServingNames.lacksAny(PemFiles.certificate(certificate(profile.name())), hosts);
    }

    /** Signs a server's certificate anew with the profile's names. Its key and other names stay. */
    public void addNames(Profile profile, Duration validity) {
        new PkiRenewal(this).addNames(profile, validity);
    }

    /** Waits briefly if a key and its certificate are being replaced, which takes two renames. */
    public void awaitReplacement(String name) {
        PemFiles.awaitCommit(certificate(name));
    }

    boolean exists(String name) {
        boolean certificate = Files.exists(certificate(name));
        boolean key = Files.exists(key(name));
        if (certificate != key) {
            throw new PkiException(
                    "%s has no %s beside it in %s: restore the missing file, or move the other one aside"
                            .formatted(
                                    certificate ? name + ".crt" : name + ".key",
                                    certificate ? name + ".key" : name + ".crt",
                                    dir));
        }
        return certificate;
    }

    /**
     * Every certificate below the directory, sorted by name.
     *
     * @throws PkiException when it can't be read or holds none
     */
    public List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        try (Stream<Path> files = Files.walk(dir)) {
            files.filter(file -> file.toString().endsWith(".crt") && !Folders.isClutter(file))
                    .sorted()
                    .forEach(file -> {
                        String name =
                                dir.relativize(file).toString().replace(File.separatorChar, '/');
                        entries.add(
                                new Entry(
                                        name.substring(0, name.length() - ".crt".length()),
                                        PemFiles.certificate(file)));
                    });
        } catch (IOException e) {
            throw new PkiException(dir + " can't be read: no such directory, or no permission", e);
        }
        if (entries.isEmpty()) {
            throw noCertificates();
        }
        return List.copyOf(entries);
    }

    PkiException noCertificates() {
        return new PkiException(
                "%s holds no certificates; create them with `jarnetes pki init --out DIR`"
                        .formatted(dir));
    }

    /**
     * The names of the nodes that have a certificate in this directory.
     *
     * @throws PkiException when the directory can't be read or holds none
     */
    public List<String> nodes() {
        return entries().stream()
                .filter(entry ->
                        entry.certificate()
                                .getSubjectX500Principal()
                                .getName()
                                .endsWith("CN=system:node:" + entry.name()))
                .map(Entry::name)
                .toList();
    }

    /** Time until a certificate expires; negative when it has. */
    public Duration left(X509Certificate certificate) {
        return Duration.between(clock.instant(), certificate.getNotAfter().toInstant());
    }
}
