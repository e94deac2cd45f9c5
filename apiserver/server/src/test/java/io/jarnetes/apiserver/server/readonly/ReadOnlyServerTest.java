package io.jarnetes.apiserver.server.readonly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ReadOnlyServerTest {
    private static final String MAPS = "/api/v1/namespaces/n/configmaps";

    private final FrozenApi api = new FrozenApi();

    ReadOnlyServerTest() throws IOException {}

    @AfterEach
    void stop() {
        api.close();
    }

    private static String object(String kind, String name, String data) {
        return "{'apiVersion':'v1','kind':'%s','metadata':{'name':'%s','namespace':'n','uid':'of-%2$s','labels':{'is':'%2$s'}},'data':{'k':'%s'}}"
                .formatted(kind, name, data);
    }

    private void configMaps(String data, List<String> names) {
        names.forEach(name -> api.put("configmaps/n/" + name, object("ConfigMap", name, data)));
    }

    private static List<String> texts(JsonNode list, String field) {
        return list.valueStream().map(item -> item.at(field).asString()).toList();
    }

    private static List<String> names(Reply list) {
        return texts(list.json().path("items"), "/metadata/name");
    }

    @Test
    void itShowsWhatWasStoredAndNothingElse() throws Exception {
        configMaps("v", List.of("a", "b"));
        api.serve();

        JsonNode metadata = api.read(MAPS + "/b").json().path("metadata");
        assertThat(metadata.path("uid").asString()).isEqualTo("of-b");
        assertThat(metadata.path("resourceVersion").asString()).isEqualTo("2");
        assertThat(api.read(MAPS).json().at("/metadata/resourceVersion").asString())
                .isEqualTo("9000");
        assertThat(names(api.read(MAPS + "?labelSelector=is%3Db"))).containsExactly("b");
        assertThat(names(api.read(MAPS + "?fieldSelector=metadata.name%3Da"))).containsExactly("a");
        assertThat(names(api.read("/api/v1/namespaces"))).isEmpty();
        assertThat(api.read(MAPS + "/c").status()).isEqualTo(404);
        assertThat(api.read(MAPS + "?resourceVersion=1&resourceVersionMatch=Exact").body())
                .contains("--rev");
        assertThat(api.read(MAPS, "Authorization", "Bearer guess").status()).isEqualTo(401);
        assertThat(api.read(MAPS, "Authorization", "").status()).isEqualTo(401);
        assertThat(api.warnings).isEmpty();
    }

    @Test
    void writesAndConnectionsSayWhyTheyCanNotWork() throws Exception {
        configMaps("v", List.of("a"));
        api.serve();

        for (String method : List.of("POST", "PUT", "PATCH", "DELETE")) {
            Reply reply = api.call(method, method.equals("POST") ? MAPS : MAPS + "/a", "{}");
            assertThat(reply.status()).isEqualTo(405);
            assertThat(reply.body()).contains("read-only", "revision 9000");
        }
        for (String path :
                List.of(
                        "namespaces/n/pods/a/log",
                        "namespaces/n/pods/a/exec",
                        "namespaces/n/services/a/proxy/x",
                        "nodes/a/proxy")) {
            assertThat(api.read("/api/v1/" + path).body()).contains("is ever dialled");
        }
        assertThat(api.call("POST", "/api/v1/namespaces/n/pods/a/exec", "").body())
                .contains("is ever dialled");
    }

    @Test
    void aWatchSendsTheObjectsAndThenStaysQuiet() throws Exception {
        configMaps("v", List.of("a", "b"));
        api.serve();

        String initial =
                "&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true";
        assertThat(events(initial)).containsExactly("ADDED 1", "ADDED 2", "BOOKMARK 9000");
        assertThat(events("&resourceVersion=9000")).isEmpty();
    }

    private List<String> events(String query) throws Exception {
        return api.read(MAPS + "?watch=true&timeoutSeconds=1" + query)
                .body()
                .lines()
                .map(JsonMapper.shared()::readTree)
                .map(event ->
                        event.path("type").asString()
                                + " "
                                + event.at("/object/metadata/resourceVersion").asString())
                .toList();
    }

    @Test
    @Tag("slow")
    void aLongListIsPagedByItsSizeOrStreamed() throws Exception {
        List<String> all = IntStream.range(10, 60).mapToObj(i -> "map-" + i).toList();
        configMaps("x".repeat((int) FrozenStore.PAGE_BYTES / 40), all);
        api.serve();

        List<String> paged = new ArrayList<>();
        String token = "";
        do {
            Reply page = api.read(MAPS + "?limit=500&continue=" + token);
            assertThat(names(page)).hasSizeLessThan(all.size());
            paged.addAll(names(page));
            token = page.json().at("/metadata/continue").asString("");
        } while (!token.isEmpty());
        assertThat(paged).isEqualTo(all);

        assertThat(names(api.read(MAPS))).isEqualTo(all);
        String as = "application/json;g=meta.k8s.io;v=v1;as=";
        assertThat(names(api.read(MAPS, "Accept", as + "PartialObjectMetadataList")))
                .isEqualTo(all);
        assertThat(texts(api.read(MAPS, "Accept", as + "Table").json().path("rows"), "/cells/0"))
                .isEqualTo(all);
        String protobuf = api.read(MAPS, "Accept", "application/vnd.kubernetes.protobuf").body();
        assertThat(protobuf).startsWith("k8s");
        assertThat(
                        Pattern.compile("of-(map-..)")
                                .matcher(protobuf)
                                .results()
                                .map(uid -> uid.group(1)))
                .isEqualTo(all);
    }

    @Test
    void whatCanNotBeDecryptedFailsAListUnlessItIsSalvaged(@TempDir Path dir) throws Exception {
        for (String name : List.of("right", "wrong", "missing")) {
            try (Encryption keys = Encryption.read(keys(dir, name, name + ":" + name))) {
                for (String secret : List.of(name + "-1", name + "-2")) {
                    byte[] plain =
                            object("Secret", secret, "AQID").replace('\'', '"').getBytes(UTF_8);
                    String key = "secrets/n/" + secret;
                    api.put(
                            key,
                            keys.transformer("", "secrets").toStorage(plain, api.prefix() + key));
                }
            }
        }
        api.put("secrets/n/kms", "k8s:enc:kms:v2:vault:noise")
                .put("secrets/n/junk", "hunter2")
                .put("secrets/n/other", object("ConfigMap", "other", "v"))
                .serve(
                        StoredValues.decryptedBy(
                                keys(dir, "given", "right:right", "wrong:another")));

        for (String query : List.of("", "?limit=2", "?labelSelector=is%3Dright-1")) {
            Reply refused = api.read("/api/v1/secrets" + query);
            assertThat(refused.status()).isEqualTo(500);
            assertThat(refused.body()).contains("secrets/n/junk", "damaged", "--salvage");
        }
        assertThat(api.read("/api/v1/secrets?watch=true&timeoutSeconds=1").body())
                .contains("--salvage")
                .doesNotContain("ADDED");
        assertThat(names(api.read("/api/v1/secrets?fieldSelector=metadata.name%3Dright-1")))
                .containsExactly("right-1");
        assertThat(api.read("/api/v1/namespaces/other/secrets").status()).isEqualTo(200);

        api.salvaged = true;
        Reply list = api.read("/api/v1/secrets?limit=2");
        assertThat(names(list)).containsExactly("right-1", "right-2");
        assertThat(list.headers().get("warning")).contains("KMS");
        assertThat(api.warnings)
                .satisfiesExactlyInAnyOrder(
                        text ->
                                assertThat(text)
                                        .startsWith("2 secrets")
                                        .contains("\"wrong\"", "the wrong key"),
                        text ->
                                assertThat(text)
                                        .startsWith("2 secrets")
                                        .contains("\"missing\", which is missing"),
                        text ->
                                assertThat(text)
                                        .startsWith("1 secrets")
                                        .contains("KMS plugin \"vault\""),
                        text ->
                                assertThat(text)
                                        .startsWith("2 secrets")
                                        .contains("damaged")
                                        .doesNotContain("hunter2"));
        assertThat(api.read("/api/v1/namespaces/n/secrets/wrong-1").body())
                .contains("the wrong key");
    }

    @Test
    void aDamagedRoleOrCrdFailsOnlyTheAnswersThatNeedIt() throws Exception {
        api.put("clusterroles/junk", "{")
                .put("apiextensions.k8s.io/customresourcedefinitions/widgets.example.com", "{")
                .serve();

        assertThat(api.read(MAPS).status()).isEqualTo(200);
        assertThat(api.read("/apis/example.com/v1/widgets").status()).isEqualTo(404);
        assertThat(api.read("/apis/apiextensions.k8s.io/v1/customresourcedefinitions").status())
                .isEqualTo(500);
        Reply review =
                api.call(
                        "POST",
                        "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                        "{'spec':{'user':'ann','resourceAttributes':{'verb':'get','resource':'pods'}}}");
        assertThat(review.status()).isEqualTo(500);
        assertThat(review.body()).contains("clusterroles/junk");
    }

    /**
     * @param keys as NAME:SEED
     */
    private static Path keys(Path dir, String file, String... keys) throws IOException {
        List<String> entries = new ArrayList<>();
        for (String key : keys) {
            String[] parts = key.split(":", -1);
            byte[] secret = "%32s".formatted(parts[1]).getBytes(UTF_8);
            entries.add(
                    "{name: %s, secret: '%s'}"
                            .formatted(parts[0], Base64.getEncoder().encodeToString(secret)));
        }
        return Files.writeString(
                dir.resolve(file),
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aescbc: {keys: %s}}]}]
                """
                        .formatted(entries));
    }

    @Test
    void aLargeClusterReportsWhatEachReadFinds() throws Exception {
        configMaps("v", IntStream.range(0, 2500).mapToObj(i -> "map-" + i).toList());
        api.put("pods/n/junk", "{").put("secrets/n/a", "k8s:enc:aescbc:v1:key1:noise").serve();
        assertThat(api.warnings).singleElement().asString().startsWith("1 secrets");

        api.read("/api/v1/pods");
        api.read("/api/v1/pods");
        assertThat(api.warnings).hasSize(2).last().asString().startsWith("1 pods");
    }

    @Test
    void withAConversionWebhookEachObjectKeepsItsStoredVersion() throws Exception {
        String version =
                "{'name':'%s','served':true,'storage':%s,'schema':{'openAPIV3Schema':{'type':'object','x-kubernetes-preserve-unknown-fields':true}}}";
        String widget =
                "{'apiVersion':'example.com/%s','kind':'Widget','metadata':{'name':'%s'},'size':1}";
        api.put(
                        "apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
                        """
                        {'apiVersion':'apiextensions.k8s.io/v1beta1','kind':'CustomResourceDefinition',
                        'metadata':{'name':'widgets.example.com'},'spec':{'group':'example.com','scope':'Cluster',
                        'names':{'plural':'widgets','kind':'Widget'},'versions':[%s,%s,%s],
                        'conversion':{'strategy':'Webhook'}},'status':{'storedVersions':['v2','v1']}}
                        """
                                .formatted(
                                        version.formatted("v1", true),
                                        version.formatted("v2", false),
                                        version.formatted("v3", false)))
                .put("example.com/widgets/a", widget.formatted("v1", "a"))
                .put("example.com/widgets/b", widget.formatted("v2", "b"))
                .serve();

        JsonNode group = api.read("/apis/example.com").json();
        assertThat(texts(group.path("versions"), "/version")).containsExactly("v1", "v2");
        assertThat(group.at("/preferredVersion/version").asString()).isEqualTo("v1");
        assertThat(
                        texts(
                                api.read("/apis/example.com/v1/widgets").json().path("items"),
                                "/apiVersion"))
                .containsExactly("example.com/v1", "example.com/v2");
        assertThat(api.warnings).isEmpty();
    }
}
