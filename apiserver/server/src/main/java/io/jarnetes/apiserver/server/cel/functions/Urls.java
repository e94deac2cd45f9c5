package io.jarnetes.apiserver.server.cel.functions;

import static io.jarnetes.apiserver.server.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.server.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.server.cel.functions.Library.STRINGS;

import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import io.jarnetes.apiserver.server.cel.values.EvaluationException;
import io.jarnetes.apiserver.server.cel.values.Opaque;
import io.jarnetes.text.GoQuote;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * URLs and their parts, parsed as Go parses the target of a request: an absolute URL, or a path
 * from the root.
 */
final class Urls {

    private static final String NAME = "kubernetes.URL";
    private static final CelType URL = Library.opaque(NAME);

    private static final Pattern FORM =
            Pattern.compile("(?:([a-zA-Z][a-zA-Z0-9+.-]*):)?(?://([^/?]*))?([^?]*)(?:\\?(.*))?");
    private static final Pattern HOST =
            Pattern.compile("(\\[[0-9a-fA-F:.%]+]|[^\\s\\[\\]<>\"\\\\^`{}|:]*)(?::([0-9]*))?");
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");

    private record Url(String scheme, String host, String port, String path, String query)
            implements Opaque {

        @Override
        public String typeName() {
            return NAME;
        }

        String hostWithPort() {
            return port.isEmpty() ? host : host + ":" + port;
        }
    }

    private Urls() {}

    static void addTo(Library library) {
        library.global("url", "string_to_url", URL, a -> parse((String) a[0]), STRING)
                .global("isURL", "is_url_string", BOOL, a -> isValid((String) a[0]), STRING)
                .member("getScheme", "url_get_scheme", STRING, a -> ((Url) a[0]).scheme(), URL)
                .member("getHost", "url_get_host", STRING, a -> ((Url) a[0]).hostWithPort(), URL)
                .member(
                        "getHostname",
                        "url_get_hostname",
                        STRING,
                        a -> ((Url) a[0]).host().replaceAll("^\\[|]$", ""),
                        URL)
                .member("getPort", "url_get_port", STRING, a -> ((Url) a[0]).port(), URL)
                .member(
                        "getEscapedPath",
                        "url_get_escaped_path",
                        STRING,
                        a -> escaped(((Url) a[0]).path()),
                        URL)
                .member(
                        "getQuery",
                        "url_get_query",
                        MapType.create(STRING, STRINGS),
                        a -> query(((Url) a[0]).query()),
                        URL);
    }

    /**
     * Checks a URL.
     *
     * @throws EvaluationException in Go's words if it is invalid
     */
    static void check(String text) throws EvaluationException {
        parse(text);
    }

    private static boolean isValid(String text) {
        try {
            check(text);
            return true;
        } catch (EvaluationException e) {
            return false;
        }
    }

    private static Url parse(String text) throws EvaluationException {
        if (text.isEmpty()) {
            throw invalid(text, "empty url");
        }
        if (text.chars().anyMatch(each -> each < ' ' || each == 0x7f)) {
            throw invalid(text, "net/url: invalid control character in URL");
        }
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw invalid(text, "invalid URI for request");
        }
        String scheme = orEmpty(form.group(1)).toLowerCase(java.util.Locale.ROOT);
        String path = orEmpty(form.group(3));
        boolean rooted = form.group(2) != null || path.startsWith("/");
        if (!rooted || scheme.isEmpty() && !text.startsWith("/")) {
            throw invalid(text, "invalid URI for request");
        }
        if (scheme.isEmpty()) {
            // In the target of a request, two slashes at the beginning belong to the path; no host
            // follows them.
            return new Url("", "", "", text.replaceFirst("\\?.*", ""), orEmpty(form.group(4)));
        }
        Matcher escape = BAD_ESCAPE.matcher(path);
        if (escape.find()) {
            String rest = path.substring(escape.start());
            throw invalid(
                    text,
                    "invalid URL escape "
                            + GoQuote.of(rest.substring(0, Math.min(3, rest.length()))));
        }
        String authority = orEmpty(form.group(2));
        Matcher host = HOST.matcher(authority.substring(authority.lastIndexOf('@') + 1));
        if (!host.matches()) {
            throw invalid(text, "invalid character in host name");
        }
        return new Url(
                scheme,
                orEmpty(host.group(1)),
                orEmpty(host.group(2)),
                path,
                orEmpty(form.group(4)));
    }

    private static String orEmpty(@org.jspecify.annotations.Nullable String text) {
        return text == null ? "" : text;
    }

    private static EvaluationException invalid(String text, String why) {
        return new EvaluationException(
                "URL parse error during conversion from string: parse "
                        + GoQuote.of(text)
                        + ": "
                        + why);
    }

    private static String escaped(String path) {
        StringBuilder escaped = new StringBuilder();
        for (byte each : path.getBytes(StandardCharsets.UTF_8)) {
            char letter = (char) (each & 0xff);
            boolean plain = letter < 0x7f && letter > ' ' && "\"<>\\^`{|}".indexOf(letter) < 0;
            escaped.append(plain ? String.valueOf(letter) : "%%%02X".formatted((int) letter));
        }
        return escaped.toString();
    }

    private static Map<Object, Object> query(String query) {
        Map<String, List<Object>> values = new LinkedHashMap<>();
        for (String pair : query.split("&")) {
            if (pair.isEmpty() || BAD_ESCAPE.matcher(pair).find()) {
                continue;
            }
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            values.computeIfAbsent(decoded(name), same -> new ArrayList<>()).add(decoded(value));
        }
        return new LinkedHashMap<>(values);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
