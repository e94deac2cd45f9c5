package io.jarnetes.apiserver.server.admission.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.matching.Match;
import io.jarnetes.apiserver.server.admission.matching.ResourceVersion;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.nodes.TestNodes;
import io.jarnetes.apiserver.server.reviews.HookClient;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.apiserver.server.reviews.Redirects;
import io.jarnetes.apiserver.server.reviews.Redirects.Redirect;
import io.jarnetes.apiserver.server.reviews.ServiceRoutes;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer.Answer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer.Question;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Refusals that a transcript can't bring about. */
class WebhooksTest {

    private static final GroupVersionKind REVIEW =
            new GroupVersionKind("admission.k8s.io", "v1", "AdmissionReview");

    private final AdmissionAttributes dryRun =
            new AdmissionAttributes(
                    Operation.CREATE,
                    "",
                    "v1",
                    "Secret",
                    "secrets",
                    "",
                    "ns",
                    "s",
                    Trees.object(),
                    null,
                    null,
                    true,
                    UserInfo.loopback(),
                    warning -> {},
                    (key, value) -> {});

    /** Only configurations that were stored as v1beta1 can say so. */
    @Test
    void aDryRunIsRefusedForAWebhookWithSideEffects() {
        Webhook webhook =
                Webhook.read(FakeListers.object("{'webhooks':[{'name':'w','sideEffects':'Some'}]}"))
                        .getFirst();
        GroupVersionKind kind = new GroupVersionKind("", "v1", "Secret");
        VersionedRequest request =
                new VersionedRequest(
                        dryRun,
                        new Match(new ResourceVersion("", "v1", "secrets"), kind, kind),
                        null,
                        null);
        try (HookClients clients = clients()) {
            WebhookCall call = new WebhookCall(clients, TreeCodec.of(Schema.builtIn()), false);
            assertThatThrownBy(() -> call.ask(webhook, request, false))
                    .hasMessage("admission webhook \"w\" does not support dry run");
        }
    }

    @Test
    void nothingIsAdmittedBeforeTheConfigurationsAreKnown() {
        // The request's deadline ends the wait in this way.
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> Webhooks.current(new Catalog<>(Webhook::read), dryRun))
                    .hasMessageEndingWith("not yet ready to handle request");
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void anOversizedAnswerIsAFailure() throws HookException {
        try (LoopbackServer server =
                        new LoopbackServer(question ->
                                new LoopbackServer.Answer(200, "{}" + " ".repeat(17 << 20)));
                HookClients clients = clients()) {
            HookClient client =
                    clients.of(Json.of("url", server.url(), "caBundle", bundle(server)));
            assertThatThrownBy(() -> client.ask(REVIEW, new byte[0], Duration.ofMinutes(1)))
                    .isInstanceOf(HookException.class)
                    .hasMessageContaining(String.valueOf(16 << 20));
        }
    }

    @Test
    void aUrlIsReadAsGoReadsIt() throws HookException {
        try (LoopbackServer server = new LoopbackServer(_ -> new Answer(200, "{}"));
                HookClients clients = clients()) {
            String url = server.url().replace("https", "HTTPS") + "/a b/x/../[c]%3F/?#";
            clients.of(Json.of("url", url, "caBundle", bundle(server)))
                    .ask(REVIEW, new byte[] {'x'}, Duration.ofMinutes(1));
            assertThat(server.asked()).containsExactly(new Question("POST", "/a b/[c]?", "", "x"));
        }
    }

    @Test
    void aRedirectAndARetryAfterLeadToTheVerdict() throws HookException {
        Iterator<Answer> answers =
                List.of(
                                new Answer(503, "", Map.of("Retry-After", "0")),
                                new Answer(307, "", Map.of("Location", "v/")),
                                new Answer(200, "{\"response\":{\"uid\":\"1\"}}"))
                        .iterator();
        try (LoopbackServer server = new LoopbackServer(_ -> answers.next());
                HookClients clients = clients()) {
            HookClient client =
                    clients.of(Json.of("url", server.url() + "/v", "caBundle", bundle(server)));
            assertThat(
                            client.ask(REVIEW, new byte[] {'x'}, Duration.ofMinutes(1))
                                    .at("/response/uid")
                                    .asString())
                    .isEqualTo("1");
            assertThat(server.asked().getLast()).isEqualTo(new Question("POST", "/v/", "", "x"));
        }
    }

    @Test
    void redirectsOfAServiceKeepItsRouteAndItsName() throws HookException {
        Queue<Answer> answers = new ConcurrentLinkedQueue<>();
        try (LoopbackServer server = new LoopbackServer("hook.ns.svc", _ -> answers.remove());
                HookClients clients =
                        clients((_, _) ->
                                new Redirect(
                                        URI.create(server.url()).getPort(),
                                        server.certificate()))) {
            answers.add(new Answer(308, "", Map.of("Location", "https://hook.ns.svc/b")));
            answers.add(new Answer(307, "", Map.of("Location", server.url() + "/c")));
            answers.add(new Answer(200, "{}"));
            clients.of(Json.of("service", Json.of("namespace", "ns", "name", "hook")))
                    .ask(REVIEW, new byte[0], Duration.ofMinutes(1));
            assertThat(server.asked()).extracting(Question::path).containsExactly("/", "/b", "/c");
        }
    }

    private static String bundle(LoopbackServer server) {
        return Base64.getEncoder()
                .encodeToString(server.certificate().getBytes(StandardCharsets.US_ASCII));
    }

    private static HookClients clients() {
        return clients((_, _) -> null);
    }

    private static HookClients clients(Redirects redirects) {
        return new HookClients(
                Schema.builtIn(),
                new ServiceRoutes(
                        new FakeListers(), TestNodes.routes(new FakeListers()), new Random(1)),
                redirects,
                new Metrics());
    }

    private static String failureFor(int status, String body) throws HookException {
        try (LoopbackServer server = new LoopbackServer(_ -> new Answer(status, body));
                HookClients clients = clients()) {
            HookClient client =
                    clients.of(Json.of("url", server.url(), "caBundle", bundle(server)));
            return String.valueOf(
                    catchThrowableOfType(
                                    HookException.class,
                                    () -> client.ask(REVIEW, new byte[0], Duration.ofMinutes(1)))
                            .getMessage());
        }
    }

    @Test
    void aLongAnswerIsCutInAnError() throws HookException {
        String page = "x".repeat(5_000_000);
        assertThat(failureFor(500, page))
                .isEqualTo(
                        "an error on the server (\"%s\") has prevented the request from succeeding",
                        "x".repeat(2048));
        assertThat(
                        failureFor(
                                500,
                                "{\"apiVersion\":\"v1\",\"kind\":\"Status\",\"message\":\""
                                        + page
                                        + "\"}"))
                .isEqualTo("x".repeat(16_384) + "...");
        assertThat(failureFor(200, "{\"apiVersion\":\"v1\",\"kind\":\"" + page + "\"}"))
                .hasSizeLessThan(17_000);
    }

    @Test
    void aLongDenialIsCut() {
        Object causes = Collections.nCopies(10_000, Json.of("message", "m".repeat(1_000)));
        ObjectNode response =
                Json.of(
                        "status",
                        Json.of(
                                "message",
                                "x".repeat(5_000_000),
                                "details",
                                Json.of("causes", causes)));
        assertThat(Denial.of("w", response).status().toString()).hasSizeLessThan(60_000);
    }
}
