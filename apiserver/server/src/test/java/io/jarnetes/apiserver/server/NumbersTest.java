package io.jarnetes.apiserver.server;

import static io.jarnetes.apiserver.server.ServedObject.APPLY;
import static io.jarnetes.apiserver.server.ServedObject.JSON;
import static io.jarnetes.apiserver.server.ServedObject.MERGE;
import static io.jarnetes.apiserver.server.ServedObject.STRATEGIC;
import static io.jarnetes.apiserver.server.ServedObject.YAML;
import static io.jarnetes.apiserver.server.ServedObject.admin;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How numbers are spelled, as upstream answers; the transcripts compare only their values. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
@Tag("slow")
class NumbersTest {
    private static final Path STORED = Path.of("src/test/testdata/stored/odd-numbers.txt");
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String REVISIONS = "/apis/apps/v1/namespaces/default/controllerrevisions";
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String THINGS = "/apis/free.io/v1/things";

    private ServedApi api;
    private ServedClient client;
    private int names;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        FakeEtcdKv etcd = new FakeEtcdKv();
        for (String line : Files.readAllLines(STORED)) {
            if (!line.startsWith("#")) {
                String[] words = line.split(" ", 2);
                etcd.put(words[0], (words[1] + "\n").getBytes(UTF_8), 0);
            }
        }
        api = new ServedApi(dir, etcd);
        client = new ServedClient(api.url());
        for (String path : List.of("/readyz", THINGS, "/apis/big.io/v1/things")) {
            Eventually.until(
                    path,
                    () -> client.call("GET", path, admin("Accept", "*/*"), "").status() == 200);
        }
    }

    @AfterAll
    void stop() {
        client.close();
        api.close();
    }

    private String send(String method, String path, String type, String body) throws Exception {
        return client.call(method, path, admin("Content-Type", type), body).body();
    }

    private String object(String version, String kind, String fields) {
        return "{\"apiVersion\":\"%s\",\"kind\":\"%s\",\"metadata\":{\"name\":\"n%d\"},%s}"
                .formatted(version, kind, ++names, fields);
    }

    private String read(String collection, String accept) throws Exception {
        return new String(ServedObject.read(client, collection + "/n" + names, accept), UTF_8);
    }

    @Test
    void whatEarlierReleasesStoredIsServedAndCanBeDeleted() throws Exception {
        ServedObject revision =
                new ServedObject(
                        new GroupVersionKind("apps", "v1", "ControllerRevision"), REVISIONS, "old");
        assertThat(GoJson.text(revision.get(client)))
                .contains("{\"a\":18446744073709551615,\"b\":1E+400}");
        revision.patchInEveryWay(client);
        revision.delete(client);
        for (ServedObject each :
                List.of(
                        new ServedObject(
                                new GroupVersionKind("", "v1", "Pod"), CORE + "pods", "old"),
                        new ServedObject(
                                new GroupVersionKind("free.io", "v1", "Thing"), THINGS, "old"),
                        new ServedObject(
                                new GroupVersionKind(
                                        "apiextensions.k8s.io", "v1", "CustomResourceDefinition"),
                                DEFINITIONS,
                                "things.big.io"))) {
            each.readInEveryWay(client);
            each.patchInEveryWay(client);
            each.delete(client);
        }
    }

    /**
     * JSON keeps the client's text. YAML and strategic patches are parsed and written by Go first.
     */
    @ParameterizedTest
    @CsvSource({
        "12e6, 12e6, 12M",
        "0.0000001, 1m, 1e-3",
        "1e21, 1e21, 1e+21",
        "1e-400, 1e-3, 0",
        "0.0015, 2m, 2m",
        "'\"1.234567\"', 1235m, 1235m",
        "18446744073709551615, 18446744073709551615, 18446744073709552k",
    })
    void aQuantityInAResourceList(String sent, String asText, String asValue) throws Exception {
        String quota =
                object("v1", "ResourceQuota", "\"spec\":{\"hard\":{\"memory\":" + sent + "}}");
        String path = CORE + "resourcequotas/n" + names + "?fieldManager=m";
        String memory = "\"memory\":\"%s\"";
        assertThat(send("POST", CORE + "resourcequotas", JSON, quota))
                .contains(memory.formatted(asText));
        assertThat(send("PATCH", path, STRATEGIC, quota)).contains(memory.formatted(asValue));
        assertThat(send("PATCH", path, MERGE, quota)).contains(memory.formatted(asText));
        assertThat(send("PATCH", path + "&force=true", APPLY, quota))
                .contains(memory.formatted(asValue));
        send("DELETE", path, JSON, "");
    }

    @Test
    void otherQuantitiesAreNotRounded() throws Exception {
        String overhead =
                object(
                        "node.k8s.io/v1",
                        "RuntimeClass",
                        "\"handler\":\"a\",\"overhead\":{\"podFixed\":{\"cpu\":0.0000001}}");
        assertThat(send("POST", "/apis/node.k8s.io/v1/runtimeclasses", JSON, overhead))
                .contains("\"100n\"");
    }

    @ParameterizedTest
    @CsvSource({
        "12e6, 1.2e+07, 12000000, 12000000",
        "1.50, 1.5, 1.5, 1.5",
        "0.0000001, 1e-07, 1e-7, 1e-07",
        "1e20, 1e+20, 100000000000000000000, 1e+20",
        "18446744073709551615, 18446744073709551615, 18446744073709552000, 1.8446744073709552e+19",
    })
    void rawJsonKeepsItsTextAndACustomResourceItsValue(
            String sent, String yaml, String custom, String customYaml) throws Exception {
        send(
                "POST",
                REVISIONS,
                JSON,
                object("apps/v1", "ControllerRevision", "\"data\":{\"k\":" + sent + "}"));
        assertThat(send("PATCH", REVISIONS + "/n" + names, MERGE, "{}"))
                .contains("{\"k\":" + sent + "}");
        assertThat(read(REVISIONS, YAML)).contains(" k: " + yaml + "\n");
        send("POST", THINGS, JSON, object("free.io/v1", "Thing", "\"spec\":{\"k\":" + sent + "}"));
        assertThat(read(THINGS, JSON)).contains("{\"k\":" + custom + "}");
        assertThat(read(THINGS, YAML)).contains(" k: " + customYaml + "\n");
    }

    @Test
    void anErrorQuotesTheClientsNumber() throws Exception {
        String budget =
                object("policy/v1", "PodDisruptionBudget", "\"spec\":{\"minAvailable\":12e6}");
        assertThat(
                        send(
                                "POST",
                                "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
                                JSON,
                                budget))
                .contains(
                        "cannot unmarshal number 12e6 into Go struct field PodDisruptionBudgetSpec.spec.minAvailable of type int32");
        String revision = object("apps/v1", "ControllerRevision", "\"data\":{\"k\":1e400}");
        String refusal = "cannot unmarshal number 1e400 into Go value of type float64";
        assertThat(send("POST", REVISIONS, JSON, revision)).contains(refusal);
        send("POST", REVISIONS, JSON, revision.replace("1e400", "1"));
        assertThat(send("PATCH", REVISIONS + "/n" + names, MERGE, revision)).contains(refusal);
    }
}
