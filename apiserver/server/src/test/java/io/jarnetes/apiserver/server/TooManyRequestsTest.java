package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer.Answer;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Scrape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a user whose priority level has a single seat, which a slow authorization webhook keeps
 * occupied.
 */
@Timeout(60)
class TooManyRequestsTest {

    private static final String FLOWS = "/apis/flowcontrol.apiserver.k8s.io/v1/";
    private static final String LEVEL =
            """
            {"metadata":{"name":"jail"},"spec":{"type":"Limited","limited":{
             "nominalConcurrencyShares":0,"borrowingLimitPercent":0,
             "limitResponse":{"type":"Reject"}}}}
            """;
    private static final String SCHEMA =
            """
            {"metadata":{"name":"jail"},"spec":{"matchingPrecedence":50,
             "priorityLevelConfiguration":{"name":"jail"},"rules":[{
              "subjects":[{"kind":"User","user":{"name":"eve"}}],
              "nonResourceRules":[{"verbs":["*"],"nonResourceURLs":["*"]}]}]}}
            """;

    @TempDir Path dir;

    private static ServedClient.Reply call(
            ServedClient client, String token, String method, String path, String body)
            throws IOException, InterruptedException {
        Map<String, String> headers =
                body.isEmpty()
                        ? Map.of("Authorization", "Bearer " + token)
                        : Map.of(
                                "Authorization",
                                "Bearer " + token,
                                "Content-Type",
                                "application/json");
        return client.call(method, path, headers, body);
    }

    @Test
    void excessRequestsGetRetryAfter() throws Exception {
        CountDownLatch open = new CountDownLatch(1);
        LoopbackServer hook =
                new LoopbackServer(question -> {
                    try {
                        open.await();
                    } catch (InterruptedException e) {
                        return new Answer(500, "");
                    }
                    return new Answer(200, "{\"status\":{\"allowed\":true}}");
                });
        Path config =
                Files.writeString(
                        dir.resolve("authorization.yaml"),
                        """
                        apiVersion: apiserver.config.k8s.io/v1
                        kind: AuthorizationConfiguration
                        authorizers:
                        - type: Webhook
                          name: hook
                          webhook:
                            timeout: 30s
                            subjectAccessReviewVersion: v1
                            failurePolicy: Deny
                            connectionInfo: {type: KubeConfigFile, kubeConfigFile: %s}
                        """
                                .formatted(hook.kubeconfig(dir.resolve("hook"))));
        try (hook;
                ServedApi api = new ServedApi(dir, "--authorization-config=" + config);
                ServedClient client = new ServedClient(api.url());
                ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            Eventually.until(
                    "ready", () -> call(client, "admin", "GET", "/readyz", "").status() == 200);
            call(client, "admin", "POST", FLOWS + "flowschemas", SCHEMA);
            Eventually.until(
                    "the schema without a level",
                    () ->
                            call(client, "admin", "GET", FLOWS + "flowschemas/jail", "")
                                    .body()
                                    .contains("but there is no such object"));
            call(client, "admin", "POST", FLOWS + "prioritylevelconfigurations", LEVEL);
            Eventually.until(
                    "the priority level of the schema",
                    () ->
                            call(client, "admin", "GET", FLOWS + "flowschemas/jail", "")
                                    .body()
                                    .contains("and it exists"));
            Future<ServedClient.Reply> first =
                    executor.submit(() -> call(client, "eve", "GET", "/version", ""));
            Eventually.until("the first request at the webhook", () -> !hook.asked().isEmpty());
            ServedClient.Reply second = call(client, "eve", "GET", "/version", "");
            open.countDown();
            assertThat(second.status()).isEqualTo(429);
            assertThat(second.body()).isEqualTo("Too many requests, please try again later.\n");
            assertThat(second.headers())
                    .containsEntry("retry-after", "1")
                    .containsKeys(
                            "x-kubernetes-pf-flowschema-uid", "x-kubernetes-pf-prioritylevel-uid");
            assertThat(first.get().status()).isEqualTo(200);
            assertThat(call(client, "admin", "GET", "/metrics", "").body())
                    .contains(
                            "apiserver_flowcontrol_rejected_requests_total{flow_schema=\"jail\",priority_level=\"jail\",reason=\"concurrency-limit\"} 1");
            Scrape scrape = new Scrape(call(client, "admin", "GET", "/metrics", "").body());
            assertThat(scrape.sum("apiserver_request_terminations_total", "code=429", "verb=GET"))
                    .isEqualTo(1);
            assertThat(scrape.sum("apiserver_request_total", "code=429")).isEqualTo(1);
            assertThat(scrape.sum("rest_client_requests_total", "code=200")).isEqualTo(1);
        }
    }
}
