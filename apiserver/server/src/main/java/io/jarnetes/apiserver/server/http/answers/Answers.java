package io.jarnetes.apiserver.server.http.answers;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Pretty;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.text.GoQuote;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Short responses that are written in one piece. */
public final class Answers {

    private Answers() {}

    /** JSON as upstream's plain endpoints write it. */
    public static void json(ApiResponse response, int code, byte[] body) {
        whole(response, code, "application/json", body, List.of());
    }

    /**
     * Whether JSON is indented: if the client asks for it, or is a program that people use
     * directly.
     */
    public static boolean forPeople(ApiRequest request) {
        String agent = request.headers().first("User-Agent");
        return Pretty.wanted(request.query(), agent == null ? "" : agent);
    }

    /**
     * Refuses all methods except GET, for paths where upstream's routes have only that; even HEAD
     * is refused.
     */
    public static void onlyGet(ApiRequest request) {
        if (!request.method().equals("GET")) {
            throw ApiException.methodNotAllowed();
        }
    }

    /** Sends a body with additional headers. */
    public static void bytes(
            ApiResponse response,
            int code,
            String contentType,
            byte[] body,
            List<Map.Entry<String, String>> more) {
        whole(response, code, contentType, body, more);
    }

    /** Sends text. */
    public static void text(ApiResponse response, int code, String body) {
        whole(
                response,
                code,
                "text/plain; charset=utf-8",
                body.getBytes(StandardCharsets.UTF_8),
                List.of(Map.entry("X-Content-Type-Options", "nosniff")));
    }

    /** Upstream's response when there are too many requests. Clients try again by themselves. */
    public static void tooManyRequests(ApiResponse response) {
        whole(
                response,
                429,
                "text/plain; charset=utf-8",
                "Too many requests, please try again later.\n".getBytes(StandardCharsets.UTF_8),
                List.of(
                        Map.entry("Retry-After", "1"),
                        Map.entry("X-Content-Type-Options", "nosniff")));
    }

    /** What Go's http.NotFound writes. */
    public static void notFound(ApiResponse response) {
        text(response, 404, "404 page not found\n");
    }

    /** Upstream's plain-text response for failures before a request reaches its handler. */
    public static void internalError(ApiResponse response, String uri, String why) {
        text(response, 500, "Internal Server Error: " + GoQuote.of(uri) + ": " + why + "\n");
    }

    /** Sends an error, with the headers that upstream adds. */
    public static void status(ApiResponse response, ApiStatus status, StatusEncoder.Encoded body) {
        List<Map.Entry<String, String>> more = new ArrayList<>();
        if (status.details() != null && status.details().retryAfterSeconds() > 0) {
            more.add(
                    Map.entry("Retry-After", String.valueOf(status.details().retryAfterSeconds())));
        }
        if (status.code() == 403) {
            more.add(Map.entry("X-Content-Type-Options", "nosniff"));
        }
        whole(response, status.code(), body.contentType(), body.bytes(), more);
    }

    public static byte[] tree(JsonNode tree, boolean forPeople) {
        return forPeople ? GoJson.indent(GoJson.compact(tree), "  ") : GoJson.line(tree);
    }

    private static void whole(
            ApiResponse response,
            int code,
            String contentType,
            byte[] body,
            List<Map.Entry<String, String>> more) {
        List<Map.Entry<String, String>> headers = new ArrayList<>(more);
        headers.add(Map.entry("Content-Type", contentType));
        headers.add(Map.entry("Content-Length", String.valueOf(body.length)));
        response.start(code, headers);
        response.write(body);
        response.end();
    }
}
