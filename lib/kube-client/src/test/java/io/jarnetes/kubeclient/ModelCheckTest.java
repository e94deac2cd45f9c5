package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class ModelCheckTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    POST | api/v1/pods | {spec: {containers: [{imag: a}]}} | [0].imag: unknown
                    POST | api/v1/pods | {spec: {containers: {}}} | expected List, found {}
                    POST | api/v1/pods | {spec: {hostPID: "true"}} | expected Boolean
                    POST | api/v1/pods | {spec: {overhead: {cpu: []}}} | .cpu: expected Quantity
                    PUT | api/v1/nodes/a | {metadata: {labels: {a: 1}}} | .a: expected String
                    PUT | apis/batch/v1/jobs/a/status | {status: {ready: "3"}} | expected Integer
                    PUT | apis/batch/v1/jobs/a/status | {status: {ready: 3000000000}} | expected Integer
                    PUT | apis/apps/v1/deployments/a/scale | {spec: {paused: true}} | .paused: unknown
                    POST | api/v1/pods/a/binding | {target: {node: a}} | .target.node: unknown
                    POST | api/v1/pods/a/eviction | {deleteOptions: {grace: 1}} | .grace: unknown
                    POST | api/v1/events | {note: a} | .note: unknown
                    POST | apis/events.k8s.io/v1/events | {message: a} | .message: unknown
                    DELETE | api/v1/pods/a | {preconditions: {id: a}} | .id: unknown
                    MERGE | api/v1/nodes/a | {spec: {taint: null}} | .taint: unknown
                    MERGE | api/v1/nodes/a | {spec: {$patch: replace}} | .$patch: unknown
                    STRATEGIC | api/v1/nodes/a | {$deleteFromPrimitiveList/x: []} | /x: unknown
                    APPLY | api/v1/nodes/a | {spec: a} | expected NodeSpec
                    POST | apis/apps/v1/pods | {} | unknown resource apps/v1/pods
                    POST | apis/example.com/v1/cats | {metadata: {nam: a}} | .nam: unknown
                    """)
    void anInvalidWriteFailsTheTest(String verb, String path, String body, String problem) {
        assertThatThrownBy(() -> writeAndIgnoreTheError(verb, path, body))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    MERGE | api/v1/nodes/a | {spec: {taints: null}}
                    STRATEGIC | api/v1/nodes/a | {spec: {taints: [{$patch: delete, key: a}]}}
                    STRATEGIC | api/v1/nodes/a | {spec: {$deleteFromPrimitiveList/podCIDRs: [a]}}
                    POST | api/v1/services | {spec: {ports: [{targetPort: 1}, {targetPort: a}]}}
                    POST | apis/example.com/v1/cats | {metadata: {name: a}, lives: 9}
                    """)
    void aValidWritePasses(String verb, String path, String body) {
        assertThatCode(() -> writeAndIgnoreTheError(verb, path, body)).doesNotThrowAnyException();
    }

    private static void writeAndIgnoreTheError(String verb, String path, String yaml) {
        ObjectNode body = TestObjects.yaml(yaml);
        try (FakeCluster cluster = new FakeCluster(1, List.of());
                ApiClient client = cluster.server().client()) {
            cluster.server().forbid("");
            try {
                switch (verb) {
                    case "POST" -> client.create("/" + path, body);
                    case "PUT" -> client.update("/" + path, body);
                    case "DELETE" -> client.delete("/" + path, body);
                    default -> client.patch("/" + path, ApiClient.Patch.valueOf(verb), body);
                }
            } catch (ApiException e) {
                assertThat(e.code()).isEqualTo(403);
            }
        }
    }
}
