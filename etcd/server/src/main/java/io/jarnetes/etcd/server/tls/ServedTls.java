package io.jarnetes.etcd.server.tls;

import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.net.Sockets;
import io.jarnetes.net.Urls;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The TLS contexts of a member. Each connection requests its context again, so that changed files
 * take effect.
 *
 * @param peers for connections from peers; null without a certificate
 * @param dialling for connections to peers
 * @param clients for connections from clients; null without a certificate
 */
public record ServedTls(
        @Nullable Supplier<SslContext> peers,
        Supplier<@Nullable SslContext> dialling,
        @Nullable Supplier<SslContext> clients) {

    /**
     * Reads all certificates, keys and authorities that the configuration names.
     *
     * @throws io.jarnetes.text.pem.TlsException if one can't be used
     * @throws BootException if an {@code https} URL has none
     */
    public static ServedTls of(EtcdConfig config) {
        EtcdConfig.Urls urls = config.urls();
        requireRevocations(config.peerTls().admission().revoked());
        requireRevocations(config.clientTls().admission().revoked());
        TlsContexts peers = contexts(config, config.peerTls(), "peer", urls.listenPeer());
        Supplier<SslContext> forPeers = peers.server();
        for (URI url : urls.listenPeer()) {
            require(
                    url,
                    forPeers,
                    "cannot listen on TLS for "
                            + Sockets.text(url)
                            + ": KeyFile and CertFile are not presented (--peer-cert-file,"
                            + " --peer-key-file)");
        }
        TlsContexts clients = contexts(config, config.clientTls(), "client", urls.listenClient());
        // Proxies offer both protocols for gRPC too, so h2 must win.
        Supplier<SslContext> forClients = clients.server("h2", "http/1.1");
        String missing = "TLS key/cert (--cert-file, --key-file) must be provided for ";
        for (URI url : urls.listenClient()) {
            require(url, forClients, missing + "client url " + url + " with HTTPS scheme");
        }
        for (URI url : urls.listenClientHttp()) {
            require(url, forClients, missing + "client http url " + url + " with HTTPS scheme");
        }
        for (URI url : urls.listenMetrics()) {
            require(url, forClients, "client " + missing + "metrics secure url " + url);
        }
        return new ServedTls(forPeers, peers.client(), forClients);
    }

    /**
     * Checks that the revocation list can be read. Each connection reads it again, and without it
     * nobody could connect.
     */
    private static void requireRevocations(@Nullable Path list) {
        if (list == null) {
            return;
        }
        try {
            CertificatePolicy.revoked(list);
        } catch (NoSuchFileException e) {
            throw new BootException("open " + list + ": no such file or directory", e);
        } catch (IOException | CRLException | CertificateException e) {
            throw new BootException(
                    "the revocation list " + list + " can't be read: " + e.getMessage(), e);
        }
    }

    private static TlsContexts contexts(
            EtcdConfig config, EtcdConfig.Tls tls, String folder, List<URI> urls) {
        return new TlsContexts(
                tls,
                config.dataDir().resolve("fixtures").resolve(folder),
                urls.stream().map(Urls::host).distinct().toList(),
                config.options().selfSigned());
    }

    private static void require(URI url, @Nullable Supplier<SslContext> tls, String otherwise) {
        if (tls == null && Sockets.isSecure(url)) {
            throw new BootException(otherwise);
        }
    }
}
