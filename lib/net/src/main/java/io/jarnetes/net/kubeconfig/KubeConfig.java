package io.jarnetes.net.kubeconfig;

import io.jarnetes.base.log.Log;
import io.jarnetes.net.Urls;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A server, and the user who calls it. Certificates and keys are PEM text. */
public final class KubeConfig {
    /** Where a Pod finds the token of its service account. */
    public static final Path SERVICE_ACCOUNT =
            Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private final ClusterEntry cluster;
    private final UserEntry user;

    KubeConfig(ClusterEntry cluster, UserEntry user) {
        this.cluster = cluster;
        this.user = user;
    }

    /**
     * A configuration that comes from no file.
     *
     * @param authority signs the server's certificate; null for the system's CAs
     * @param insecure whether that certificate is not checked at all
     */
    public KubeConfig(
            String server,
            @Nullable String authority,
            @Nullable String certificate,
            @Nullable String key,
            @Nullable String token,
            boolean insecure) {
        this(
                new ClusterEntry(server, Source.of(authority), insecure),
                new UserEntry(Source.of(certificate), Source.of(key), Source.of(token)));
    }

    /** Credentials in form of a client certificate. */
    public static KubeConfig certificate(
            String server, String authority, String certificate, String key) {
        return new KubeConfig(server, authority, certificate, key, null, false);
    }

    /** As {@link #load(Path, Log)}, without warnings. */
    public static KubeConfig load(Path file) throws IOException {
        return load(file, Log.none());
    }

    /**
     * Reads the current context of a kubeconfig file.
     *
     * @param log is warned of settings that have no effect
     * @throws IOException if the file can't be read or is invalid
     */
    public static KubeConfig load(Path file, Log log) throws IOException {
        KubeconfigFile whole = KubeconfigFile.read(file, log);
        KubeConfig config;
        try {
            config = whole.current();
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        if (!config.usableUser().equals(config.user)) {
            log.warn("Credentials are not sent to another machine without TLS", "file", file);
        }
        if (config.user.key().isSet() && !config.user.certificate().isSet()) {
            log.warn("A client-key has no effect without a client-certificate", "file", file);
        }
        return config;
    }

    /**
     * Reads the administrator's entries that {@code jarnetes pki} writes, or else the current
     * context. kubectl shares that file, so its context may be another user's, or another
     * cluster's.
     */
    public static KubeConfig loadAdministrator(Path file, Log log) throws IOException {
        Optional<KubeConfig> ours =
                KubeconfigFile.read(file, Log.none()).select("kubernetes-the-hard-way", "admin");
        return ours.isPresent() ? ours.get() : load(file, log);
    }

    /**
     * The configuration of a program in a Pod; empty elsewhere.
     *
     * @param account usually {@link #SERVICE_ACCOUNT}
     */
    public static Optional<KubeConfig> inCluster(Map<String, String> env, Path account) {
        String host = env.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String port = env.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        Path token = account.resolve("token");
        if (host.isEmpty() || !port.matches("\\d{1,5}") || !Files.exists(token)) {
            return Optional.empty();
        }
        String server = "https://" + Urls.hostPort(host, Integer.parseInt(port));
        Source authority = new Source("", account.resolve("ca.crt"));
        return Optional.of(
                new KubeConfig(
                        new ClusterEntry(server, authority, false),
                        new UserEntry(Source.NONE, Source.NONE, new Source("", token))));
    }

    /** The server's URL, such as {@code https://127.0.0.1:6443}. */
    public String server() {
        return cluster.server();
    }

    /** The name that the server's certificate must have. */
    public String serverName() {
        return cluster.serverName().isEmpty()
                ? Urls.host(URI.create(server()))
                : cluster.serverName();
    }

    /**
     * The {@code proxy-url}, or else the proxy of the environment; null to dial directly.
     *
     * @param url the server's, or the target of a redirect
     */
    public @Nullable URI proxy(URI url) {
        return cluster.proxyFor(url);
    }

    /** Null for none. */
    public @Nullable String clientCertificate() {
        return user.certificate().isSet() ? user.certificate().text() : null;
    }

    /** The CA that signs the server's certificate; null for the system's CAs. */
    public @Nullable String authority() {
        return cluster.authority().isSet() ? cluster.authority().text() : null;
    }

    /** The same server, without credentials. */
    public KubeConfig anonymous() {
        return as(UserEntry.ANONYMOUS);
    }

    KubeConfig as(UserEntry other) {
        return new KubeConfig(cluster, other);
    }

    /** The same credentials at another address ({@code --master}). */
    public KubeConfig withServer(String url) {
        return new KubeConfig(cluster.at(url), user);
    }

    private UserEntry usableUser() {
        return cluster.isConfidential() ? user : user.withoutSecrets();
    }

    /**
     * Reads the token and the certificates, for one client.
     *
     * @throws IOException if one can't be read or used
     */
    public Credentials credentials() throws IOException {
        try {
            return new Credentials(cluster, usableUser());
        } catch (TlsException e) {
            throw new IOException("the credentials can't be used: " + e.getMessage(), e);
        }
    }
}
