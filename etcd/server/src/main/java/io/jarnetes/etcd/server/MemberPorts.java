package io.jarnetes.etcd.server;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.grpc.PortTls;
import io.jarnetes.etcd.server.http.HttpApi;
import io.jarnetes.etcd.server.http.HttpListener;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.net.Sockets;
import io.jarnetes.etcd.server.peer.PeerServer;
import io.jarnetes.etcd.server.tls.ClientHosts;
import io.jarnetes.etcd.server.tls.ServedTls;
import io.jarnetes.etcd.server.tls.SystemResolver;
import io.jarnetes.etcd.server.v3rpc.ClientPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The addresses that a member listens on, for other members, for clients and for metrics. */
final class MemberPorts implements AutoCloseable {
    private final EtcdConfig config;
    private final EtcdRuntime runtime;
    private final ServedTls tls;
    private final Log log;
    private final List<AutoCloseable> open = new ArrayList<>();
    private boolean closed;

    MemberPorts(EtcdConfig config, EtcdRuntime runtime, ServedTls tls, Log log) {
        this.config = config;
        this.runtime = runtime;
        this.tls = tls;
        this.log = log;
    }

    /** Fails if a port is already in use. Called before anything is written to disk. */
    static void requireFree(EtcdConfig config) throws IOException {
        if (config.options().reusePort()) {
            try (ServerSocket probe = new ServerSocket()) {
                if (!probe.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
                    throw new IOException("--socket-reuse-port is not supported on this system");
                }
            }
            return;
        }
        List<URI> all = new ArrayList<>(config.urls().listenPeer());
        all.addAll(config.urls().listenClient());
        all.addAll(config.urls().listenClientHttp());
        all.removeIf(Sockets::isUnix);
        for (URI url : all) {
            InetSocketAddress address = Sockets.address(url);
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(address);
            } catch (IOException e) {
                throw new IOException(
                        "listen tcp "
                                + address.getHostString()
                                + ":"
                                + address.getPort()
                                + ": bind: "
                                + String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT),
                        e);
            }
        }
    }

    void peers(PeerServer server) throws IOException {
        closeLater(server);
        ClientHosts hosts =
                config.peerTls().admission().fromAnyHost()
                        ? null
                        : new ClientHosts(new SystemResolver(), Thread.ofVirtual()::start);
        for (URI url : config.urls().listenPeer()) {
            server.listen(
                    Sockets.listenAddress(runtime.peerLoops().group(), url),
                    Sockets.isSecure(url) ? tls.peers() : null,
                    hosts);
            log.info("serving peer traffic", "address", Sockets.text(url));
        }
    }

    void metrics(HttpApi http) throws IOException {
        for (URI url : config.urls().listenMetrics()) {
            listen(List.of(url), http.metricsOnly());
            log.info("serving metrics", "address", url.toString());
        }
    }

    void clients(ClientPort port, HttpApi http) throws IOException {
        for (List<URI> same : byAddress(config.urls().listenClientHttp())) {
            listen(same, http);
        }
        for (List<URI> same : byAddress(config.urls().listenClient())) {
            port.listen(Sockets.listenAddress(runtime.loops(), same.getFirst()), tls(same));
        }
        for (URI url : config.urls().listenClient()) {
            boolean secure = Sockets.isSecure(url);

            log.info(
                    secure
                            ? "serving client traffic securely"
                            : "serving client traffic insecurely; this is strongly discouraged!",
                    "address",
                    Sockets.text(url));
        }
    }

    /** URLs that differ only in their scheme share a socket. */
    private static Collection<List<URI>> byAddress(List<URI> urls) {
        return urls.stream()
                .collect(
                        Collectors.groupingBy(
                                url -> List.of(Sockets.isUnix(url), url.getSchemeSpecificPart())))
                .values();
    }

    private @Nullable PortTls tls(List<URI> sameAddress) {
        long secure = sameAddress.stream().filter(Sockets::isSecure).count();
        return secure == 0
                ? null
                : new PortTls(Objects.requireNonNull(tls.clients()), secure < sameAddress.size());
    }

    private void listen(List<URI> sameAddress, HttpApi http) throws IOException {
        closeLater(
                new HttpListener(
                        runtime,
                        Sockets.listenAddress(runtime.loops(), sameAddress.getFirst()),
                        tls(sameAddress),
                        http,
                        config.options().reusePort(),
                        log));
    }

    /** Closes {@code one} together with the ports, or at once if they are already closed. */
    void closeLater(AutoCloseable one) {
        synchronized (open) {
            if (!closed) {
                open.add(one);
                return;
            }
        }
        closeQuietly(one);
    }

    /** In reverse order: clients first, then other members. */
    @Override
    public void close() {
        List<AutoCloseable> all;
        synchronized (open) {
            closed = true;
            all = List.copyOf(open);
            open.clear();
        }
        all.reversed().forEach(this::closeQuietly);
    }

    private void closeQuietly(AutoCloseable one) {
        try {
            one.close();
        } catch (Exception e) {
            log.warn("failed to close a listener", "error", e);
        }
    }
}
