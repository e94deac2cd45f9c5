package io.jarnetes.apiserver.server.authorization.modes;

import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.authorization.Rules;
import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.TimedCache;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.Digests;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks another server by a SubjectAccessReview, and remembers the answer. It has no thread of its
 * own: the first request asks, and others with the same question wait for that answer.
 */
final class WebhookAuthorizer implements Authorizer, AutoCloseable {

    private static final Duration BACKOFF = Duration.ofMillis(500);

    private static final FieldTypes RESPONSE =
            new FieldTypes(
                    """
                    status.allowed bool
                    status.denied bool
                    status.reason string
                    """);

    private final String name;
    private final WebhookSettings settings;
    private final MatchConditions conditions;
    private final KubeconfigServer server;
    private final TimedCache<String, Decision> cache;
    private final Log log;

    /**
     * @throws IOException when a file can't be read
     */
    WebhookAuthorizer(String name, AuthorizerFile.Webhook webhook, Metrics metrics, Log log)
            throws IOException {
        this.name = name;
        this.settings = webhook.settings();
        this.conditions = webhook.conditions();
        this.server =
                new KubeconfigServer(
                        KubeConfig.load(Objects.requireNonNull(settings.kubeconfig()), log),
                        Objects.requireNonNullElse(settings.timeout(), Duration.ofSeconds(30)),
                        BACKOFF,
                        metrics);
        this.cache = new TimedCache<>(this::lifetime, System::nanoTime);
        this.log = log;
    }

    private Duration lifetime(Decision decision) {
        Duration ttl =
                decision.allowed()
                        ? settings.cacheAuthorized() ? settings.authorizedTtl() : null
                        : settings.cacheUnauthorized() ? settings.unauthorizedTtl() : null;
        return ttl == null ? Duration.ZERO : ttl;
    }

    @Override
    public Decision authorize(Attributes asked) {
        try {
            if (!conditions.isEmpty() && !conditions.match(AccessReview.spec(asked, true))) {
                return Decision.noOpinion("");
            }
            ObjectNode spec = AccessReview.spec(asked, false);
            // The key is a digest, so that long names can't fill the memory.
            return cache.get(
                    Digests.sha256Hex(spec.toString()), IOException.class, () -> ask(spec));
        } catch (IOException | ExpressionException e) {
            log.error("Failed to make webhook authorizer request", "name", name, "err", e);
            Decision fallback =
                    settings.failurePolicy().equals("Deny")
                            ? Decision.deny("")
                            : Decision.noOpinion("");
            return fallback.withError(String.valueOf(e.getMessage()));
        }
    }

    private Decision ask(ObjectNode spec) throws IOException {
        ObjectNode review = Trees.object();
        review.put("kind", "SubjectAccessReview")
                .put("apiVersion", "authorization.k8s.io/" + settings.version());
        review.putObject("metadata").putNull("creationTimestamp");
        ObjectNode sent = spec;
        if (settings.version().equals("v1beta1") && spec.has("groups")) {
            // v1beta1 has another name for this field.
            sent = spec.deepCopy();
            sent.set("group", sent.remove("groups"));
        }
        review.set("spec", sent);
        review.putObject("status").put("allowed", false);
        JsonNode status = server.review(review, RESPONSE);
        String reason = Trees.text(status, "reason");
        boolean allowed = Trees.flag(status, "allowed");
        if (Trees.flag(status, "denied")) {
            String both = "webhook subject access review returned both allow and deny response";
            return Decision.deny(reason).withError(allowed ? both : "");
        }
        return allowed ? Decision.allow(reason) : Decision.noOpinion(reason);
    }

    @Override
    public Rules rulesFor(UserInfo user, String namespace) {
        return new Rules(
                List.of(),
                List.of(),
                true,
                "webhook authorizer does not support user rule resolution");
    }

    @Override
    public void close() {
        server.close();
    }
}
