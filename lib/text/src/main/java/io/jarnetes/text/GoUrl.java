package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.text.UrlEscapes.Part;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A URL as Go's {@code net/url} parses it, which differs from {@link URI} both in what it accepts
 * and in where it sees the host. Missing parts are empty.
 *
 * @param opaque what follows the scheme, if that doesn't begin with a slash
 * @param user with the password; null if there is no {@code @}
 * @param host with the port
 */
public record GoUrl(
        String scheme,
        String opaque,
        @Nullable String user,
        String host,
        String escapedPath,
        String rawQuery,
        String fragment) {
    private static final Pattern PARTS =
            Pattern.compile("(?s)(?:([a-zA-Z][a-zA-Z0-9+.-]*):)?([^?]*)\\??(.*)");
    private static final Pattern PORT = Pattern.compile("(:[0-9]*)?");

    /**
     * Go's {@code url.Parse}, which also accepts relative references.
     *
     * @throws IllegalArgumentException with Go's message
     */
    public static GoUrl parse(String text) {
        String[] halves = text.split("#", 2);
        GoUrl url = explained(halves[0], () -> split(halves[0], false));
        if (halves.length == 1) {
            return url;
        }
        String fragment = explained(text, () -> UrlEscapes.decode(halves[1], Part.OTHER));
        return new GoUrl(
                url.scheme,
                url.opaque,
                url.user,
                url.host,
                url.escapedPath,
                url.rawQuery,
                fragment);
    }

    /**
     * Go's {@code url.ParseRequestURI}: an absolute URL or path, in which {@code #} means nothing.
     *
     * @throws IllegalArgumentException with Go's message
     */
    public static GoUrl parseRequestUri(String text) {
        return explained(text, () -> split(text, true));
    }

    /**
     * Parses a user's URL for our clients and servers, which take a {@link URI}. The scheme is in
     * lower case, what Java refuses is escaped, and the fragment is left out.
     *
     * @throws IllegalArgumentException with Go's message, or Java's for a host that can't be
     *     dialled
     */
    public static URI uri(String text) {
        GoUrl url = parse(text);
        String authority = (url.user == null ? "" : url.escapedUser() + "@") + url.host;
        String path = UrlEscapes.forUri(url.opaque + url.escapedPath);
        if (!authority.isEmpty() || (!url.scheme.isEmpty() && url.opaque.isEmpty())) {
            // Java refuses a URL that ends with the two slashes.
            path = "//" + authority + (authority.isEmpty() && path.isEmpty() ? "/" : path);
        }
        return URI.create(
                (url.scheme.isEmpty() ? "" : url.scheme + ":")
                        + path
                        + (url.rawQuery.isEmpty() ? "" : "?" + UrlEscapes.forUri(url.rawQuery)));
    }

    /** The user and the password as Go prints them; empty if there is none. */
    public String escapedUser() {
        return Stream.of(Objects.requireNonNullElse(user, "").split(":", 2))
                .map(half -> UrlEscapes.encode(half.getBytes(UTF_8), "$&+,;="))
                .collect(Collectors.joining(":"));
    }

    /** The host without its port and brackets. */
    public String hostname() {
        String name = host.substring(0, portColon());
        return name.startsWith("[") && name.endsWith("]")
                ? name.substring(1, name.length() - 1)
                : name;
    }

    public String port() {
        return host.substring(Math.min(host.length(), portColon() + 1));
    }

    private int portColon() {
        int colon = host.lastIndexOf(':');
        return colon >= 0 && PORT.matcher(host.substring(colon)).matches() ? colon : host.length();
    }

    /** The valid parameters of the query; none if there are more than Go reads. */
    public Map<String, List<String>> query() {
        return GoQuery.parse(rawQuery, UTF_8).values();
    }

    private static <T> T explained(String text, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "parse " + GoQuote.of(text) + ": " + e.getMessage(), e);
        }
    }

    private static GoUrl split(String text, boolean request) {
        require(
                text.chars().allMatch(c -> c >= ' ' && c != 0x7f),
                "net/url: invalid control character in URL");
        require(!request || !text.isEmpty(), "empty url");
        Matcher parts = PARTS.matcher(text);
        require(!text.startsWith(":") && parts.matches(), "missing protocol scheme");
        String scheme = Objects.requireNonNullElse(parts.group(1), "").toLowerCase(Locale.ROOT);
        String rest = parts.group(2);
        if (!rest.startsWith("/") && !text.equals("*")) {
            if (!scheme.isEmpty()) {
                return new GoUrl(scheme, rest, null, "", "", parts.group(3), "");
            }
            require(!request, "invalid URI for request");
            require(
                    !rest.split("/", 2)[0].contains(":"),
                    "first path segment in URL cannot contain colon");
        }
        boolean onlyPath = scheme.isEmpty() && (request || rest.startsWith("///"));
        return rest.startsWith("//") && !onlyPath
                ? withAuthority(scheme, rest.substring(2), parts.group(3))
                : new GoUrl(scheme, "", null, "", UrlEscapes.path(rest), parts.group(3), "");
    }

    private static GoUrl withAuthority(String scheme, String rest, String query) {
        String authority = rest.split("/", 2)[0];
        int sign = authority.lastIndexOf('@');
        String host = parseHost(scheme, authority.substring(sign + 1));
        String user = sign < 0 ? null : parseUser(authority.substring(0, sign));
        return new GoUrl(
                scheme,
                "",
                user,
                host,
                UrlEscapes.path(rest.substring(authority.length())),
                query,
                "");
    }

    private static String parseUser(String text) {
        require(
                text.chars().allMatch(c -> UrlEscapes.isPlain(c, ":!$&'()*+,;=%@")),
                "net/url: invalid userinfo");
        return Stream.of(text.split(":", 2))
                .map(half -> UrlEscapes.decode(half, Part.OTHER))
                .collect(Collectors.joining(":"));
    }

    private static String parseHost(String scheme, String text) {
        require(text.lastIndexOf('[') <= 0, "invalid IP-literal");
        if (text.startsWith("[")) {
            int close = text.lastIndexOf(']');
            require(close > 0, "missing ']' in host");
            requirePort(text.substring(close + 1));
            return "[" + parseAddress(text.substring(1, close)) + text.substring(close);
        }
        // The URLs of some databases list several hosts with their ports.
        boolean oneHost = scheme.equals("http") || scheme.equals("https");
        int colon = oneHost ? text.indexOf(':') : text.lastIndexOf(':');
        requirePort(colon < 0 ? "" : text.substring(colon));
        return UrlEscapes.decode(text, Part.HOST);
    }

    private static String parseAddress(String text) {
        int zone = text.contains("%25") ? text.indexOf("%25") : text.length();
        String address =
                UrlEscapes.decode(text.substring(0, zone), Part.HOST)
                        + UrlEscapes.decode(text.substring(zone), Part.ZONE);
        try {
            GoIp.parse(address);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid host: " + e.getMessage(), e);
        }
        require(address.contains(":"), "invalid IP-literal");
        return address;
    }

    private static void requirePort(String text) {
        require(PORT.matcher(text).matches(), "invalid port " + GoQuote.of(text) + " after host");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
