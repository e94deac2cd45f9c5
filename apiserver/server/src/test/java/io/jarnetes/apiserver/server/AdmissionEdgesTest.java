package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What transcripts can't show of admission, because it needs etcd or the audit log. */
@Timeout(120)
class AdmissionEdgesTest {

    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final String FAILURE = "validation.policy.admission.k8s.io/validation_failure";
    private static final String NAMED = "{'metadata':{'name':'a'}}";

    @TempDir Path dir;
    private final FakeEtcdKv etcd = new FakeEtcdKv();

    @Test
    void anObjectWhoseNamespaceIsGoneCanBeUpdated() throws Exception {
        String maps = "/api/v1/namespaces/a/configmaps";
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            api.ok("POST", "/api/v1/namespaces", NAMED);
            api.ok("POST", maps, NAMED);
            etcd.delete("/registry/namespaces/a");
            Eventually.until(
                    "a refused create", () -> api.call("POST", maps, NAMED).status() == 404);
            api.ok("MERGE", maps + "/a", "{'data':{'k':'v'}}");
        }
    }

    @Test
    void theAuditLogHasTheFirstFiftyFailures() throws Exception {
        Path log = dir.resolve("audit.log");
        Path rules =
                Files.writeString(
                        dir.resolve("audit.yaml"),
                        "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata, verbs: [create]}]}");
        try (ReadyApi api =
                new ReadyApi(
                        dir, etcd, "--audit-policy-file=" + rules, "--audit-log-path=" + log)) {
            api.ok(
                    "POST",
                    ADMISSION + "validatingadmissionpolicies",
                    """
                    {'metadata':{'name':'a'},'spec':{'validations':[%s],
                     'matchConstraints':{'resourceRules':[{'apiGroups':[''],'apiVersions':['v1'],
                      'operations':['CREATE'],'resources':['secrets']}]}}}
                    """
                            .formatted(
                                    String.join(
                                            ",",
                                            Collections.nCopies(51, "{'expression':'false'}"))));
            api.ok(
                    "POST",
                    ADMISSION + "validatingadmissionpolicybindings",
                    "{'metadata':{'name':'a'},'spec':{'policyName':'a','validationActions':['Audit']}}");
            Eventually.until(
                    "an audited failure",
                    () -> {
                        api.ok("POST", "/api/v1/namespaces/default/secrets?dryRun=All", NAMED);
                        return Files.readString(log).contains(FAILURE);
                    });
        }
        String line =
                Files.readAllLines(log).stream()
                        .filter(each -> each.contains(FAILURE))
                        .findFirst()
                        .orElseThrow();
        JsonNode event = JsonMapper.shared().readTree(line);
        JsonNode failures =
                JsonMapper.shared().readTree(event.path("annotations").path(FAILURE).asString());
        assertThat(failures.valueStream().map(each -> each.path("expressionIndex").asInt()))
                .containsExactlyElementsOf(IntStream.range(0, 50).boxed().toList());
    }
}
