package io.jarnetes.etcd.access.client;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.TlsFailures;
import io.jarnetes.etcd.access.rpc.BlockingConnection;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.Wire;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.DialRules;
import io.jarnetes.net.dial.Proxies;
import io.jarnetes.net.dial.ProxyVariables;
import io.jarnetes.net.dial.SocketDialer;
import io.jarnetes.net.dial.TimedSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Connects to members.
 *
 * @param tls null if TLS isn't used
 * @param quiet after how much silence to ping a member
 * @param patience how long to wait for the ping's answer
 */
record Dialer(@Nullable SocketTls tls, Duration quiet, Duration patience) {
    /** The longest time for making a connection. */
    static final Duration LONGEST = Duration.ofSeconds(20);

    /**
     * @throws DialException if the member can't be reached by then
     */
    BlockingConnection dial(Endpoint endpoint, Deadline deadline) {
        Wire wire;
        try {
            wire = wire(endpoint, deadline, "h2");
        } catch (IOException e) {
            throw new DialException("transport: " + e.getMessage(), e);
        }
        try {
            return new BlockingConnection(wire, quiet, patience, deadline.atMost(LONGEST));
        } catch (IOException e) {
            throw new DialException("error reading server preface: " + TlsFailures.text(e), e);
        }
    }

    /**
     * Connects without sending any request.
     *
     * @param protocol the protocol to negotiate with TLS
     */
    Wire wire(Endpoint endpoint, Deadline deadline, String protocol) throws IOException {
        return endpoint.unix() ? unix(endpoint) : tcp(endpoint, deadline, protocol);
    }

    private Wire tcp(Endpoint endpoint, Deadline deadline, String protocol) throws IOException {
        String host = endpoint.host();
        int port = endpoint.port();
        TimedSocket socket;
        try {
            // Go's gRPC takes HTTPS_PROXY even without TLS.
            boolean https = tls != null || protocol.equals("h2");
            URI proxy = ProxyVariables.ofThisProcess().proxy(https, host, port);
            socket =
                    proxy == null
                            ? SocketDialer.timed(host, port, deadline.atMost(LONGEST))
                            : through(proxy, endpoint, deadline);
        } catch (IOException e) {
            throw dialing(e);
        }
        if (tls != null) {
            socket.readBeforeFailing();
        }
        Wire wire =
                tls == null
                        ? wire(socket, endpoint, "insecure")
                        : wire(secured(socket, host, port, protocol), endpoint, "tls");
        socket.established();
        return wire;
    }

    private static TimedSocket through(URI proxy, Endpoint endpoint, Deadline deadline)
            throws IOException {
        try {
            int port = Proxies.lookUp(proxy).getFirst().getPort();
            TimedSocket socket =
                    SocketDialer.timed(Urls.host(proxy), port, deadline.atMost(LONGEST));
            try {
                Proxies.pass(socket, proxy, endpoint.host(), endpoint.port());
                return socket;
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        } catch (IOException e) {
            throw Proxies.failure(e);
        }
    }

    private static Wire wire(Socket socket, Endpoint endpoint, String security) throws IOException {
        return new Wire(
                socket.getInputStream(),
                socket.getOutputStream(),
                socket,
                socket instanceof SSLSocket,
                endpoint.authority(),
                "Peer{Addr: '%s', LocalAddr: '%s', AuthInfo: '%s'}"
                        .formatted(
                                DialRules.text((InetSocketAddress) socket.getRemoteSocketAddress()),
                                DialRules.text((InetSocketAddress) socket.getLocalSocketAddress()),
                                security));
    }

    private SSLSocket secured(Socket socket, String host, int port, String protocol)
            throws IOException {
        try {
            return Objects.requireNonNull(tls).connect(socket, host, port, protocol);
        } catch (IOException e) {
            socket.close();
            throw new IOException("authentication handshake failed: " + TlsFailures.text(e), e);
        }
    }

    private static Wire unix(Endpoint endpoint) throws IOException {
        SocketChannel channel;
        try {
            channel = SocketDialer.unix(endpoint.address());
        } catch (IOException e) {
            throw dialing(e);
        }
        return new Wire(
                Channels.newInputStream(channel),
                Channels.newOutputStream(channel),
                channel,
                false,
                "localhost",
                "Peer{Addr: '" + endpoint.address() + "', LocalAddr: '@', AuthInfo: 'insecure'}");
    }

    private static IOException dialing(IOException cause) {
        return new IOException("Error while dialing: " + cause.getMessage(), cause);
    }
}
