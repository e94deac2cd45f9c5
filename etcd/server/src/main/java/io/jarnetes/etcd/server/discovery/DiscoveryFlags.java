package io.jarnetes.etcd.server.discovery;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.InitialClusterFlag;
import io.jarnetes.etcd.server.discovery.Registry.Registered;
import io.jarnetes.etcd.server.discovery.TokenDiscovery.Login;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.proxy.Backend;
import io.jarnetes.etcd.server.proxy.Members;
import io.jarnetes.etcd.server.tls.DialledTls;
import io.jarnetes.etcd.storage.membership.Member;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** {@code --discovery} and {@code --discovery-endpoints}, and the flags that belong to them. */
public final class DiscoveryFlags {
    /** The keys of {@code discovery-config} in a configuration file, each with its flag. */
    public static final Map<String, Map<String, String>> FILE_KEYS =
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

    public DiscoveryFlags(Flags flags) {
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
    public boolean isGiven() {
        return ways() > 0;
    }

    /** How many kinds of discovery the flags ask for; only one is allowed. */
    public int ways() {
        return (url.get().isEmpty() ? 0 : 1) + (endpoints.get().isEmpty() ? 0 : 1);
    }

    /** The new cluster's token, which distinguishes it from others with the same URLs. */
    public String clusterToken() {
        return url.get().isEmpty() ? token.get() : url.get();
    }

    /**
     * @param existing whether the member joins a running cluster
     * @throws BootException if the flags contradict each other
     */
    public void check(boolean existing) {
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

    /**
     * Registers a new member and waits for the others.
     *
     * @param stop completes when the program has to end
     * @return the configuration with all members; unchanged for a member that isn't new
     * @throws BootException if there is no room for the member, or no such token
     */
    public EtcdConfig joined(
            EtcdConfig config, EtcdRuntime runtime, CompletableFuture<Void> stop, Log log) {
        if (!isGiven() || config.cluster().existing()) {
            return config;
        }
        if (Files.exists(config.walPath())) {
            log.warn(
                    "discovery token is ignored since cluster already initialized; valid logs are"
                            + " found",
                    "wal-dir",
                    config.walPath());
            return config;
        }
        Registered self = self(config);
        Patience patience = new Patience(stop, log);
        String all;
        if (!url.get().isEmpty()) {
            try (UrlDiscovery discovery = new UrlDiscovery(url.get(), proxy.get(), patience, log)) {
                all = discovery.join(self);
            }
        } else {
            try (Members service = connect(runtime)) {
                all =
                        new TokenDiscovery(
                                        service,
                                        login(),
                                        token.get(),
                                        requestTimeout.get(),
                                        patience,
                                        log)
                                .join(self);
            }
        }
        log.info("discovery joined cluster successfully", "cluster", all);
        return config.withInitialCluster(InitialClusterFlag.parse(all), clusterToken());
    }

    private static Registered self(EtcdConfig config) {
        String name = config.name();
        List<String> urls =
                config.cluster().initial().getOrDefault(name, List.of()).stream().sorted().toList();
        Member member =
                Member.create(name, urls, config.cluster().token(), OptionalLong.empty(), false);
        return new Registered(
                Long.toHexString(member.id()),
                urls.stream().map(u -> name + "=" + u).collect(Collectors.joining(",")));
    }

    private Members connect(EtcdRuntime runtime) {
        List<Backend> backends = endpoints().stream().map(e -> Backend.of(e.strip())).toList();
        DialledTls tls = new DialledTls(cert.get(), key.get(), authorities.get(), skipVerify.get());
        boolean secure =
                tls.isGiven() || !plain.get() || backends.stream().anyMatch(Backend::secure);
        return new Members(
                backends,
                new Members.Options(
                        secure ? tls.context("--discovery-cacert", "h2") : null,
                        Integer.MAX_VALUE,
                        ping.get(),
                        pingTimeout.get(),
                        false),
                runtime.loops());
    }

    private Login login() {
        String[] words = user.get().split(":", 2);
        return password.get().isEmpty() && words.length > 1
                ? new Login(words[0], words[1])
                : new Login(user.get(), password.get());
    }
}
