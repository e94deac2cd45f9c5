package io.jarnetes.apiserver.server.authentication.tokens;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.TimedCache;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Digests;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code --authentication-token-webhook-config-file}: another server verifies the tokens. It gets a
 * TokenReview for each token whose result isn't remembered.
 */
public final class WebhookTokens implements TokenAuthenticator, AutoCloseable {

    private static final String GROUP = "authentication.k8s.io/";

    private static final FieldTypes RESPONSE =
            new FieldTypes(
                    """
                    status.authenticated bool
                    status.audiences strings
                    status.error string
                    status.user.username string
                    status.user.uid string
                    status.user.groups strings
                    status.user.extra multimap
                    """);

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
                Digests.sha256Hex(GoQuote.list(wanted) + token),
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
            status = server.review(review, RESPONSE);
        } catch (IOException e) {
            throw new AuthenticationException(String.valueOf(e.getMessage()), e);
        }
        List<String> meant = Trees.texts(status, "audiences");
        // A webhook that knows no audiences vouches only for this server's own.
        List<String> common =
                wanted.stream().filter((meant.isEmpty() ? own : meant)::contains).toList();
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
        return Optional.of(
                new Authentication(UserInfo.of(status.path("user"), "username"), common));
    }

    @Override
    public void close() {
        server.close();
    }
}
