package io.jarnetes.base.tls;

import io.jarnetes.base.tls.p256.P256Provider;
import io.jarnetes.text.pem.Certificates;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS over blocking sockets, for command lines. It uses the JDK's engine, which starts faster than
 * BoringSSL loads, with the rules of {@link Tls}.
 */
public final class SocketTls {
    static {
        Certificates.useInHandshakes();
    }

    private final SSLContext context;
    private final boolean verified;
    private final String name;

    /** Verifies that the certificates of servers name the host that is dialled. */
    public SocketTls(Tls.@Nullable Identity identity, @Nullable List<X509Certificate> authorities) {
        this(identity, authorities, "");
    }

    /**
     * @param identity the client certificate, or null for none
     * @param authorities what the server is verified against; null takes any server
     * @param name what the server's certificate must name; empty for the host that is dialled
     */
    public SocketTls(
            Tls.@Nullable Identity identity,
            @Nullable List<X509Certificate> authorities,
            String name) {
        P256Provider.installIfAsked();
        this.name = name;
        try {
            context = SSLContext.getInstance("TLS");
            context.init(
                    identity == null ? null : new KeyManager[] {new OneKey(identity)},
                    new TrustManager[] {
                        authorities == null ? new AnyCertificate() : Tls.trust(authorities, false)
                    },
                    new SecureRandom());
            verified = authorities != null;
        } catch (GeneralSecurityException e) {
            throw new TlsException("TLS can't be set up: " + e.getMessage(), e);
        }
    }

    /**
     * Speaks TLS with the server that {@code plain} is connected to.
     *
     * @param dialled the server's host
     * @param protocols for ALPN, best first
     */
    public SSLSocket connect(Socket plain, String dialled, int port, String... protocols)
            throws IOException {
        String host = name.isEmpty() ? dialled : name;
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        if (host.matches(".*[A-Za-z]") && !host.contains(":")) {
            try {
                parameters.setServerNames(List.of(new SNIHostName(host)));
            } catch (IllegalArgumentException e) {
                // The JDK can't send a name such as my_etcd. The certificate must still have it.
            }
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        if (verified) {
            try {
                Hosts.verify((X509Certificate) socket.getSession().getPeerCertificates()[0], host);
            } catch (CertificateException e) {
                socket.close();
                throw new IOException(e.getMessage(), e);
            }
        }
        return socket;
    }
}
