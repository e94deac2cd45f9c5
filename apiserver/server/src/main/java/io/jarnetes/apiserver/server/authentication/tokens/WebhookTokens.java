package io.jarnetes.apiserver.server.authentication.tokens;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.apiserver.server.webhook.TimedCache;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Digests;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code --authentication-token-webhook-config-file}: another server verifies the tokens. It gets a
 * TokenReview for each token whose result isn't remembered.
 */
public final class WebhookTokens implements TokenAuthenticator, AutoCloseable {

    private static final String GROUP = "authentication.k8s.io/";

    private final KubeconfigServer server;
    private final String version;
    private final List<String> own;
    private final TimedCache<String, Optional<Authentication>> cache;

    /**
     * @param version of TokenReview: v1 or v1beta1
     * @param own {@code --api-audiences}
     * @param ttl how long a result is remembered
     */
    public WebhookTokens(KubeconfigServer server, String version, List<String> own, Duration ttl) {
        this.server = server;
        this.version = version;
        this.own = List.copyOf(own);
        this.cache = new TimedCache<>(found -> ttl, System::nanoTime);
    }

    @Override
    public Optional<Authentication> authenticate(String token, List<String> audiences)
            throws AuthenticationException {
        List<String> wanted = audiences.isEmpty() ? own : audiences;
        // Results are remembered under a digest, so that tokens themselves aren't kept.
        return cache.get(
                Digests.sha256Hex(token) + wanted,
                AuthenticationException.class,
                () -> ask(token, wanted));
    }

    private Optional<Authentication> ask(String token, List<String> wanted)
            throws AuthenticationException {
        ObjectNode review = Trees.object();
        review.put("kind", "TokenReview").put("apiVersion", GROUP + version);
        review.putObject("metadata").putNull("creationTimestamp");
        ObjectNode spec = review.putObject("spec").put("token", token);
        wanted.forEach(spec.putArray("audiences")::add);
        review.putObject("status").putObject("user");
        JsonNode status;
        try {
            status = server.post(review).path("status");
        } catch (IOException e) {
            throw new AuthenticationException(String.valueOf(e.getMessage()), e);
        }
        List<String> meant = Trees.texts(status, "audiences");
        List<String> common =
                meant.isEmpty() ? wanted : wanted.stream().filter(meant::contains).toList();
        if (common.isEmpty()) {
            return Optional.empty();
        }
        if (!Trees.flag(status, "authenticated")) {
            String error = Trees.text(status, "error");
            if (!error.isEmpty()) {
                throw new AuthenticationException(error);
            }
            return Optional.empty();
        }
        return Optional.of(new Authentication(user(status.path("user")), common));
    }

    private static UserInfo user(JsonNode user) {
        Map<String, List<String>> extra = new LinkedHashMap<>();
        user.path("extra")
                .properties()
                .forEach(each ->
                        extra.put(
                                each.getKey().toLowerCase(Locale.ROOT),
                                Trees.texts(each.getValue())));
        return new UserInfo(
                Trees.text(user, "username"),
                Trees.text(user, "uid"),
                Trees.texts(user, "groups"),
                extra);
    }

    @Override
    public void close() {
        server.close();
    }
}
