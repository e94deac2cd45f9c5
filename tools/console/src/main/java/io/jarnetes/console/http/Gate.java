package io.jarnetes.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.text.Digests;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Decides who gets in.
 *
 * <p>Browsers send a host's cookies to all of its ports, and SameSite ignores ports too. So every
 * other server on this machine that the user visits, such as a forwarded Pod, gets our cookie. The
 * token is therefore exchanged for two halves: the cookie, which scripts can't read, and a proof,
 * which the page keeps in storage that only its own port can read. A request needs both, and
 * neither tells the other or the token.
 */
final class Gate {
    /** Any port, because a container's port may be published under another number. */
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:(?<port>[0-9]{1,5}))?");

    private static final Set<String> OWN_SITE = Set.of("", "none", "same-origin");

    private final String token;

    Gate(String token) {
        this.token = token;
    }

    /** Refuses other names than loopback's, which anyone's DNS can point to this machine. */
    static void checkHost(WebRequest request) {
        if (!LOOPBACK.matcher(request.header("Host")).matches()) {
            throw new ConsoleException(
                    Code.FORBIDDEN,
                    "the console answers only at 127.0.0.1 and localhost; from another machine, forward its port with ssh -L");
        }
    }

    /** Refuses requests that another page has made. */
    static void checkOrigin(WebRequest request) {
        String origin = request.header("Origin");
        boolean own =
                origin.isEmpty() || origin.equalsIgnoreCase("http://" + request.header("Host"));
        if (!own || !OWN_SITE.contains(request.header("Sec-Fetch-Site"))) {
            throw new ConsoleException(Code.FORBIDDEN, "the console answers only its own page");
        }
        // A form can't send this type, and a script elsewhere would need our consent.
        if (request.method().equals("POST")
                && !request.header("Content-Type").matches("(?i)application/json *(;.*)?")) {
            throw new ConsoleException(
                    Code.BAD_REQUEST, "a POST needs Content-Type: application/json");
        }
    }

    /** Exchanges the token for the two halves. */
    void logIn(WebRequest request, Call call, ResponseWriter response) {
        JsonNode given = call.body().path("token");
        if (!given.isString() || !same(token, given.asString())) {
            throw unauthorized();
        }
        String cookie = cookie(request) + "; Path=/api; HttpOnly; SameSite=Strict";
        Responses.json(response, 200, Map.of("proof", half("proof")), Map.of("Set-Cookie", cookie));
    }

    /** Lets in a page with both halves, or a script with the token. */
    void checkLogin(WebRequest request, Call call) {
        if (same("Bearer " + token, request.header("Authorization"))) {
            return;
        }
        // An EventSource can't set headers.
        String proof = request.header("X-Console-Proof");
        if (proof.isEmpty() && call.path().equals(EventStreams.PATH)) {
            proof = call.text("proof");
        }
        String cookie = cookie(request);
        if (!same(half("proof"), proof)
                || Arrays.stream(request.header("Cookie").split(";"))
                        .noneMatch(each -> same(cookie, each.strip()))) {
            throw unauthorized();
        }
    }

    /** The name has the port, so that two consoles don't replace each other's cookie. */
    private String cookie(WebRequest request) {
        String port = LOOPBACK.matcher(request.header("Host")).replaceFirst("${port}");
        return "jarnetes-console-" + port + "=" + half("cookie");
    }

    private String half(String name) {
        return Digests.sha256Hex(name + " " + token);
    }

    private static boolean same(String secret, String given) {
        return MessageDigest.isEqual(secret.getBytes(UTF_8), given.getBytes(UTF_8));
    }

    private static ConsoleException unauthorized() {
        return new ConsoleException(
                Code.UNAUTHORIZED,
                "open the whole address that was printed when the console started, with its token");
    }
}
