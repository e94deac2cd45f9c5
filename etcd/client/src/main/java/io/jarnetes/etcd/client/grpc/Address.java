package io.jarnetes.etcd.client.grpc;

import io.grpc.Status;
import io.jarnetes.base.tls.TlsFailures;
import io.jarnetes.net.Urls;
import io.netty.handler.codec.DecoderException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Where a member serves.
 *
 * @param host a name or an IP address, without brackets
 * @param authority the host and the port, as in a URL
 * @param socket the file of a Unix domain socket; null for TCP
 */
public record Address(
        boolean secure, String host, int port, String authority, @Nullable Path socket) {
    public Address(boolean secure, String host, int port, String authority) {
        this(secure, host, port, authority, null);
    }

    static Address of(URI url) {
        if (url.getScheme().startsWith("unix")) {
            // Like Go's client, expect the file's name in the member's certificate.
            Path socket = Urls.socketFile(url.getPath());
            String name = String.valueOf(socket.getFileName());
            return new Address(
                    url.getScheme().equals("unixs"),
                    name.replaceFirst(":\\d+$", ""),
                    0,
                    name,
                    socket);
        }
        String host = Urls.host(url);
        int port = Urls.portOrDefault(url);
        return new Address(Urls.isHttps(url), host, port, Urls.hostPort(host, port));
    }

    /**
     * The status for calls whose connection has failed.
     *
     * @param what the beginning of the message, such as "can't connect to"
     */
    Status unavailable(String what, Throwable cause) {
        // Netty wraps what TLS throws.
        Throwable inner =
                cause instanceof DecoderException && cause.getCause() != null
                        ? cause.getCause()
                        : cause;
        String why =
                inner instanceof SSLException tls
                        ? TlsFailures.text(tls)
                        : Objects.requireNonNullElse(
                                inner.getMessage(), inner.getClass().getSimpleName());
        return Status.UNAVAILABLE
                .withDescription(what + " etcd at " + authority + ": " + why)
                .withCause(inner);
    }
}
