package io.jarnetes.net.dial;

import com.google.common.net.HostAndPort;
import io.jarnetes.net.Urls;
import io.jarnetes.text.GoIp;
import io.jarnetes.text.GoUrl;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the proxy for a server by {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY},
 * as golang.org/x/net/http/httpproxy does. Like Go, it ignores the values that it can't read.
 *
 * <p>Go calls only loopback directly. We do so with all addresses of this machine, because the
 * components of {@code up} call each other at its {@code --bind-address}.
 */
public record ProxyVariables(Map<String, String> environment) {

    public static ProxyVariables ofThisProcess() {
        return new ProxyVariables(System.getenv());
    }

    /** The proxy for an http or https URL; null for none. */
    public @Nullable URI proxy(URI url) {
        return proxy(Urls.isHttps(url), Urls.host(url), Urls.portOrDefault(url));
    }

    /** The proxy for a server; null for none. */
    public @Nullable URI proxy(boolean https, String host, int port) {
        String proxy = variable(https ? "HTTPS_PROXY" : "HTTP_PROXY");
        return proxy.isEmpty() || isDirect(host.toLowerCase(Locale.ROOT), port) ? null : url(proxy);
    }

    private String variable(String name) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "")
                : value;
    }

    private static @Nullable URI url(String text) {
        try {
            URI url = GoUrl.uri(text.contains("://") ? text : "http://" + text);
            return Urls.host(url).isEmpty() ? null : url;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private boolean isDirect(String host, int port) {
        InetAddress address = literal(host.replaceFirst("%.*", ""));
        if (host.isEmpty() || host.equals("localhost") || (address != null && isOwn(address))) {
            return true;
        }
        for (String entry : variable("NO_PROXY").toLowerCase(Locale.ROOT).split(",", -1)) {
            if (matches(entry.strip(), host, address, port)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Names aren't looked up: a range matches only addresses, and a domain only names. */
    private static boolean matches(
            String entry, String host, @Nullable InetAddress address, int port) {
        if (entry.equals("*")) {
            return true;
        }
        try {
            if (entry.contains("/")) {
                return address != null && inRange(entry, address);
            }
            HostAndPort named = HostAndPort.fromString(entry);
            return named.getPortOrDefault(port) == port
                    && (address == null
                            ? inDomain(named.getHost(), host)
                            : address.equals(literal(named.getHost())));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean inRange(String cidr, InetAddress address) {
        String[] parts = cidr.split("/", 2);
        InetAddress first = literal(parts[0]);
        return first != null
                && new IpSubnetFilterRule(
                                first, Integer.parseInt(parts[1]), IpFilterRuleType.ACCEPT)
                        .matches(new InetSocketAddress(address, 0));
    }

    /** With a leading {@code .} or {@code *.}, only the subdomains match. */
    private static boolean inDomain(String domain, String host) {
        String suffix = domain.startsWith("*.") ? domain.substring(1) : domain;
        return suffix.startsWith(".")
                ? host.endsWith(suffix)
                : !suffix.isEmpty() && ("." + host).endsWith("." + suffix);
    }

    private static @Nullable InetAddress literal(String text) {
        byte[] bytes = GoIp.orNull(text);
        try {
            return bytes == null ? null : InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }
}
