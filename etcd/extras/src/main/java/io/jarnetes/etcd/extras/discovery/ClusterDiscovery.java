package io.jarnetes.etcd.extras.discovery;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.grpc.DialOptions;
import io.jarnetes.etcd.extras.discovery.Registry.Registered;
import io.jarnetes.etcd.extras.discovery.TokenDiscovery.Login;
import io.jarnetes.etcd.extras.proxy.Backend;
import io.jarnetes.etcd.extras.proxy.Members;
import io.jarnetes.etcd.server.boot.DataDirectory;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.InitialClusterFlag;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.DiscoveryService;
import io.jarnetes.etcd.server.tls.DialledTls;
import io.jarnetes.etcd.storage.membership.Member;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Joins a new member to its cluster through a discovery service. */
public final class ClusterDiscovery {
    private ClusterDiscovery() {}

    /**
     * Registers a new member and waits for the others.
     *
     * @param stop completes when the program has to end
     * @return the configuration with all members; unchanged for a member that isn't new
     * @throws BootException if there is no room for the member, or no such token
     */
    public static EtcdConfig joined(
            DiscoveryService service,
            EtcdConfig config,
            EtcdRuntime runtime,
            CompletableFuture<Void> stop,
            Log log) {
        if (config.cluster().existing()) {
            return config;
        }
        if (DataDirectory.isInitialized(config)) {
            log.warn(
                    "discovery token is ignored since cluster already initialized; valid logs are"
                            + " found",
                    "wal-dir",
                    config.walPath());
            return config;
        }
        Registered self = self(config);
        Waiter waiter = new Waiter(stop, log);
        String all =
                switch (service) {
                    case DiscoveryService.V2 v2 -> {
                        try (UrlDiscovery discovery =
                                new UrlDiscovery(v2.url(), v2.proxy(), waiter, log)) {
                            yield discovery.join(self);
                        }
                    }
                    case DiscoveryService.V3 v3 -> {
                        try (Members members = connect(v3, runtime)) {
                            yield new TokenDiscovery(
                                            members,
                                            login(v3),
                                            v3.token(),
                                            v3.requestTimeout(),
                                            waiter,
                                            log)
                                    .join(self);
                        }
                    }
                };
        log.info("discovery joined cluster successfully", "cluster", all);
        return config.withInitialCluster(InitialClusterFlag.parse(all), config.cluster().token());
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

    private static Members connect(DiscoveryService.V3 service, EtcdRuntime runtime) {
        List<Backend> backends =
                service.endpoints().stream().map(e -> Backend.of(e.strip())).toList();
        DialledTls tls = service.tls();
        boolean secure =
                tls.isGiven() || !service.plain() || backends.stream().anyMatch(Backend::secure);
        return new Members(
                backends,
                new DialOptions(
                        secure ? tls.context("--discovery-cacert", "h2") : null,
                        Integer.MAX_VALUE,
                        Members.ping(service.ping()),
                        service.pingTimeout(),
                        false),
                runtime.loops());
    }

    private static Login login(DiscoveryService.V3 service) {
        String[] words = service.user().split(":", 2);
        return service.password().isEmpty() && words.length > 1
                ? new Login(words[0], words[1])
                : new Login(service.user(), service.password());
    }
}
