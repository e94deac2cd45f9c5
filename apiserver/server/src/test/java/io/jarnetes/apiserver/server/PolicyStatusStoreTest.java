package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the warnings about types that a policy's status gets when its generation is observed. */
@Timeout(60)
class PolicyStatusStoreTest {

    private static final String POLICIES =
            "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies";
    private static final String POLICY =
            """
            metadata: {name: p}
            spec:
              paramKind: {apiVersion: v1, kind: ConfigMap}
              matchConstraints:
                resourceRules:
                - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [replicasets, deployments]}
                - {apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [pods]}
              variables:
              - {name: wanted, expression: object.spec.replicas}
              validations:
              - expression: variables.wanted <= int(params.data.most)
              - expression: object.replicas > 1
              - expression: "!object.spec.paused"
                messageExpression: string(params.most)
            """;

    @TempDir Path dir;

    /** The {@code status.typeChecking} after the controller has written this one. */
    private JsonNode checked(String written) throws Exception {
        return checked(POLICY, written);
    }

    private JsonNode checked(String policy, String written) throws Exception {
        try (ServedApi api = new ServedApi(dir);
                ServedClient client = new ServedClient(api.url())) {
            assertThat(client.call("POST", POLICIES, headers("application/yaml"), policy).status())
                    .isEqualTo(201);
            String status =
                    "{\"status\":{\"observedGeneration\":1,\"typeChecking\":%s}}"
                            .formatted(written);
            ServedClient.Reply reply =
                    client.call(
                            "PATCH",
                            POLICIES + "/p/status",
                            headers("application/merge-patch+json"),
                            status);
            assertThat(reply.status()).as(reply.body()).isEqualTo(200);
            return new JsonMapper()
                    .readTree(reply.body())
                    .at("/status/typeChecking/expressionWarnings");
        }
    }

    private static Map<String, String> headers(String type) {
        return Map.of("Authorization", "Bearer admin", "Content-Type", type);
    }

    @Test
    void manyLongWarningsStillFitIntoTheObject() throws Exception {
        String misspelt = "  - expression: " + "object.typo || ".repeat(100) + "true\n";
        assertThat(checked(POLICY + misspelt.repeat(10), "{}").toString().length())
                .isBetween(100_000, 110_000);
    }

    @Test
    void expressionsAreCheckedAgainstEachKindThatARuleNames() throws Exception {
        JsonNode warnings = checked("{}");
        assertThat(warnings.findValuesAsString("fieldRef"))
                .containsExactly(
                        "spec.validations[1].expression",
                        "spec.validations[2].expression",
                        "spec.validations[2].messageExpression");
        assertThat(warnings.at("/0/warning").asString())
                .isEqualTo(
                        """
                        apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'
                         | object.replicas > 1
                         | ......^

                        apps/v1, Kind=ReplicaSet: ERROR: <input>:1:7: undefined field 'replicas'
                         | object.replicas > 1
                         | ......^
                        """);
        assertThat(warnings.at("/1/warning").asString())
                .startsWith(
                        "apps/v1, Kind=ReplicaSet: ERROR: <input>:1:13: undefined field 'paused'");
    }

    @Test
    void theWarningsOfUpstreamsControllerStay() throws Exception {
        JsonNode warnings =
                checked(
                        "{\"expressionWarnings\":[{\"fieldRef\":\"spec.validations[0].expression\",\"warning\":\"its own\"}]}");
        assertThat(warnings.findValuesAsString("warning")).containsExactly("its own");
    }
}
