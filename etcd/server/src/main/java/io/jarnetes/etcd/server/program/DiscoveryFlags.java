package io.jarnetes.etcd.server.program;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.tls.DialledTls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code --discovery} and {@code --discovery-endpoints}, and the flags that belong to them. */
final class DiscoveryFlags {
    /** The keys of {@code discovery-config} in a configuration file, each with its flag. */
    static final Map<String, Map<String, String>> FILE_KEYS =
            Map.of(
                    "",
                    Map.of("token", "discovery-token"),
                    "client",
                    Map.of("endpoints", "discovery-endpoints"),
                    "client.secure",
                    Map.of(
                            "cert", "discovery-cert",
                            "key", "discovery-key",
                            "cacert", "discovery-cacert",
                            "insecure-transport", "discovery-insecure-transport",
                            "insecure-skip-tls-verify", "discovery-insecure-skip-tls-verify"),
                    "client.auth",
                    Map.of("username", "discovery-user", "password", "discovery-password"));

    private final Flag<String> url;
    private final Flag<String> proxy;
    private final Flag<String> endpoints;
    private final Flag<String> token;
    private final Flag<Duration> requestTimeout;
    private final Flag<Duration> ping;
    private final Flag<Duration> pingTimeout;
    private final Flag<Boolean> plain;
    private final Flag<Boolean> skipVerify;
    private final Flag<String> cert;
    private final Flag<String> key;
    private final Flag<String> authorities;
    private final Flag<String> user;
    private final Flag<String> password;

    DiscoveryFlags(Flags flags) {
        url =
                flags.string(
                        "discovery",
                        "",
                        "URL of a directory in an etcd cluster with API v2, through which the"
                                + " initial members of a new cluster find each other.");
        proxy = flags.string("discovery-proxy", "", "HTTP proxy for requests to --discovery.");
        endpoints =
                flags.string(
                        "discovery-endpoints",
                        "",
                        "Client URLs of another etcd cluster, through which the initial members of"
                                + " a new cluster find each other.");
        token =
                flags.string(
                        "discovery-token",
                        "",
                        "Token that identifies the new cluster at --discovery-endpoints.");
        flags.duration(
                "discovery-dial-timeout",
                Duration.ofSeconds(2),
                "Accepted, without effect: --discovery-request-timeout applies.");
        requestTimeout =
                flags.duration(
                        "discovery-request-timeout",
                        Duration.ofSeconds(5),
                        "Timeout of requests to --discovery-endpoints.");
        ping =
                flags.duration(
                        "discovery-keepalive-time",
                        Duration.ofSeconds(2),
                        "Time between keep-alive pings to --discovery-endpoints.");
        pingTimeout =
                flags.duration(
                        "discovery-keepalive-timeout",
                        Duration.ofSeconds(6),
                        "Timeout of keep-alive pings to --discovery-endpoints.");
        plain =
                flags.bool(
                        "discovery-insecure-transport",
                        true,
                        "Connect to --discovery-endpoints without TLS, unless a certificate is"
                                + " given.");
        skipVerify =
                flags.bool(
                        "discovery-insecure-skip-tls-verify",
                        false,
                        "Accept any certificate from --discovery-endpoints.");
        cert =
                flags.string(
                        "discovery-cert",
                        "",
                        "Client certificate for --discovery-endpoints (PEM).");
        key = flags.string("discovery-key", "", "Private key for --discovery-cert.");
        authorities =
                flags.string(
                        "discovery-cacert",
                        "",
                        "Certificate authority of --discovery-endpoints (PEM).");
        user =
                flags.string(
                        "discovery-user", "", "User at --discovery-endpoints, as NAME:PASSWORD.");
        password = flags.string("discovery-password", "", "Password of --discovery-user.");
    }

    /** Whether these flags ask for discovery. */
    boolean isGiven() {
        return ways() > 0;
    }

    /** How many kinds of discovery the flags ask for; only one is allowed. */
    int ways() {
        return (url.get().isEmpty() ? 0 : 1) + (endpoints.get().isEmpty() ? 0 : 1);
    }

    /** The new cluster's token, which distinguishes it from others with the same URLs. */
    String clusterToken() {
        return url.get().isEmpty() ? token.get() : url.get();
    }

    /**
     * @param existing whether the member joins a running cluster
     * @throws BootException if the flags contradict each other
     */
    void check(boolean existing) {
        boolean v3 =
                !(endpoints.get()
                                + token.get()
                                + cert.get()
                                + key.get()
                                + authorities.get()
                                + user.get()
                                + password.get())
                        .isEmpty();
        if (!proxy.get().isEmpty() && v3) {
            throw new BootException(
                    "both v2 discovery settings (discovery, discovery-proxy) and v3 discovery"
                            + " settings (discovery-token, discovery-endpoints, discovery-cert,"
                            + " discovery-key, discovery-cacert, discovery-user,"
                            + " discovery-password) are set");
        }
        if (token.get().isEmpty() != endpoints.get().isEmpty()) {
            throw new BootException("both --discovery-token and --discovery-endpoints must be set");
        }
        if (endpoints().stream().anyMatch(String::isBlank)) {
            throw new BootException("--discovery-endpoints must not contain empty endpoints");
        }
        if (!url.get().isEmpty() && existing) {
            throw new BootException(
                    "discovery URL should not be set when joining existing initial cluster");
        }
    }

    private List<String> endpoints() {
        return endpoints.get().isEmpty() ? List.of() : List.of(endpoints.get().split(",", -1));
    }

    /** The service that these flags name; null if they name none. */
    @Nullable DiscoveryService service() {
        if (!url.get().isEmpty()) {
            return new DiscoveryService.V2(url.get(), proxy.get());
        }
        if (endpoints.get().isEmpty()) {
            return null;
        }
        return new DiscoveryService.V3(
                endpoints(),
                token.get(),
                requestTimeout.get(),
                ping.get(),
                pingTimeout.get(),
                plain.get(),
                new DialledTls(cert.get(), key.get(), authorities.get(), skipVerify.get()),
                user.get(),
                password.get());
    }
}
