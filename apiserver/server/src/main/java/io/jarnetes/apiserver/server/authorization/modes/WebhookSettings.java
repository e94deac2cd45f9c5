package io.jarnetes.apiserver.server.authorization.modes;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoDuration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * {@code WebhookConfiguration}: a server that decides on permissions. Absent texts are empty.
 *
 * @param timeout of one call; null where none was given, as for the TTLs
 * @param cacheAuthorized whether positive answers are remembered at all
 * @param version of the SubjectAccessReviews that the server gets: v1 or v1beta1
 * @param conditionVersion of the SubjectAccessReviews that conditions see
 * @param failurePolicy what counts when the server can't be asked: NoOpinion or Deny
 * @param connection KubeConfigFile or InClusterConfig
 * @param kubeconfig null for none
 * @param conditions which must all be true for the server to be asked
 */
public record WebhookSettings(
        @Nullable Duration timeout,
        @Nullable Duration authorizedTtl,
        @Nullable Duration unauthorizedTtl,
        boolean cacheAuthorized,
        boolean cacheUnauthorized,
        String version,
        String conditionVersion,
        String failurePolicy,
        String connection,
        @Nullable Path kubeconfig,
        List<String> conditions) {

    static final Duration AUTHORIZED = Duration.ofMinutes(5);
    static final Duration UNAUTHORIZED = Duration.ofSeconds(30);

    /** The settings of {@code --authorization-webhook-*}. */
    public static WebhookSettings of(
            Path kubeconfig, String version, Duration authorizedTtl, Duration unauthorizedTtl) {
        return new WebhookSettings(
                Duration.ofSeconds(30),
                authorizedTtl,
                unauthorizedTtl,
                true,
                true,
                version,
                "v1",
                "NoOpinion",
                "KubeConfigFile",
                kubeconfig,
                List.of());
    }

    /**
     * @throws IllegalArgumentException for an invalid duration
     */
    static WebhookSettings of(JsonNode tree) {
        JsonNode connection = tree.path("connectionInfo");
        String file = Trees.text(connection, "kubeConfigFile");
        Duration authorized = duration(tree, "authorizedTTL");
        Duration unauthorized = duration(tree, "unauthorizedTTL");
        return new WebhookSettings(
                duration(tree, "timeout"),
                authorized == null ? AUTHORIZED : authorized,
                unauthorized == null ? UNAUTHORIZED : unauthorized,
                tree.path("cacheAuthorizedRequests").asBoolean(true),
                tree.path("cacheUnauthorizedRequests").asBoolean(true),
                Trees.text(tree, "subjectAccessReviewVersion"),
                Trees.text(tree, "matchConditionSubjectAccessReviewVersion"),
                Trees.text(tree, "failurePolicy"),
                Trees.text(connection, "type"),
                file.isEmpty() ? null : Path.of(file),
                Trees.items(tree, "matchConditions").stream()
                        .map(each -> Trees.text(each, "expression"))
                        .toList());
    }

    private static @Nullable Duration duration(JsonNode tree, String field) {
        String text = Trees.text(tree, field);
        Duration found = text.isEmpty() ? Duration.ZERO : GoDuration.parse(text);
        return found.isZero() ? null : found;
    }
}
