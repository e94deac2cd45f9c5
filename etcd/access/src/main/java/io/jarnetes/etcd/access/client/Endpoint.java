package io.jarnetes.etcd.access.client;

import io.jarnetes.etcd.rpc.wire.Target;
import org.jspecify.annotations.Nullable;

/**
 * An address at which a member listens.
 *
 * @param text the endpoint as it was given
 * @param address host and port, or the path of a Unix socket
 * @param unix whether {@code address} is a path
 * @param security whether TLS is used
 */
record Endpoint(String text, String address, boolean unix, Target.Security security) {
    private static final String DIALING = "transport: Error while dialing: dial tcp: ";

    static Endpoint parse(String text) {
        Target target = Target.parse(text);
        return new Endpoint(text, target.address(), target.unix(), target.security());
    }

    /** The server's name in requests. */
    String authority() {
        int slashes = text.indexOf("://");
        return slashes < 0 ? address : text.substring(slashes + 3);
    }

    /**
     * The position of the colon before the port; fails with Go's error if there is none.
     *
     * @throws DialException if the address has no port, or more than one
     */
    private int colon() {
        int last = address.lastIndexOf(':');
        @Nullable String wrong = null;
        if (last < 0 || address.endsWith("]")) {
            wrong = "missing port in address";
        } else if (address.indexOf(':') != last && !address.startsWith("[")) {
            wrong = "too many colons in address";
        }
        if (wrong != null) {
            throw new DialException(DIALING + "address " + address + ": " + wrong);
        }
        return last;
    }

    String host() {
        String host = address.substring(0, colon());
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    int port() {
        String port = address.substring(colon() + 1);
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new DialException(
                    DIALING
                            + (port.matches("\\d+")
                                    ? "address " + port + ": invalid port"
                                    : "lookup tcp/" + port + ": unknown port"));
        }
        return Integer.parseInt(port);
    }
}
