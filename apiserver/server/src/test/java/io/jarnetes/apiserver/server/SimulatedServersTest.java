package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests requests for servers whose pods are simulated. */
class SimulatedServersTest {

    private static final Map<String, String> HEADERS =
            Map.of("Authorization", "Bearer admin", "Content-Type", "application/json");
    private static final String SPACE = "/api/v1/namespaces/default/";
    private static final String CONFIGURATIONS =
            "/apis/admissionregistration.k8s.io/v1/%swebhookconfigurations";

    @TempDir Path dir;

    private static final List<List<String>> SERVICE =
            List.of(
                    List.of(
                            "/api/v1/nodes",
                            """
                            {"metadata": {"name": "node-0"}, "status": {"nodeInfo":
                              {"containerRuntimeVersion": "simulated://1"}}}
                            """),
                    List.of(
                            SPACE + "services",
                            """
                            {"metadata": {"name": "hook"}, "spec": {"ports": [{"port": 443}]}}
                            """),
                    List.of(
                            "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
                            """
                            {"metadata": {"name": "hook-1",
                               "labels": {"kubernetes.io/service-name": "hook"}},
                             "addressType": "IPv4", "ports": [{"name": "", "port": 8443}],
                             "endpoints": [{"addresses": ["10.244.0.5"], "nodeName": "node-0"}]}
                            """));

    private static void create(ServedClient client, String path, String body) {
        Eventually.until(
                path,
                () -> {
                    int status = client.call("POST", path, HEADERS, body).status();
                    return status == 201 || status == 409;
                });
    }

    private static void register(ServedClient client, String kind, String service) {
        create(
                client,
                CONFIGURATIONS.formatted(kind),
                """
                {"metadata": {"name": "policy"}, "webhooks": [{"name": "%s.example.com",
                 "clientConfig": {"service": {"name": "%s", "namespace": "default", "path": "/check"}},
                 "sideEffects": "None", "admissionReviewVersions": ["v1"],
                 "rules": [{"operations": ["CREATE"], "apiGroups": [""],
                            "apiVersions": ["v1"], "resources": ["podtemplates"]}]}]}
                """
                        .formatted(kind, service));
    }

    private static void patch(ServedClient client, String kind, String patch) throws Exception {
        Map<String, String> headers = new HashMap<>(HEADERS);
        headers.put("Content-Type", "application/strategic-merge-patch+json");
        ServedClient.Reply reply =
                client.call("PATCH", CONFIGURATIONS.formatted(kind) + "/policy", headers, patch);
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    }

    /** Waits until a checked write gets this status, and this text in its body or warning. */
    private static void awaitWrite(ServedClient client, int status, String text) {
        String body =
                """
                {"metadata": {"generateName": "a"},
                 "template": {"spec": {"containers": [{"name": "c", "image": "i"}]}}}
                """;
        Eventually.until(
                status + " with " + text,
                () -> {
                    ServedClient.Reply reply =
                            client.call("POST", SPACE + "podtemplates", HEADERS, body);
                    String said = reply.body() + reply.headers().getOrDefault("warning", "");
                    return reply.status() == status && said.replace("\\\"", "'").contains(text);
                });
    }

    @Test
    void simulatedWebhooksObeyTheirFailurePolicyUntilTheyAreAnnotated() throws Exception {
        try (ServedApi api = new ServedApi(dir, "--simulated-nodes=node-0");
                ServedClient client = new ServedClient(api.url())) {
            for (List<String> each : SERVICE) {
                create(client, each.getFirst(), each.getLast());
            }
            String why = "the pods of service 'hook' are simulated and run no server";
            String skip =
                    "{\"metadata\": {\"annotations\": {\"jarnetes.io/skip-webhooks\": \"%s\"}}}";
            for (String kind : List.of("mutating", "validating")) {
                register(client, kind, "hook");
                String refusal =
                        ("Internal error occurred: failed calling webhook '%1$s.example.com': failed"
                                        + " to call webhook: Post"
                                        + " 'https://hook.default.svc:443/check?timeout=10s': %2$s. Starting"
                                        + " with --kube-apiserver-arg=skip-simulated-webhooks=true"
                                        + " skips all such webhooks. To skip only this configuration,"
                                        + " run: kubectl annotate --overwrite %1$swebhookconfiguration"
                                        + " policy jarnetes.io/skip-webhooks=true\"")
                                .formatted(kind, why);
                String skipped = "'" + kind + ".example.com' was skipped: " + why;
                awaitWrite(client, 500, refusal);
                patch(client, kind, skip.formatted("true"));
                awaitWrite(client, 201, skipped);
                patch(client, kind, skip.formatted("false"));
                awaitWrite(client, 500, refusal);
                patch(
                        client,
                        kind,
                        "{\"webhooks\": [{\"name\": \"%s.example.com\", \"failurePolicy\": \"Ignore\"}]}"
                                .formatted(kind));
                awaitWrite(client, 201, skipped);
            }
        }
    }

