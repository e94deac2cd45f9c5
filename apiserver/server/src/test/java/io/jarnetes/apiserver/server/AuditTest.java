package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Permissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which events are recorded. {@code testdata/audit/events.txt} has the lines that
 * kube-apiserver 1.36.2 writes for the same requests under the same policy, without the parts that
 * are different each time.
 */
@Timeout(60)
class AuditTest {

    private static final String POLICY =
            """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: ["RequestReceived"]
            rules:
            - level: None
              users: ["system:apiserver"]
            - level: RequestResponse
              resources: [{group: "", resources: ["configmaps"]}]
            - level: Request
              resources: [{group: "", resources: ["secrets"]}]
            - level: Metadata
            """;
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir Path dir;

    private record Request(String method, String path, Map<String, String> headers, String body) {}

    private static Request request(String method, String path, String body, String... headers) {
        Map<String, String> all = new TreeMap<>();
        all.put("User-Agent", "curl/7.88.1");
        all.put("Authorization", "Bearer admin");
        if (!body.isEmpty()) {
            all.put("Content-Type", "application/json");
        }
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        all.values().remove("");
        return new Request(method, path, all, body);
    }

    private static final List<Request> REQUESTS =
            List.of(
                    request("POST", MAPS, "{\"metadata\":{\"name\":\"a\"},\"data\":{\"x\":\"y\"}}"),
                    request("GET", MAPS + "/a", ""),
                    request(
                            "PATCH",
                            MAPS + "/a",
                            "{\"data\":{\"x\":\"z\"}}",
                            "Content-Type",
                            "application/merge-patch+json"),
                    request("DELETE", MAPS + "/a", ""),
                    request(
                            "POST",
                            "/api/v1/namespaces/default/secrets",
                            "{\"metadata\":{\"name\":\"a\"},\"data\":{\"x\":\"eQ==\"}}"),
                    request("GET", MAPS + "/none", ""),
                    request("GET", MAPS + "?watch=1&timeoutSeconds=1", ""),
                    request("GET", "/version", ""),
                    request("GET", "/api/v1/namespaces", ""),
                    request("GET", "/api/v1/pods", "", "Authorization", ""),
                    request("GET", "/api/v1/pods", "", "Authorization", "Bearer no"),
                    request(
                            "GET",
                            "/api/v1/pods",
                            "",
                            "Impersonate-User",
                            "bob",
                            "Impersonate-Group",
                            "g"),
                    request("GET", "/api/v1/pods?timeout=abc", ""));

    @Test
    void writesTheSameEventsAsUpstream() throws Exception {
        Path policy = Files.writeString(dir.resolve("policy.yaml"), POLICY);
        Path log = dir.resolve("logs/audit.log");
        List<String> expected = Files.readAllLines(Path.of("src/test/testdata/audit/events.txt"));
        try (ServedApi api =
                        new ServedApi(
                                dir, "--audit-policy-file=" + policy, "--audit-log-path=" + log);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "ready",
                    () ->
                            client.call(
                                                    "GET",
                                                    "/readyz",
                                                    Map.of("Authorization", "Bearer admin"),
                                                    "")
                                            .status()
                                    == 200);
            int seen = 0;
            for (Request each : REQUESTS) {
                client.call(each.method, each.path, each.headers, each.body);
                int before = seen;
                int more = each.path.contains("watch=1") ? 2 : 1;
                Eventually.until("its events", () -> lines(log).size() == before + more);
                seen += more;
            }
        }
        assertThat(lines(log)).containsExactlyElementsOf(expected);
        assertThat(Permissions.isPrivate(log)).isTrue();
    }

    @Test
    void blockingStrictRejectsRequestsItCannotAudit() throws Exception {
        Path policy = Files.writeString(dir.resolve("policy.yaml"), POLICY.replace("omit", "#"));
        AtomicInteger status = new AtomicInteger(200);
        try (LoopbackServer hook =
                new LoopbackServer(question -> new LoopbackServer.Answer(status.get(), ""))) {
            Path kubeconfig = hook.kubeconfig(dir.resolve("hook"));
            try (ServedApi api =
                            new ServedApi(
                                    dir,
                                    "--audit-policy-file=" + policy,
                                    "--audit-webhook-config-file=" + kubeconfig,
                                    "--audit-webhook-initial-backoff=1ms",
                                    "--audit-webhook-mode=blocking-strict");
                    ServedClient client = new ServedClient(api.url())) {
                Map<String, String> admin = Map.of("Authorization", "Bearer admin");
                assertThat(client.call("GET", "/version", admin, "").status()).isEqualTo(200);
                // The last event is written after the response.
                Eventually.until(
                        "its events",
                        () ->
                                hook.asked()
                                        .getLast()
                                        .body()
                                        .contains("\"stage\":\"ResponseComplete\""));
                assertThat(hook.asked().getLast().body()).startsWith("{\"kind\":\"EventList\",");
                status.set(400);
                assertThat(client.call("GET", "/version", admin, ""))
                        .returns(500, ServedClient.Reply::status)
                        .returns(
                                "Internal Server Error: \"/version\": failed to store audit"
                                        + " event\n",
                                ServedClient.Reply::body);
            }
        }
    }

    private static List<String> lines(Path log) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> !line.contains("\"requestURI\":\"/readyz\""))
                .map(line ->
                        line.replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "<uid>")
                                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z", "<time>")
                                .replaceAll(
                                        "\"resourceVersion\":\"\\d+\"",
                                        "\"resourceVersion\":\"<rv>\""))
                .toList();
    }
}
