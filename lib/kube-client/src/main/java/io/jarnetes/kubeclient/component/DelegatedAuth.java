package io.jarnetes.kubeclient.component;

import io.jarnetes.base.TimedCache;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.access.TokenReview;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.text.Digests;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks the apiserver whose bearer token this is, and whether that user may read a path. */
final class DelegatedAuth implements AutoCloseable {
    private static final String BEARER = "Bearer ";

    /**
     * @param code 200, 401, 403 or 500
     * @param body a metav1.Status for all but 200
     */
    record Verdict(int code, String body) {}

    private final List<ApiClient> opened = new ArrayList<>();
    private final ApiClient authentication;
    private final ApiClient authorization;

    // Both are keyed by digests, because tokens are secret and paths may be long.
    private final TimedCache<String, JsonNode> tokens;
    private final TimedCache<String, Boolean> decisions;

    DelegatedAuth(Delegation settings, ApiClient usual) throws IOException {
        try {
            authentication = client(settings.authentication(), usual);
            authorization = client(settings.authorization(), usual);
        } catch (IOException e) {
            close();
            throw e;
        }
        tokens = new TimedCache<>(_ -> settings.tokenTtl(), System::nanoTime);
        decisions =
                new TimedCache<>(
                        allowed -> allowed ? settings.allowedTtl() : settings.deniedTtl(),
                        System::nanoTime);
    }

    private ApiClient client(@Nullable KubeConfig config, ApiClient usual) throws IOException {
        if (config == null) {
            // Strangers must not use up the turns of the component's own requests.
            return usual.withOwnLimit();
        }
        opened.add(ApiClient.connect(config, "delegated-auth"));
        return opened.getLast();
    }

    Verdict check(WebRequest request) {
        String path = request.path();
        String verb = request.method().toLowerCase(Locale.ROOT);
        try {
            JsonNode user = user(request.header("Authorization"));
            if (user.isEmpty()) {
                return status(401, "Unauthorized", "Unauthorized");
            }
            if (allowed(user, verb, path)) {
                return new Verdict(200, "");
            }
            return status(
                    403,
                    "Forbidden",
                    "forbidden: User %s cannot %s path %s"
                            .formatted(
                                    GoQuote.of(Trees.text(user, "username")),
                                    verb,
                                    GoQuote.of(path)));
        } catch (ApiException e) {
            return status(500, "InternalError", "Internal Server Error: \"" + path + "\"");
        }
    }

    /** A UserInfo of the API; empty for an invalid token. */
    private JsonNode user(String header) {
        if (!HeaderRules.hasPrefix(header, BEARER)) {
            return Json.of(
                    "username", "system:anonymous", "groups", List.of("system:unauthenticated"));
        }
        String token = header.substring(BEARER.length()).strip();
        return tokens.get(
                Digests.sha256Hex(token),
                ApiException.class,
                () -> {
                    TokenReview review = review(token);
                    return review.authenticated() ? review.user() : Trees.object();
                });
    }

    private TokenReview review(String token) {
        return new TokenReview(
                authentication.create(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        Json.of(
                                "apiVersion",
                                "authentication.k8s.io/v1",
                                "kind",
                                "TokenReview",
                                "spec",
                                Json.of("token", token))));
    }

    /** Passes on the UID and {@code extra} too, because they may limit what a token is good for. */
    private boolean allowed(JsonNode user, String verb, String path) {
        ObjectNode spec = Json.of("nonResourceAttributes", Json.of("path", path, "verb", verb));
        user.forEachEntry(
                (field, value) -> spec.set(field.equals("username") ? "user" : field, value));
        return decisions.get(
                Digests.sha256Hex(spec.toString()),
                ApiException.class,
                () -> authorization.isAllowed(spec));
    }

    private static Verdict status(int code, String reason, String message) {
        ObjectNode status =
                Json.of(
                        "kind",
                        "Status",
                        "apiVersion",
                        "v1",
                        "metadata",
                        Trees.object(),
                        "status",
                        "Failure",
                        "message",
                        message,
                        "reason",
                        reason);
        if (code == 403) {
            status.set("details", Trees.object());
        }
        status.put("code", code);
        return new Verdict(code, new String(Json.bytes(status), StandardCharsets.UTF_8) + "\n");
    }

    @Override
    public void close() {
        opened.forEach(ApiClient::close);
    }
}
