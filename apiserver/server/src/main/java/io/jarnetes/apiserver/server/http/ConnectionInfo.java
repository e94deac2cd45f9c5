package io.jarnetes.apiserver.server.http;

import io.jarnetes.net.server.ClientConnection;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * What all requests of one connection share.
 *
 * @param clientCertificates as the client sent them, leaf first. Nobody has verified them yet; the
 *     handshake only proved that the client has the key
 */
record ConnectionInfo(
        InetSocketAddress remote,
        List<X509Certificate> clientCertificates,
        ClientConnection client) {

    static ConnectionInfo of(Channel channel, ClientConnection client) {
        SslHandler ssl = channel.pipeline().get(SslHandler.class);
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        if (ssl == null) {
            return new ConnectionInfo(remote, List.of(), client);
        }
        List<X509Certificate> chain = new ArrayList<>();
        try {
            for (Certificate certificate : ssl.engine().getSession().getPeerCertificates()) {
                if (certificate instanceof X509Certificate x509) {
                    chain.add(x509);
                }
            }
        } catch (SSLPeerUnverifiedException e) {
            // The client sent no certificate.
        }
        return new ConnectionInfo(remote, List.copyOf(chain), client);
    }
}
