package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.tls.AnyCertificate;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.base.tls.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

/** A TLS server on loopback whose calls the test answers itself, byte by byte. */
public final class FakeKubelet implements AutoCloseable {

    private static final int PATIENCE_MILLIS = 60_000;

    private final ServerSocket listener =
            new ServerSocket(0, 128, InetAddress.ofLiteral("127.0.0.1"));
    private final SSLContext tls;

    /** A request whose head has been read. In all texts, {@code ~} ends a line. */
    public record Call(Socket plain, SSLSocket socket, String head) implements AutoCloseable {

        public void send(String text) throws IOException {
            socket.getOutputStream().write(RawClients.bytes(text));
        }

        public String read(int length) throws IOException {
            return new String(socket.getInputStream().readNBytes(length), UTF_8);
        }

        /** The common name of the client's certificate; empty for none. */
        public String user() {
            try {
                return Subjects.commonName(
                        (X509Certificate) socket.getSession().getPeerCertificates()[0]);
            } catch (SSLPeerUnverifiedException _) {
                return "";
            }
        }

        /** Without TLS's goodbye, as when a process is killed. */
        @Override
        public void close() throws IOException {
            plain.close();
        }
    }

    public FakeKubelet(Tls.Identity identity) throws IOException {
        tls = TestIdentity.context(identity, new AnyCertificate());
        listener.setSoTimeout(PATIENCE_MILLIS);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** The next connection, before its handshake. */
    public Socket connection() throws IOException {
        Socket plain = listener.accept();
        plain.setSoTimeout(PATIENCE_MILLIS);
        plain.setTcpNoDelay(true);
        return plain;
    }

    public Call next() throws IOException {
        return over(connection());
    }

    public Call over(Socket plain) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, null, true);
        socket.setWantClientAuth(true);
        return new Call(plain, socket, RawClients.head(socket));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
