package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests what audit events say about webhooks. */
class WebhookAuditTest {

    private static final Map<String, String> HEADERS =
            Map.of("Authorization", "Bearer admin", "Content-Type", "application/json");
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir Path dir;

    private static String configuration(String kind, String name, String url, String ca) {
        return """
        {"metadata": {"name": "%s"}, "webhooks": [{"name": "%s.example.com",
         "clientConfig": {"url": "%s", "caBundle": "%s"}, "sideEffects": "None",
         "failurePolicy": "Ignore", "admissionReviewVersions": ["v1"],
         "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"],
                    "resources": ["configmaps"]}]}]}
        """
                .formatted(name, kind, url, ca);
    }

    @Test
    void annotationsNameTheWebhooksAndTheirPatches() throws Exception {
        Path policy =
                Files.writeString(
                        dir.resolve("policy.yaml"),
                        """
                        apiVersion: audit.k8s.io/v1
                        kind: Policy
                        omitStages: [RequestReceived]
                        rules: [{level: Request, resources: [{group: "", resources: [configmaps]}]}]
                        """);
        Path log = dir.resolve("audit.log");
        try (HookServer hook = new HookServer();
                ServedApi api =
                        new ServedApi(
                                dir, "--audit-policy-file=" + policy, "--audit-log-path=" + log);
                ServedClient client = new ServedClient(api.url())) {
            hook.answer(
                    "/change",
                    "{\"response\":{\"uid\":\"$uid\",\"allowed\":true,\"auditAnnotations\":{\"why\":\"so\"},"
                            + "\"patch\":[{\"op\":\"add\",\"path\":\"/data\",\"value\":{\"a\":\"b\"}}]}}");
            String group = "/apis/admissionregistration.k8s.io/v1/";
            Eventually.until(
                    "both webhook configurations",
                    () -> {
                        int one =
                                client.call(
                                                "POST",
                                                group + "mutatingwebhookconfigurations",
                                                HEADERS,
                                                configuration(
                                                        "m",
                                                        "c",
                                                        hook.url() + "/change",
                                                        hook.bundle()))
                                        .status();
                        int other =
                                client.call(
                                                "POST",
                                                group + "validatingwebhookconfigurations",
                                                HEADERS,
                                                configuration(
                                                        "v", "c", hook.refusing(), hook.bundle()))
                                        .status();
                        return one == 409 && other == 409;
                    });
            Eventually.until(
                    "the webhooks to be called",
                    () -> {
                        client.call(
                                "POST", MAPS, HEADERS, "{\"metadata\":{\"generateName\":\"a\"}}");
                        return !hook.calls().isEmpty() && annotations(log).contains("failed-open");
                    });
        }
        assertThat(annotations(log))
                .contains("\"m.example.com/why\":\"so\"")
                .contains(
                        "\"mutation.webhook.admission.k8s.io/round_0_index_0\":\"{\\\"configuration\\\":\\\"c\\\",\\\"webhook\\\":\\\"m.example.com\\\",\\\"mutated\\\":true}\"")
                .contains("\"patch.webhook.admission.k8s.io/round_0_index_0\":")
                .contains(
                        "\"failed-open.validating.webhook.admission.k8s.io/round_0_index_0\":\"v.example.com\"");
    }

    private static String annotations(Path log) throws IOException {
        String last = Files.readAllLines(log).getLast();
        return JsonMapper.shared().readTree(last).path("annotations").toString();
    }
}
