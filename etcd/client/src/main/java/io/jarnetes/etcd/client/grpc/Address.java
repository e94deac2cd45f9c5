package io.jarnetes.etcd.client.grpc;

import io.grpc.Status;
import io.netty.handler.codec.DecoderException;
import java.net.URI;
import java.util.Objects;

/**
 * Where a member serves.
 *
 * @param host a name or an IP address, without brackets
 * @param authority the host and the port, as in a URL
 */
public record Address(boolean secure, String host, int port, String authority) {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    static Address of(URI url) {
        boolean secure = "https".equals(url.getScheme());
        int port = url.getPort() >= 0 ? url.getPort() : secure ? HTTPS_PORT : HTTP_PORT;
        String host = url.getHost();
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        return new Address(secure, bare, port, host + ":" + port);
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
                Objects.requireNonNullElse(inner.getMessage(), inner.getClass().getSimpleName());
        return Status.UNAVAILABLE
                .withDescription(what + " etcd at " + authority + ": " + why)
                .withCause(inner);
    }
}
