package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.cel.functions.Library.STRINGS;

import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Opaque;
import io.jarnetes.apiserver.formats.StringFormats;
import io.jarnetes.text.GoUrl;

/**
 * URLs and their parts, parsed as Go parses the target of a request: an absolute URL, or a path
 * from the root.
 */
final class Urls {

    private static final String NAME = "kubernetes.URL";
    private static final CelType URL = Library.opaque(NAME);

    private record Url(GoUrl parts) implements Opaque {
        @Override
        public String typeName() {
            return NAME;
        }
    }

    private Urls() {}

    static void addTo(Library library) {
        library.global("url", "string_to_url", URL, a -> parse((String) a[0]), STRING)
                .global(
                        "isURL",
                        "is_url_string",
                        BOOL,
                        a -> StringFormats.holds("uri", (String) a[0]),
                        STRING)
                .member("getScheme", "url_get_scheme", STRING, a -> parts(a).scheme(), URL)
                .member("getHost", "url_get_host", STRING, a -> parts(a).host(), URL)
                .member("getHostname", "url_get_hostname", STRING, a -> parts(a).hostname(), URL)
                .member("getPort", "url_get_port", STRING, a -> parts(a).port(), URL)
                .member(
                        "getEscapedPath",
                        "url_get_escaped_path",
                        STRING,
                        a -> parts(a).escapedPath(),
                        URL)
                .member(
                        "getQuery",
                        "url_get_query",
                        MapType.create(STRING, STRINGS),
                        a -> parts(a).query(),
                        URL);
    }

    private static GoUrl parts(Object[] arguments) {
        return ((Url) arguments[0]).parts();
    }

    private static Url parse(String text) throws EvaluationException {
        try {
            // The first parser refuses relative references, and the second separates the fragment.
            GoUrl.parseRequestUri(text);
            return new Url(GoUrl.parse(text));
        } catch (IllegalArgumentException e) {
            throw new EvaluationException(
                    "URL parse error during conversion from string: " + e.getMessage());
        }
    }
}
