package io.jarnetes.kubeclient.component;

import io.jarnetes.base.TimedCache;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.tls.CertificateUser;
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
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds out whose certificate or token a request has, and whether that user may read its path. */
final class DelegatedAuth implements AutoCloseable {
    private static final String BEARER = "Bearer ";

    /**
     * @param code 200, 401, 403 or 500
     * @param body a metav1.Status for all but 200
     */
    record Verdict(int code, String body) {}

    private final List<ApiClient> opened = new ArrayList<>();
    private final Delegation settings;
    private final Supplier<Optional<X509TrustManager>> authorities;
    private final Log log;
    private final ApiClient authentication;
    private final ApiClient authorization;

    // Both are keyed by digests, because tokens are secret and paths may be long.
    private final TimedCache<String, JsonNode> tokens;
    private final TimedCache<String, Boolean> decisions;

    DelegatedAuth(Delegation settings, ApiClient usual, Metrics metrics, Log log)
            throws IOException {
        this.settings = settings;
        this.log = log;
        try {
            authentication = client(settings.authentication(), usual, metrics);
            authorization = client(settings.authorization(), usual, metrics);
            authorities = ClientAuthorities.of(settings, authentication, log);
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

    private ApiClient client(@Nullable KubeConfig config, ApiClient usual, Metrics metrics)
            throws IOException {
        if (config == null) {
            // Strangers must not use up the turns of the component's own requests.
            return usual.withOwnLimit();
        }
        opened.add(ApiClient.connect(config, "delegated-auth", metrics));
        return opened.getLast();
    }

    Verdict check(WebRequest request) {
        String path = request.path();
        String verb = request.method().toLowerCase(Locale.ROOT);
        JsonNode user = user(request);
        if (user.isEmpty()) {
            return status(401, "Unauthorized", "Unauthorized");
        }
        // Administrators get in even while the API server is down.
        boolean master = Trees.texts(user, "groups").contains("system:masters");
        try {
            if (master || settings.isOpen(path) || allowed(user, verb, path)) {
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

    /**
     * A UserInfo of the API, from the first credentials that are valid. It is empty if there are
     * only invalid ones.
     */
    private JsonNode user(WebRequest request) {
        JsonNode otherwise =
                Json.of(
                        "username",
                        "system:anonymous",
                        "groups",
                        List.of("system:unauthenticated"));
        try {
            CertificateUser owner = ownerOf(request.certificates());
            if (owner != null && !owner.name().isEmpty()) {
                return userInfo(owner);
            }
        } catch (CertificateException e) {
            log.error("Unable to authenticate the request", "err", e.getMessage());
            otherwise = Trees.object();
        }
        String header = request.header("Authorization");
        try {
            return HeaderRules.hasPrefix(header, BEARER)
                    ? bearer(header.substring(BEARER.length()).strip())
                    : otherwise;
        } catch (ApiException e) {
            log.error("Unable to authenticate the request", "err", e.getMessage());
            return Trees.object();
        }
    }

    /** Null without a certificate, or without CAs to verify it. */
    private @Nullable CertificateUser ownerOf(List<X509Certificate> chain)
            throws CertificateException {
        X509TrustManager trust = chain.isEmpty() ? null : authorities.get().orElse(null);
        if (trust == null) {
            return null;
        }
        trust.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        return CertificateUser.of(chain.getFirst());
    }

    private static JsonNode userInfo(CertificateUser owner) {
        Set<String> groups = new LinkedHashSet<>(owner.groups());
        if (!owner.name().equals("system:anonymous")
                && !groups.contains("system:unauthenticated")) {
            groups.add("system:authenticated");
        }
        ObjectNode user = Json.of("username", owner.name(), "groups", List.copyOf(groups));
        Trees.putUnlessEmpty(user, "uid", owner.uid());
        ObjectNode extra = user.putObject("extra");
        owner.extra().forEach((key, values) -> values.forEach(extra.withArray(key)::add));
        return user;
    }

    private JsonNode bearer(String token) {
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
