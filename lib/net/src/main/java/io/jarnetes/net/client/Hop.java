package io.jarnetes.net.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.Urls;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One request in a chain of redirects, and the rules that make the next one.
 *
 * @param trusted whether the chain has stayed with its first server, so that credentials are sent
 */
record Hop(
        String method,
        URI url,
        List<Map.Entry<String, String>> headers,
        byte[] body,
        boolean trusted) {

    /** What Go accepts in a URL and {@link URI} doesn't, and bytes beyond ASCII. */
    private static final Pattern UNESCAPED = Pattern.compile("[ \"<>\\\\^`{|}\\x80-\\xff]");

    static boolean isRedirect(int status, String location) {
        return Set.of(301, 302, 303, 307, 308).contains(status) && !location.isEmpty();
    }

    /**
     * The request that follows a redirect.
     *
     * @param asGet whether it becomes a GET without a body
     */
    Hop next(String location, boolean asGet) throws IOException {
        URI to = resolve(location);
        boolean same = Urls.isHttps(to) == Urls.isHttps(url) && Urls.sameHostAndPort(to, url);
        List<Map.Entry<String, String>> kept = new ArrayList<>(headers);
        kept.removeIf(each ->
                (!same && isCredential(each.getKey()))
                        || (asGet && HeaderRules.hasPrefix(each.getKey(), "Content-")));
        return new Hop(
                asGet ? "GET" : method, to, kept, asGet ? new byte[0] : body, trusted && same);
    }

    private static boolean isCredential(String name) {
        return name.equalsIgnoreCase("Authorization")
                || HeaderRules.hasPrefix(name, "Impersonate-");
    }

    /** RFC 3986, section 5.2. {@link URI#resolve} has older rules for queries and dots. */
    private URI resolve(String location) throws IOException {
        try {
            URI ref = new URI(escape(location));
            if (ref.isOpaque()) {
                return ref;
            }
            boolean whole = ref.isAbsolute() || ref.getRawAuthority() != null;
            String path = ref.getRawPath();
            String query = ref.getRawQuery();
            if (!whole && path.isEmpty()) {
                path = url.getRawPath();
                query = query == null ? url.getRawQuery() : query;
            } else if (!whole && !path.startsWith("/")) {
                String base = url.getRawPath();
                path = base.substring(0, base.lastIndexOf('/') + 1) + path;
            }
            return new URI(
                    (ref.isAbsolute() ? ref : url).getScheme()
                            + "://"
                            + Objects.toString((whole ? ref : url).getRawAuthority(), "")
                            + withoutDots(path)
                            + (query == null ? "" : "?" + query));
        } catch (URISyntaxException e) {
            throw new IOException(
                    "failed to parse Location header "
                            + GoQuote.of(location)
                            + ": "
                            + e.getReason(),
                    e);
        }
    }

    private static String escape(String location) {
        return UNESCAPED
                .matcher(location)
                .replaceAll(found -> "%%%02X".formatted(found.group().getBytes(ISO_8859_1)[0]));
    }

    private static String withoutDots(String path) {
        List<String> kept = new ArrayList<>();
        String[] parts = path.replaceFirst("^/", "").split("/", -1);
        for (int i = 0; i < parts.length; i++) {
            if (parts[i].equals("..") && !kept.isEmpty()) {
                kept.removeLast();
            }
            if (!parts[i].equals(".") && !parts[i].equals("..")) {
                kept.add(parts[i]);
            } else if (i == parts.length - 1) {
                kept.add("");
            }
        }
        return "/" + String.join("/", kept);
    }
}
