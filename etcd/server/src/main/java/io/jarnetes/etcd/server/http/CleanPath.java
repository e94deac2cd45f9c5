package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Redirects paths with double slashes or dots to their clean form, like Go's ServeMux. */
final class CleanPath {
    private static final int MOVED_PERMANENTLY = 301;
    private static final int TEMPORARY_REDIRECT = 307;

    private CleanPath() {}

    /**
     * @param temporary true for 3.6. Upstream's 3.5 was built with a Go version that redirects
     *     permanently
     */
    static HttpAnswer redirect(HttpRequestHead request, String clean, boolean temporary) {
        int status = temporary ? TEMPORARY_REDIRECT : MOVED_PERMANENTLY;
        String to = request.rawQuery().isEmpty() ? clean : clean + "?" + request.rawQuery();
        boolean read = request.method().equals("GET") || request.method().equals("HEAD");
        String why = temporary ? "Temporary Redirect" : "Moved Permanently";
        String link = to.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&#34;");
        String body = read ? "<a href=\"" + link + "\">" + why + "</a>.\n\n" : "";
        return new HttpAnswer(
                status,
                read ? "text/html; charset=utf-8" : "",
                body.getBytes(StandardCharsets.UTF_8),
                Map.of("Location", to));
    }
}