    @Test
    void theFlagSkipsAWebhookBeforeItHasPodsButNotWithoutItsService() throws Exception {
        try (ServedApi api =
                        new ServedApi(
                                dir, "--simulated-nodes=node-0", "--skip-simulated-webhooks=true");
                ServedClient client = new ServedClient(api.url())) {
            register(client, "validating", "new");
            awaitWrite(client, 500, "service 'new' not found\"");
            create(
                    client,
                    SPACE + "services",
                    """
                    {"metadata": {"name": "new"},
                     "spec": {"selector": {"a": "b"}, "ports": [{"port": 443}]}}
                    """);
            awaitWrite(client, 201, "was skipped: no endpoints available for service 'new'");
        }
    }

    @Test
    void metricsComeFromAnnotationsAlsoWhenMetricsServerIsInstalled() throws Exception {
        try (ServedApi api =
                        new ServedApi(
                                dir,
                                "--simulated-nodes=node-0",
                                "--disable-admission-plugins=ServiceAccount");
                ServedClient client = new ServedClient(api.url())) {
            for (List<String> each : SERVICE) {
                create(client, each.getFirst(), each.getLast());
            }
            String pod =
                    """
                    {"metadata": {"name": "p", "labels": {"a": "b"}, "annotations":
                       {"jarnetes.io/cpu-usage": "251m", "jarnetes.io/memory-usage": "much"}},
                     "spec": {"nodeName": "node-0", "containers":
                       [{"name": "c", "image": "i"}, {"name": "d", "image": "i"}]},
                     "status": {"containerStatuses": [{"name": "c", "state": {"running": {}}},
                       {"name": "d", "state": {"running": {}}}]}}
                    """;
            create(client, SPACE + "pods", pod);
            String path = "/apis/metrics.k8s.io/v1beta1";
            String pods = path + "/namespaces/default/pods";
            assertThat(client.call("GET", pods + "/p", HEADERS, "").status()).isEqualTo(404);
            assertThat(client.call("PUT", SPACE + "pods/p/status", HEADERS, pod).status())
                    .isEqualTo(200);
            assertThat(client.call("GET", pods + "?labelSelector=a%3Dc", HEADERS, "").body())
                    .contains("\"items\":[]");
            assertThat(client.call("DELETE", pods + "/p", HEADERS, "").status()).isEqualTo(405);

            String services = "/apis/apiregistration.k8s.io/v1/apiservices";
            create(
                    client,
                    services,
                    """
                    {"metadata": {"name": "v1beta1.metrics.k8s.io"}, "spec": {
                     "group": "metrics.k8s.io", "version": "v1beta1", "insecureSkipTLSVerify": true,
                     "service": {"name": "hook", "namespace": "default"},
                     "groupPriorityMinimum": 100, "versionPriority": 100}}
                    """);
            String service = services + "/v1beta1.metrics.k8s.io";
            Eventually.until(
                    "the API is available",
                    () -> client.call("GET", service, HEADERS, "").body().contains("Simulated"));
            assertThat(client.call("GET", path, HEADERS, "").body())
                    .contains("PodMetrics", "NodeMetrics");
            ServedClient.Reply reply = client.call("GET", pods + "/p", HEADERS, "");
            assertThat(reply.body()).contains("\"125m\"", "\"126m\"", "\"512Ki\"");
            assertThat(reply.headers().get("warning")).contains("jarnetes.io/memory-usage");
        }
    }

    /** The API must count as available, because otherwise no namespace could be deleted. */
    @Test
    void simulatedAggregatedApisHaveNoResources() throws Exception {
        try (ServedApi api = new ServedApi(dir, "--simulated-nodes=node-0");
                ServedClient client = new ServedClient(api.url())) {
            for (List<String> each : SERVICE) {
                create(client, each.getFirst(), each.getLast());
            }
            String services = "/apis/apiregistration.k8s.io/v1/apiservices";
            create(
                    client,
                    services,
                    """
                    {"metadata": {"name": "v1.metrics.example.com"}, "spec": {
                     "group": "metrics.example.com", "version": "v1", "insecureSkipTLSVerify": true,
                     "service": {"name": "hook", "namespace": "default"},
                     "groupPriorityMinimum": 100, "versionPriority": 100}}
                    """);
            String service = services + "/v1.metrics.example.com";
            Eventually.until(
                    "the API is available",
                    () -> client.call("GET", service, HEADERS, "").body().contains("Simulated"));
            String path = "/apis/metrics.example.com/v1";
            Eventually.until(
                    "discovery", () -> client.call("GET", path, HEADERS, "").status() == 200);
            assertThat(client.call("GET", path, HEADERS, "").body()).contains("\"resources\":[]");
            ServedClient.Reply reply = client.call("GET", path + "/nodes", HEADERS, "");
            assertThat(reply.status()).isEqualTo(501);
            assertThat(reply.body())
                    .contains("the pods of service \\\"hook\\\" are simulated and run no server");
        }
    }
}
