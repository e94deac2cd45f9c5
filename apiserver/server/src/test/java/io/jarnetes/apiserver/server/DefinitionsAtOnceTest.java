package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.customresources.CustomResources;
import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests definitions that are created all at once, as installations do, some of which want the same
 * names, and that a server finds all at once when it starts.
 */
@Timeout(60)
@Tag("slow")
class DefinitionsAtOnceTest {

    private static final int GROUPS = 20;
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final Map<String, String> ADMIN =
            Map.of("Authorization", "Bearer admin", "Content-Type", "application/json");

    @TempDir Path dir;

    private static String definition(int group, String plural) {
        return """
        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
         "metadata":{"name":"%2$s.g%1$d.example.com"},
         "spec":{"group":"g%1$d.example.com","scope":"Cluster",
          "names":{"plural":"%2$s","singular":"%2$s","kind":"Thing","listKind":"%2$sList"},
          "versions":[{"name":"v1","served":true,"storage":true,
           "schema":{"openAPIV3Schema":{"type":"object"}}}]}}
        """
                .formatted(group, plural);
    }

    private static boolean condition(ServedClient client, int group, String plural, String text)
            throws Exception {
        String path = DEFINITIONS + "/" + plural + ".g" + group + ".example.com";
        return client.call("GET", path, ADMIN, "").body().contains(text);
    }

    /** An etcd with an established definition in each group, and no server. */
    private FakeEtcdKv etcdWithDefinitions() throws Exception {
        FakeEtcdKv etcd = new FakeEtcdKv();
        try (ServedApi api = new ServedApi(dir, etcd);
                ServedClient client = new ServedClient(api.url())) {
            for (int i = 0; i < GROUPS; i++) {
                int group = i;
                assertThat(
                                client.call("POST", DEFINITIONS, ADMIN, definition(group, "as"))
                                        .status())
                        .isEqualTo(201);
                Eventually.until(
                        "group " + group + " to be established",
                        () -> condition(client, group, "as", "InitialNamesAccepted"));
            }
        }
        return etcd;
    }

    /** The server doesn't read the stored definitions before it listens, or before it is ready. */
    @Test
    void theFirstRequestsAfterARestartFindAllCustomResources() throws Exception {
        FakeEtcdKv etcd = etcdWithDefinitions();
        String last = "g" + (GROUPS - 1) + ".example.com";
        for (String path : List.of("/apis/" + last + "/v1/as", "/apis", "/openapi/v3")) {
            try (ServedApi api = new ServedApi(dir, etcd);
                    ServedClient client = new ServedClient(api.url())) {
                ServedClient.Reply reply = client.call("GET", path, ADMIN, "");
                assertThat(reply.status()).as(path).isEqualTo(200);
                assertThat(reply.body()).as(path).contains(last);
            }
        }
    }

    private ApiServerComponent parts(FakeEtcdKv etcd) throws Exception {
        return DaggerApiServerComponent.factory()
                .create(
                        ServedApi.config(dir),
                        (config, loops) -> EtcdConnection.to(etcd),
                        Clock.systemUTC(),
                        new LabSettings(),
                        new Supervisor(Log.none(), failure -> {}),
                        Log.none());
    }

    @Test
    void aRequestForACustomResourceReadsOnlyItsDefinitionUntilThatChanges() throws Exception {
        FakeEtcdKv etcd = etcdWithDefinitions();
        GroupVersion other = new GroupVersion("g19.example.com", "v1");
        for (boolean deleted : List.of(false, true)) {
            String group = deleted ? "g0.example.com" : "g1.example.com";
            GroupVersion own = new GroupVersion(group, "v1");
            ApiServerComponent parts = parts(etcd);
            try (Closer closer = parts.closer()) {
                closer.add(parts.storage(), Storage::close).start();
                CustomResources customs =
                        closer.add(parts.customResources(), CustomResources::close);
                ResourceTable first = customs.including(own, "as");
                assertThat(first.has(own)).isTrue();
                assertThat(first.has(other)).isFalse();

                String key = "/registry/apiextensions.k8s.io/customresourcedefinitions/as." + group;
                if (deleted) {
                    etcd.delete(key);
                } else {
                    etcd.put(key, Objects.requireNonNull(etcd.get(key).kv()).value(), 0);
                }
                Storage.Resource store = parts.storage().resources().getLast();
                assertThat(store.group()).isEqualTo(group);
                ResourceTable second = customs.including(own, "as");
                assertThat(second.has(own)).isEqualTo(!deleted);
                assertThat(second.has(other)).isTrue();
                if (!deleted) {
                    // A new store would end the watches that have begun.
                    assertThat(parts.storage().resources()).contains(store);
                }
            }
        }
    }

    /** The bootstrap would start the reading too, seconds later, so it doesn't run here. */
    @Test
    void aRequestForDefinitionsStartsReadingThem() throws Exception {
        FakeEtcdKv etcd = etcdWithDefinitions();
        ApiServerComponent parts = parts(etcd);
        GroupVersion extensions = new GroupVersion("apiextensions.k8s.io", "v1");
        GroupVersion custom = new GroupVersion("g0.example.com", "v1");
        try (Closer closer = parts.closer()) {
            closer.add(parts.storage(), Storage::close).start();
            CustomResources customs = closer.add(parts.customResources(), CustomResources::close);
            Eventually.until(
                    "the stored definitions to be served",
                    () -> customs.including(extensions, "customresourcedefinitions").has(custom));
        }
    }

    @Test
    void aDefinitionHasConditionsAsSoonAsItsCreationIsAnswered() throws Exception {
        try (ReadyApi api = new ReadyApi(dir, new FakeEtcdKv())) {
            for (int group = 0; group < GROUPS; group++) {
                String path = DEFINITIONS + "/as.g" + group + ".example.com";
                JsonNode created =
                        group % 2 == 0
                                ? api.ok("POST", DEFINITIONS, definition(group, "as"))
                                : api.ok(
                                        "APPLY",
                                        path + "?fieldManager=test",
                                        definition(group, "as"));
                assertThat(api.get(path).toString()).contains("InitialNamesAccepted");
                assertThat(created.at("/status/conditions")).isEmpty();
            }
        }
    }

    @Test
    void onlyOneOfTwoDefinitionsGetsTheKind() throws Exception {
        try (ServedApi api = new ServedApi(dir);
                ServedClient client = new ServedClient(api.url());
                ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            Eventually.until(
                    "ready", () -> client.call("GET", "/readyz", ADMIN, "").status() == 200);
            List<Future<ServedClient.Reply>> created = new ArrayList<>();
            for (int group = 0; group < GROUPS; group++) {
                for (String plural : List.of("as", "bs")) {
                    String body = definition(group, plural);
                    created.add(
                            executor.submit(() -> client.call("POST", DEFINITIONS, ADMIN, body)));
                }
            }
            for (Future<ServedClient.Reply> reply : created) {
                assertThat(reply.get().status()).isEqualTo(201);
            }
            for (int i = 0; i < GROUPS; i++) {
                int group = i;
                List<String> served = new ArrayList<>();
                for (String plural : List.of("as", "bs")) {
                    Eventually.until(
                            plural + " of group " + group + " to be decided",
                            () -> condition(client, group, plural, "\"NamesAccepted\""));
                    String path = "/apis/g" + group + ".example.com/v1/" + plural;
                    if (client.call("GET", path, ADMIN, "").status() == 200) {
                        served.add(plural);
                    }
                    assertThat(condition(client, group, plural, "\"KindConflict\""))
                            .isNotEqualTo(served.contains(plural));
                }
                assertThat(served).hasSize(1);
            }
        }
    }
}
