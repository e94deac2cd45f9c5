package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests values in {@code /registry} that aren't objects: people write there by hand in labs. */
@Timeout(60)
class BrokenValueTest {

    private static final Map<String, String> ADMIN =
            Map.of("Authorization", "Bearer admin", "Content-Type", "application/json");
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir Path dir;

    private final FakeEtcdKv etcd = new FakeEtcdKv();

    private void spoil(String key) {
        etcd.put("/registry/" + key, "hello".getBytes(StandardCharsets.UTF_8), 0);
    }

    @Test
    void aKeysNameDoesntChangeWhatIsWrongWithItsValue() throws Exception {
        String key = "secrets/default/unable to transform key \"a\": b";
        spoil(key);
        try (ServedApi api = new ServedApi(dir, etcd);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "ready", () -> client.call("GET", "/readyz", ADMIN, "").status() == 200);
            JsonNode report = client.call("GET", "/debug/damage", ADMIN, "").json();
            JsonNode value = report.at("/values/0");
            assertThat(report.path("secretsRead").asBoolean()).isTrue();
            assertThat(value.path("key").asString()).isEqualTo("/registry/" + key);
            assertThat(value.path("problem").asString()).isEqualTo("undecodable");
            assertThat(value.path("detail").asString())
                    .isEqualTo("it is neither JSON nor protobuf");
        }
    }

    @Test
    void unsafeDeletionNeedsItsOptionAndItsVerb() throws Exception {
        spoil("configmaps/default/bad");
        String unsafe = MAPS + "/bad?ignoreStoreReadErrorWithClusterBreakingPotential=true";
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        Map<String, String> eve = Map.of("Authorization", "Bearer eve");
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            api.ok(
                    "POST",
                    rbac + "clusterrolebindings",
                    "{'metadata':{'name':'eve'},'roleRef':{'kind':'ClusterRole','name':'eve'},'subjects':[{'kind':'User','name':'eve'}]}");
            api.ok(
                    "POST",
                    rbac + "clusterroles",
                    "{'metadata':{'name':'eve'},'rules':[{'apiGroups':[''],'resources':['configmaps'],'verbs':['delete']}]}");
            Eventually.until(
                    "eve's role",
                    () -> api.client.call("DELETE", MAPS + "/bad", eve, "").status() == 500);
            assertThat(api.client.call("DELETE", unsafe, eve, "").json().path("message").asString())
                    .isEqualTo(
                            "configmaps \"bad\" is forbidden: not permitted to do \"unsafe-delete-ignore-read-errors\", reason: ");
            api.ok("DELETE", unsafe + "&dryRun=All", "");
            assertThat(api.call("GET", MAPS + "/bad", "").status()).isEqualTo(500);

            assertThat(api.ok("DELETE", unsafe, "").path("status").asString()).isEqualTo("Success");
            assertThat(api.call("GET", MAPS + "/bad", "").status()).isEqualTo(404);
            api.get(MAPS);
        }
    }

    @Test
    void aBrokenValueIsReportedAndEverythingElseWorks() throws Exception {
        spoil("configmaps/default/bad");
        spoil("clusterroles/bad");
        spoil("masterleases/spoiled");
        spoil("namespaces/bad");
        spoil("priorityclasses/system-node-critical");
        try (ServedApi api = new ServedApi(dir, etcd);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "ready", () -> client.call("GET", "/readyz", ADMIN, "").status() == 200);
            for (String path : new String[] {MAPS, MAPS + "/bad", MAPS + "?watch=1"}) {
                ServedClient.Reply reply = client.begin("GET", path, ADMIN, "");
                assertThat(reply.status()).isEqualTo(500);
                assertThat(reply.body())
                        .contains("unable to decode key \\\"/registry/configmaps/default/bad\\\"");
            }
            String map = "{\"metadata\":{\"name\":\"%s\"}}";
            assertThat(client.call("POST", MAPS, ADMIN, map.formatted("good")).status())
                    .isEqualTo(201);
            assertThat(client.call("GET", MAPS + "/good", ADMIN, "").status()).isEqualTo(200);
            assertThat(client.call("POST", MAPS, ADMIN, map.formatted("bad")).status())
                    .isEqualTo(409);
            assertThat(client.call("DELETE", MAPS + "/bad", ADMIN, "").status()).isEqualTo(500);
            // A page that ends before the value doesn't need it.
            client.call("POST", MAPS, ADMIN, map.formatted("above"));
            assertThat(client.call("GET", MAPS + "?limit=1", ADMIN, "").status()).isEqualTo(200);
            assertThat(client.call("GET", MAPS + "?limit=2", ADMIN, "").status()).isEqualTo(500);
            assertThat(client.call("GET", "/api/v1/pods", ADMIN, "").status()).isEqualTo(200);
            assertThat(
                            client.call(
                                            "GET",
                                            "/api/v1/namespaces/default/endpoints/kubernetes",
                                            ADMIN,
                                            "")
                                    .body())
                    .contains("192.0.2.10")
                    .doesNotContain("spoiled");
            etcd.delete("/registry/configmaps/default/bad");
            assertThat(client.call("GET", MAPS, ADMIN, "").status()).isEqualTo(200);
        }
    }
}
