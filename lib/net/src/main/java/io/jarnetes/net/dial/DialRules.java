package io.jarnetes.net.dial;

import io.jarnetes.net.Urls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What both dialers have in common with Go's net.Dialer. */
public final class DialRules {
    /** With less time than this, even an address that works might fail. */
    private static final long LEAST_SHARE_MILLIS = 2_000;

    private static final int IPV6_GROUPS = 8;

    private DialRules() {}

    /**
     * All addresses of a host; blocks while the system looks them up.
     *
     * @param host a name or an address; empty for this machine
     */
    public static List<InetSocketAddress> lookUp(String host, int port) throws IOException {
        List<InetSocketAddress> addresses = new ArrayList<>();
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                addresses.add(new InetSocketAddress(address, port));
            }
        } catch (UnknownHostException e) {
            throw new IOException("dial tcp: lookup " + host + ": no such host", e);
        } catch (IllegalArgumentException e) {
            throw new IOException("dial tcp: address " + port + ": invalid port", e);
        }
        return addresses;
    }

    /** The time for the next address, so that a silent one leaves some for the others. */
    static int shareMillis(long leftNanos, int addressesLeft) {
        long left = Math.ceilDiv(leftNanos, 1_000_000);
        long share = Math.max(left / addressesLeft, Math.min(left, LEAST_SHARE_MILLIS));
        return Math.clamp(share, 1, Integer.MAX_VALUE);
    }

    /** A failure to connect, in Go's words. */
    static ConnectException failure(SocketAddress address, Throwable cause) {
        String where =
                address instanceof InetSocketAddress tcp ? "tcp " + text(tcp) : "unix " + address;
        ConnectException failure = new ConnectException("dial " + where + ": " + reason(cause));
        failure.initCause(cause);
        return failure;
    }

    private static String reason(Throwable cause) {
        String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        return switch (cause) {
            case SocketTimeoutException _ -> "i/o timeout";
            case IOException _ when message.contains("network is unreachable") ->
                    "connect: network is unreachable";
            case NoRouteToHostException _ -> "connect: no route to host";
            case ConnectException _ when message.contains("timed out") ->
                    "connect: connection timed out";
            case ConnectException _ -> "connect: connection refused";
            default -> "connect: " + message;
        };
    }

    /** An address as Go prints it: in IPv6, the longest run of zeros is left out (RFC 5952). */
    public static String text(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        for (int run = IPV6_GROUPS; run > 1 && host.contains(":") && !host.contains("::"); run--) {
            host = host.replaceFirst("(^|:)(0(:|$)){" + run + "}", "::");
        }
        return Urls.hostPort(host, address.getPort());
    }
}
