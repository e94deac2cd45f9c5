package io.jarnetes.apiserver.server.endpoints.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.authentication.WebSocketTokens;
import io.jarnetes.net.HeaderRules;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What other servers get to see of a client's request.
 *
 * @param namesUser whether {@code --requestheader-*} names a header
 */
public record Forwarding(Predicate<String> namesUser) {

    /** Begins the headers in which a front proxy names the user. */
    public static final String USER_PREFIX = "X-Remote-";

    private static final String URI_HEADER = "X-Forwarded-Uri";
    private static final String FOR_HEADER = "X-Forwarded-For";

    /**
     * The client's headers, without its token and those in which it could claim to be somebody or
     * somewhere else.
     */
    public List<Map.Entry<String, String>> harmless(Headers sent) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        for (String name : sent.names()) {
            if (name.equalsIgnoreCase(WebSocketTokens.HEADER)) {
                headers.add(
                        Map.entry(
                                name, String.join(",", WebSocketTokens.protocols(sent.all(name)))));
            } else if (!isClaim(name)) {
                sent.all(name).forEach(value -> headers.add(Map.entry(name, value)));
            }
        }
        return headers;
    }

    private boolean isClaim(String name) {
        return HeaderRules.hasPrefix(name, USER_PREFIX)
                || HeaderRules.hasPrefix(name, "Impersonate-")
                || name.equalsIgnoreCase(URI_HEADER)
                || name.equalsIgnoreCase(FOR_HEADER)
                || namesUser.test(name);
    }

    /** The headers that say where a request came from and what it asked for. */
    public static List<Map.Entry<String, String>> origin(ApiRequest request) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        headers.add(Map.entry(URI_HEADER, path(request.path())));
        request.headers().all(FOR_HEADER).forEach(each -> headers.add(Map.entry(FOR_HEADER, each)));
        return headers;
    }

    /**
     * Escapes a path as Go does. java.net.URI would normalize Unicode, and so change the name that
     * was authorized.
     */
    public static String path(String decoded) {
        StringBuilder path = new StringBuilder();
        for (byte each : decoded.getBytes(UTF_8)) {
            if (each > 0
                    && (Character.isLetterOrDigit(each) || "-_.~$&+,/:;=@".indexOf(each) >= 0)) {
                path.append((char) each);
            } else {
                path.append('%').append(HexFormat.of().withUpperCase().toHexDigits(each));
            }
        }
        return path.toString();
    }

    /** A query with its question mark, sorted by name; empty without parameters. */
    public static String query(Map<String, List<String>> parameters) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (Map.Entry<String, List<String>> each : new TreeMap<>(parameters).entrySet()) {
            for (String value : each.getValue()) {
                query.add(
                        URLEncoder.encode(each.getKey(), UTF_8)
                                + "="
                                + URLEncoder.encode(value, UTF_8));
            }
        }
        return query.toString();
    }
}
