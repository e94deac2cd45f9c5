package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An older release may have stored expressions that a write can no longer add. Their CRD or policy
 * is still served, and can be updated and deleted.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoredExpressionsTest {

    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String POLICIES =
            "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies";
    private static final String LABEL = "{'metadata': {'labels': {'a': 'b'}}}";

    /** Its rules: a plain one, one with a failing constant, and one that can't compile. */
    private static final String CRD =
            """
            {'apiVersion': 'apiextensions.k8s.io/v1', 'kind': 'CustomResourceDefinition',
             'metadata': {'name': 'as.example.com', 'uid': 'u'},
             'spec': {'group': 'example.com', 'scope': 'Cluster', 'names': {'kind': 'A', 'plural': 'as'},
              'versions': [{'name': 'v1', 'served': true, 'storage': true, 'schema': {'openAPIV3Schema': {
               'type': 'object', 'properties': {'n': {'type': 'integer'},
                'odd': {'type': 'integer', 'x-kubernetes-validations': [{'rule': 'type(self) != dyn'}]}},
               'x-kubernetes-validations': [{'rule': 'self.n < 5'}, {'rule': 'true || uint(-1) == 0u'}]}}}]},
             'status': {'storedVersions': ['v1']}}
            """;

    private static final String POLICY =
            """
            {'apiVersion': 'admissionregistration.k8s.io/v1', 'kind': 'ValidatingAdmissionPolicy',
             'metadata': {'name': 'old', 'uid': 'v'}, 'spec': {%s, 'matchConstraints': {'resourceRules': [
              {'apiGroups': [''], 'apiVersions': ['v1'], 'operations': ['CREATE'], 'resources': ['configmaps']}]}}}
            """;
    private static final String OLD_POLICY =
            POLICY.formatted(
                    "'validations': [{'expression': '!has(object.data.`a-b`) && (true || uint(-1) == 0u)'}]");

    private ServedApi api;
    private ServedClient client;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        FakeEtcdKv etcd = new FakeEtcdKv();
        etcd.put(
                "/registry/apiextensions.k8s.io/customresourcedefinitions/as.example.com",
                json(CRD).getBytes(UTF_8),
                0);
        etcd.put("/registry/validatingadmissionpolicies/old", json(OLD_POLICY).getBytes(UTF_8), 0);
        api = new ServedApi(dir, etcd);
        client = new ServedClient(api.url());
        Eventually.until("ready", () -> call("GET", "/readyz", "").status() == 200);
    }

    @AfterAll
    void stop() throws Exception {
        client.close();
        api.close();
    }

    @Test
    void aDefinitionIsServedUpdatedAndDeleted() throws Exception {
        String objects = "/apis/example.com/v1/as";
        String object =
                "{'apiVersion': 'example.com/v1', 'kind': 'A', 'metadata': {'name': 'a'}, %s}";
        Eventually.until("served", () -> call("GET", objects, "").status() == 200);
        assertThat(call("POST", objects, object.formatted("'n': 5")).body())
                .contains("failed rule");
        assertThat(call("POST", objects, object.formatted("'n': 1, 'odd': 1")).body())
                .contains("rule compile error");
        assertThat(call("POST", objects, object.formatted("'n': 1")).status()).isEqualTo(201);

        String one = CRDS + "/as.example.com";
        assertThat(call("PATCH", one, LABEL).status()).isEqualTo(200);
        String changedSchema = CRD.replace("'n': {", "'more': {'type': 'string'}, 'n': {");
        String repaired = changedSchema.replace("!= dyn", "== int");
        assertThat(call("PATCH", one, repaired).status()).isEqualTo(200);
        assertThat(call("PATCH", one, repaired.replace("0u", "1u")).body())
                .contains("instantiation failed");
        assertThat(call("PATCH", one, CRD).body()).contains("undeclared reference to 'dyn'");
        assertThat(call("DELETE", one, "").status()).isEqualTo(200);
        Eventually.until("deleted", () -> call("GET", one, "").status() == 404);
    }

    @Test
    void aPolicyIsEnforcedUpdatedAndDeleted() throws Exception {
        call(
                "POST",
                "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings",
                "{'metadata': {'name': 'b'}, 'spec': {'policyName': 'old', 'validationActions': ['Deny']}}");
        String maps = "/api/v1/namespaces/default/configmaps?dryRun=All";
        String map = "{'metadata': {'name': 'a'}, 'data': {'%s': ''}}";
        Eventually.until(
                "enforced",
                () ->
                        call("POST", maps, map.formatted("a-b"))
                                .body()
                                .contains("failed expression"));
        assertThat(call("POST", maps, map.formatted("c")).status()).isEqualTo(201);

        assertThat(call("PATCH", POLICIES + "/old", LABEL).status()).isEqualTo(200);
        assertThat(call("DELETE", POLICIES + "/old", "").status()).isEqualTo(200);
        assertThat(call("POST", POLICIES, OLD_POLICY).body()).contains("instantiation failed");
    }

    private Reply call(String method, String path, String body) throws Exception {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        return client.call(
                method,
                path,
                Map.of("Authorization", "Bearer admin", "Content-Type", type),
                json(body));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
