package io.jarnetes.apiserver.server;

import static io.jarnetes.apiserver.server.ReadyApi.API_SERVICES;
import static io.jarnetes.apiserver.server.ReadyApi.DEFINITIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What follows from the change of a CRD or an APIService. */
@Timeout(120)
class ChangedDefinitionsTest {

    @TempDir Path dir;
    private final FakeEtcdKv etcd = new FakeEtcdKv();

    private static void define(ReadyApi api, String plural, String group, String shortName) {
        api.apply(
                DEFINITIONS + "/" + plural + "." + group,
                """
                {'apiVersion':'apiextensions.k8s.io/v1','kind':'CustomResourceDefinition',
                'metadata':{'name':'%s.%s'},'spec':{'group':'%2$s','scope':'Cluster',
                'names':{'plural':'%1$s','kind':'K%1$s','shortNames':['%s']},
                'versions':[{'name':'v1','served':true,'storage':true,
                'schema':{'openAPIV3Schema':{'type':'object'}}}]}}\
                """
                        .formatted(plural, group, shortName));
    }

    @Test
    void aWatchEndsWithoutAnErrorAndAFreedNameIsGivenAway() throws Exception {
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            define(api, "as", "x.test", "short");
            api.await("/apis/x.test/v1/as", 200);
            define(api, "bs", "x.test", "short");
            Eventually.until(
                    "the conflict",
                    () ->
                            api.get(DEFINITIONS + "/bs.x.test")
                                    .toString()
                                    .contains("ShortNamesConflict"));
            try (BufferedReader watch =
                    api.client.lines(
                            "/apis/x.test/v1/as?watch=1",
                            Map.of("Authorization", "Bearer admin"))) {
                define(api, "as", "x.test", "other");
                assertThat(watch.readLine()).isNull();
            }
            api.await("/apis/x.test/v1/bs", 200);
        }
    }

    @Test
    void onlyTheAutomaticApiServicesAreRepairedAndRemoved() throws Exception {
        String own = API_SERVICES + "/v1.x.test";
        String users = API_SERVICES + "/v1.y.test";
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            api.ok(
                    "POST",
                    API_SERVICES,
                    """
                    {'metadata':{'name':'v1.y.test'},'spec':{'group':'y.test','version':'v1',
                    'groupPriorityMinimum':7,'versionPriority':7,'service':{'namespace':'a','name':'b'}}}\
                    """);
            Eventually.until(
                    "its check", () -> api.get(users).toString().contains("ServiceNotFound"));
            api.ok("MERGE", users, "{'spec':{'service':null}}");
            Eventually.until(
                    "its new condition",
                    () ->
                            api.get(users)
                                    .at("/status/conditions/0/reason")
                                    .asString()
                                    .equals("Local"));
            define(api, "as", "y.test", "a");
            api.await("/apis/y.test/v1/as", 200);
            api.ok("DELETE", DEFINITIONS + "/as.y.test", "");
            api.await(DEFINITIONS + "/as.y.test", 404);

            define(api, "as", "x.test", "a");
            api.await(own, 200);
            api.ok("DELETE", own, "");
            api.await(own, 200);
            api.ok("MERGE", own, "{'spec':{'versionPriority':1}}");
            Eventually.until(
                    "its priority", () -> api.get(own).at("/spec/versionPriority").asInt() == 100);
            assertThat(api.get(users).at("/spec/versionPriority").asInt()).isEqualTo(7);
        }
        etcd.delete("/registry/apiextensions.k8s.io/customresourcedefinitions/as.x.test");
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            api.get("/apis");
            api.await(own, 404);
            api.get(users);
        }
    }

    @Test
    void largeInstancesAreStreamedAndDeletedInPages() throws Exception {
        String path = "/apis/x.test/v1/as";
        String instance =
                "{'apiVersion':'x.test/v1','kind':'Kas','metadata':{'name':'a%d','finalizers':[%s],'annotations':{'a':'%s'}}}";
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            define(api, "as", "x.test", "short");
            api.await(path, 200);
            for (int i = 10; i < 70; i++) {
                api.ok(
                        "POST",
                        path,
                        instance.formatted(i, i < 69 ? "'x.test/wait'" : "", "x".repeat(50_000)));
            }
            List<JsonNode> metadata = api.get(path).path("items").findValues("metadata");
            assertThat(api.ok("TABLE", path, "").path("rows").findValues("metadata"))
                    .hasSize(60)
                    .isEqualTo(metadata);

            api.ok("DELETE", DEFINITIONS + "/as.x.test", "");
            api.await(path + "/a69", 404);
        }
    }
}
