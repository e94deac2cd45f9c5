package io.jarnetes.apiserver.server.admission.webhooks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import io.jarnetes.apiserver.server.reviews.ServiceRoutes;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Refusals that a transcript can't bring about. */
class WebhooksTest {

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
            WebhookCall call = new WebhookCall(clients, TreeCodec.of(Schema.builtIn()));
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
            String bundle =
                    Base64.getEncoder()
                            .encodeToString(
                                    server.certificate().getBytes(StandardCharsets.US_ASCII));
            HookClient client = clients.of(Json.of("url", server.url(), "caBundle", bundle));
            GroupVersionKind kind =
                    new GroupVersionKind("admission.k8s.io", "v1", "AdmissionReview");
            assertThatThrownBy(() -> client.ask(kind, new byte[0], Duration.ofMinutes(1)))
                    .isInstanceOf(HookException.class)
                    .hasMessageContaining(String.valueOf(16 << 20));
        }
    }

    private static HookClients clients() {
        return new HookClients(
                Schema.builtIn(),
                new ServiceRoutes(
                        new FakeListers(), TestNodes.routes(new FakeListers()), new Random(1)),
                (_, _) -> null,
                new Metrics());
    }
}
