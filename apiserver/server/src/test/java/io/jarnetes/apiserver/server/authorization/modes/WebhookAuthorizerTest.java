package io.jarnetes.apiserver.server.authorization.modes;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer.Answer;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the requests to a webhook, and how its responses are used. */
class WebhookAuthorizerTest {

    @TempDir Path dir;
    private volatile Answer answer = new Answer(200, "{\"status\":{\"allowed\":true}}");
    private final LoopbackServer hook = new LoopbackServer(question -> answer);

    @AfterEach
    void close() {
        hook.close();
    }

    private WebhookAuthorizer authorizer(
            String version, String failurePolicy, Duration ttl, String... conditions)
            throws IOException {
        WebhookSettings settings =
                new WebhookSettings(
                        Duration.ofSeconds(5),
                        ttl,
                        ttl,
                        true,
                        true,
                        version,
                        "v1",
                        failurePolicy,
                        "KubeConfigFile",
                        hook.kubeconfig(dir.resolve("hook")),
                        List.of(conditions));
        return new WebhookAuthorizer(
                "w",
                new AuthorizerFile.Webhook(
                        settings,
                        MatchConditions.compile(settings.conditions(), "", new ArrayList<>())),
                new Metrics(),
                Log.none());
    }

    private static Attributes asks(String user, String name) {
        UserInfo who = new UserInfo(user, "7", List.of("g"), Map.of("k", List.of("v")));
        return Attributes.resource(who, "get", "", "v1", "pods", "log", "default", name);
    }

    private static Attributes selects(String verb) {
        UserInfo who = new UserInfo("ann", List.of());
        return new Attributes(
                who,
                verb,
                "",
                "",
                "v1",
                "pods",
                "",
                "",
                true,
                "",
                "spec.nodeName=n",
                "app!=web,!old,size>1");
    }

    @Test
    void reviewsOfCollectionsHaveTheSelectors() throws IOException {
        try (WebhookAuthorizer authorizer = authorizer("v1", "Deny", Duration.ZERO)) {
            authorizer.authorize(selects("list"));
            authorizer.authorize(selects("create"));
        }
        assertThat(hook.asked().get(0).body().replace('"', '\''))
                .contains(
                        "'fieldSelector':{'requirements':[{'key':'spec.nodeName','operator':'In','values':['n']}]}",
                        "'labelSelector':{'requirements':[{'key':'app','operator':'NotIn','values':['web']},{'key':'old','operator':'DoesNotExist'}]}");
        assertThat(hook.asked().get(1).body()).doesNotContain("Selector");
    }

    @Test
    void sendsAReviewAndCachesTheDecision() throws IOException {
        try (WebhookAuthorizer authorizer = authorizer("v1", "Deny", Duration.ofMinutes(1))) {
            assertThat(authorizer.authorize(asks("ann", "p")).allowed()).isTrue();
            assertThat(authorizer.authorize(asks("ann", "p")).allowed()).isTrue();
            assertThat(hook.asked()).hasSize(1);
            assertThat(authorizer.authorize(asks("ann", "q")).allowed()).isTrue();
            assertThat(hook.asked()).hasSize(2);
        }
        assertThat(hook.asked().getFirst().body())
                .isEqualTo(
                        "{\"kind\":\"SubjectAccessReview\",\"apiVersion\":\"authorization.k8s.io/v1\",\"metadata\":{\"creationTimestamp\":null},\"spec\":{\"resourceAttributes\":{\"namespace\":\"default\",\"verb\":\"get\",\"version\":\"v1\",\"resource\":\"pods\",\"subresource\":\"log\",\"name\":\"p\"},\"user\":\"ann\",\"groups\":[\"g\"],\"extra\":{\"k\":[\"v\"]},\"uid\":\"7\"},\"status\":{\"allowed\":false}}");
        try (WebhookAuthorizer old = authorizer("v1beta1", "Deny", Duration.ZERO)) {
            old.authorize(asks("ann", "p"));
            old.authorize(asks("ann", "p"));
        }
        assertThat(hook.asked()).hasSize(4);
        assertThat(hook.asked().getLast().body())
                .contains("authorization.k8s.io/v1beta1", "\"group\":[\"g\"]");
    }

    @Test
    void followsTheWebhooksDecision() throws IOException {
        try (WebhookAuthorizer authorizer = authorizer("v1", "NoOpinion", Duration.ZERO)) {
            answer = new Answer(200, "{\"status\":{\"denied\":true,\"reason\":\"no\"}}");
            assertThat(authorizer.authorize(asks("ann", "p"))).isEqualTo(Decision.deny("no"));
            answer = new Answer(200, "{\"status\":{\"allowed\":false,\"reason\":\"hm\"}}");
            assertThat(authorizer.authorize(asks("ann", "p"))).isEqualTo(Decision.noOpinion("hm"));
            answer = new Answer(200, "{\"status\":{\"allowed\":true,\"denied\":true}}");
            assertThat(authorizer.authorize(asks("ann", "p")).verdict())
                    .isEqualTo(Decision.Verdict.DENY);
        }
    }

    @Test
    void failuresFollowTheFailurePolicy() throws IOException {
        answer = new Answer(400, "");
        try (WebhookAuthorizer closed = authorizer("v1", "Deny", Duration.ofMinutes(1));
                WebhookAuthorizer open = authorizer("v1", "NoOpinion", Duration.ofMinutes(1))) {
            String why = "the server rejected our request for an unknown reason";
            assertThat(closed.authorize(asks("ann", "p")))
                    .isEqualTo(Decision.deny("").withError(why));
            assertThat(open.authorize(asks("ann", "p")))
                    .isEqualTo(Decision.noOpinion("").withError(why));
            answer = new Answer(200, "{\"status\":{\"allowed\":true,\"denied\":\"true\"}}");
            assertThat(closed.authorize(asks("ann", "p")).error())
                    .endsWith("status.denied must be true or false");
            answer = new Answer(200, "{\"kind\":\"Pod\",\"status\":{\"allowed\":true}}");
            assertThat(closed.authorize(asks("ann", "p")).error())
                    .endsWith("kind must be SubjectAccessReview, not Pod");
            answer = new Answer(200, "{\"status\":{\"allowed\":true}}");
            assertThat(closed.authorize(asks("ann", "p")).allowed()).isTrue();
        }
    }

    @Test
    void matchConditionsSkipTheWebhook() throws IOException {
        try (WebhookAuthorizer authorizer =
                authorizer(
                        "v1",
                        "Deny",
                        Duration.ZERO,
                        "has(request.resourceAttributes)",
                        "request.resourceAttributes.namespace == 'default'",
                        "!('g' in request.groups) || request.user != 'bob'")) {
            assertThat(authorizer.authorize(asks("bob", "p"))).isEqualTo(Decision.noOpinion(""));
            assertThat(hook.asked()).isEmpty();
            assertThat(authorizer.authorize(asks("ann", "p")).allowed()).isTrue();
            // A path has no resource, so the first condition is false and decides, whatever the
            // second one does.
            UserInfo ann = new UserInfo("ann", List.of());
            assertThat(authorizer.authorize(Attributes.path(ann, "get", "/version")))
                    .isEqualTo(Decision.noOpinion(""));
            assertThat(hook.asked()).hasSize(1);
        }
        try (WebhookAuthorizer authorizer =
                authorizer("v1", "Deny", Duration.ZERO, "request.extra['none'][0] == 'x'")) {
            assertThat(authorizer.authorize(asks("ann", "p")))
                    .isEqualTo(Decision.deny("").withError("no such key: none"));
        }
    }
}
