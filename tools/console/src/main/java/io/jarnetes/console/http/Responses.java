package io.jarnetes.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.text.Digests;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Sends responses, all with the same protective headers. */
final class Responses {
    private static final String POLICY_HEADER = "Content-Security-Policy";

    /** Ends with the sources of scripts, so that one can be appended. */
    private static final String POLICY =
            String.join(
                    "; ",
                    "default-src 'none'",
                    "style-src 'self'",
                    "img-src 'self'",
                    "font-src 'self'",
                    "connect-src 'self'",
                    "base-uri 'none'",
                    "form-action 'none'",
                    "frame-ancestors 'none'",
                    "require-trusted-types-for 'script'",
                    "script-src 'self'");

    private static final List<Map.Entry<String, String>> ALWAYS =
            List.of(
                    Map.entry(POLICY_HEADER, POLICY),
                    Map.entry("X-Content-Type-Options", "nosniff"),
                    // With no-referrer, browsers may send the page's own POSTs with "Origin: null".
                    Map.entry("Referrer-Policy", "same-origin"),
                    Map.entry("Cross-Origin-Opener-Policy", "same-origin"),
                    Map.entry("Cross-Origin-Resource-Policy", "same-origin"),
                    Map.entry("Cache-Control", "no-store"));

    private Responses() {}

    static List<Map.Entry<String, String>> headers(String type) {
        List<Map.Entry<String, String>> headers = new ArrayList<>(ALWAYS);
        headers.add(Map.entry("Content-Type", type));
        return headers;
    }

    /** The policy's header for a page with exactly this inline script. */
    static Map<String, String> allowing(String script) {
        String hash =
                Base64.getEncoder().encodeToString(Digests.sha256().digest(script.getBytes(UTF_8)));
        return Map.of(POLICY_HEADER, POLICY + " 'sha256-" + hash + "'");
    }

    static void send(
            ResponseWriter response,
            int status,
            String type,
            byte[] body,
            Map<String, String> more) {
        List<Map.Entry<String, String>> headers = headers(type);
        headers.removeIf(header -> more.containsKey(header.getKey()));
        headers.addAll(more.entrySet());
        headers.add(Map.entry("Content-Length", String.valueOf(body.length)));
        response.start(status, headers);
        response.write(body);
        response.end();
    }

    static void json(ResponseWriter response, int status, Object value, Map<String, String> more) {
        send(response, status, "application/json", json(value).getBytes(UTF_8), more);
    }

    /** On one line, as an event needs it. */
    static String json(Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }

    static void error(ResponseWriter response, Code code, String message) {
        String name = code.name().toLowerCase(Locale.ROOT).replace('_', '-');
        json(
                response,
                code.status,
                Map.of("error", Map.of("code", name, "message", message)),
                Map.of());
    }
}
