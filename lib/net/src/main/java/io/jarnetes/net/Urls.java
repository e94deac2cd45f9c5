package io.jarnetes.net;

import io.jarnetes.text.GoUrl;
import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads host and port of a URL like Go. {@link URI} doesn't accept hosts with an underscore, which
 * names of containers may have, or an empty host, which means this machine.
 */
public final class Urls {
    private static final int NO_PORT = -1;
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int LAST_PORT = 65_535;

    /**
     * The characters that Go allows in a host. A port has only digits, and may be empty after the
     * colon.
     */
    private static final Pattern HOST_PORT =
            Pattern.compile(
                    "(\\[[0-9A-Za-z:.%_~-]*]|[\\w.~!$&'()*+,;=<>\"%\\u0080-\\uffff-]*)(:(\\d*))?");

    private static final Pattern URL = Pattern.compile("([A-Za-z]+)://([^/?#]*)([^?#]*)(.*)");

    private Urls() {}

    /** The host, without the brackets of an IPv6 address; localhost if it is empty. */
    public static String host(URI url) {
        Matcher parts = HOST_PORT.matcher(authority(url));
        if (!parts.matches()) {
            throw new IllegalArgumentException("a URL without a host: " + url);
        }
        String host = parts.group(1);
        if (host.isEmpty()) {
            return "localhost";
        }
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** The port; -1 if none is given. */
    public static int port(URI url) {
        Matcher parts = HOST_PORT.matcher(authority(url));
        boolean given = parts.matches() && parts.group(3) != null && !parts.group(3).isEmpty();
        return given ? Integer.parseInt(parts.group(3)) : NO_PORT;
    }

    /** The port, or the usual one of the scheme. */
    public static int portOrDefault(URI url) {
        int port = port(url);
        return port != NO_PORT ? port : isHttps(url) ? HTTPS_PORT : HTTP_PORT;
    }

    /** Whether both lead to one address, even if only one of them names the usual port. */
    public static boolean sameHostAndPort(URI one, URI other) {
        return host(one).equalsIgnoreCase(host(other))
                && portOrDefault(one) == portOrDefault(other);
    }

    /** Whether the text is a number from 0 to 65535. */
    public static boolean isPort(String text) {
        return text.matches("[0-9]{1,9}") && Integer.parseInt(text) <= LAST_PORT;
    }

    public static boolean isHttps(URI url) {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    /**
     * The file that the path of a {@code unix:} URL names. Unlike {@link Path#of}, {@link File}
     * drops the slash before a Windows drive, as in {@code unix:///C:/etcd.sock}.
     */
    public static Path socketFile(String path) {
        return new File(path).toPath();
    }

    /** Path and query for the request line. */
    public static String target(URI url) {
        String path =
                url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        return url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
    }

    /** Host and port with a colon between them, and with brackets around an IPv6 address. */
    public static String hostPort(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Host and port, without user and password. */
    public static String authority(URI url) {
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        return authority.substring(authority.lastIndexOf('@') + 1);
    }

    /** The user and the password, decoded; empty if the URL names no user. */
    public static List<String> login(URI url) {
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        int at = authority.lastIndexOf('@');
        if (at < 0) {
            return List.of();
        }
        String[] parts = authority.substring(0, at).split(":", 2);
        return List.of(unescape(parts[0]), parts.length == 2 ? unescape(parts[1]) : "");
    }

    private static String unescape(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /**
     * Whether upstream's types.NewURLs accepts this as a peer URL: http or https with a port and no
     * path, or a Unix domain socket.
     */
    public static boolean isPeerUrl(String url) {
        Matcher parts = URL.matcher(url.strip());
        if (!parts.matches() || !isReadable(url)) {
            return false;
        }
        String authority = parts.group(2);
        Matcher hostPort = HOST_PORT.matcher(authority.substring(authority.lastIndexOf('@') + 1));
        return switch (parts.group(1).toLowerCase(Locale.ROOT)) {
            case "http", "https" ->
                    hostPort.matches() && hostPort.group(2) != null && parts.group(3).isEmpty();
            case "unix", "unixs" -> hostPort.matches();
            default -> false;
        };
    }

    private static boolean isReadable(String url) {
        try {
            ofMember(url);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Reads the URL of a member of etcd. Data directories may hold forms that only Java accepts,
     * such as {@code [fe80::1%eth0]}, and a member must still start with them.
     *
     * @throws IllegalArgumentException with Go's message
     */
    public static URI ofMember(String url) {
        try {
            return GoUrl.uri(url.strip());
        } catch (IllegalArgumentException refusedByGo) {
            try {
                return new URI(url.strip());
            } catch (URISyntaxException _) {
                throw refusedByGo;
            }
        }
    }
}
