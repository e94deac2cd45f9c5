package io.jarnetes.launcher.registry;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** {@code jarnetes registry} on an etcd with a known history. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RegistryCommandTest {
    private static final String WEB = "/registry/deployments/default/web";
    private static final byte[] AES_KEY = new byte[32];

    private final List<Integer> ports = TestPorts.take(2);
    private final String url = "http://127.0.0.1:" + ports.getFirst();
    private final Map<String, String> env = Map.of("ETCDCTL_ENDPOINTS", url);
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private FutureTask<Integer> etcd;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        String peer = "http://127.0.0.1:" + ports.getLast();
        List<String> args =
                List.of(
                        "--data-dir=" + dir.resolve("etcd"),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer,
                        "--log-level=error");
        etcd =
                new FutureTask<>(() ->
                        new EtcdProgram()
                                .run(new Invocation(args, Map.of(), System.out, System.err, stop)));
        Thread.ofPlatform().start(etcd);
        Eventually.until(
                "etcd",
                () -> {
                    etcdctl("", "get any");
                    return true;
                });

        // Revisions 2 and 3.
        put("/registry/configmaps/default/old", "{\"data\":{\"a\":\"1\"}}");
        put("/registry/configmaps/default/old", "{\"data\":{\"a\":\"2\"}}");
        etcdctl("", "compact 3 --physical");
        // 4 to 7.
        put(WEB, deployment(1, "creator"));
        put(WEB, deployment(2, "scaler"));
        put("/registry/deployments/test/gone", deployment(1, "creator"));
        etcdctl("", "del /registry/deployments/test/gone");
        // 8 to 12.
        put("/registry/secrets/default/token", encrypted("{\"kind\":\"Secret\"}"));
        put(
                "/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
                """
                {"spec": {"group": "example.com", "scope": "Cluster",
                          "names": {"plural": "widgets", "kind": "Widget", "shortNames": ["wd"]}}}
                """);
        put("/registry/example.com/widgets/one", "{\"kind\":\"Widget\"}");
        put("/registry/notes/plain", "first");
        put("/registry/notes/plain", "second");
    }

    @AfterAll
    void stop() throws Exception {
        stop.complete(null);
        etcd.get();
    }

    private static String deployment(int replicas, String manager) {
        return "{\"metadata\":{\"name\":\"web\",\"managedFields\":[{\"manager\":\"%s\"}]},\"spec\":{\"replicas\":%s}}"
                .formatted(manager, replicas);
    }

    private static String encrypted(String plain) throws Exception {
        Cipher aes = Cipher.getInstance("AES/CBC/PKCS5Padding");
        aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(AES_KEY, "AES"));
        return "k8s:enc:aescbc:v1:key1:"
                + new String(aes.getIV(), ISO_8859_1)
                + new String(aes.doFinal(plain.getBytes(ISO_8859_1)), ISO_8859_1);
    }

    private void put(String key, String value) throws Exception {
        etcdctl(value, "put " + key);
    }

    private void etcdctl(String input, String line) throws Exception {
        EtcdctlProgram program =
                new EtcdctlProgram(new ByteArrayInputStream(input.getBytes(ISO_8859_1)));
        Commands.Result result =
                Commands.run(
                        program,
                        env,
                        (line + " --dial-timeout=1m --command-timeout=1m").split(" "));
        assertThat(result.status()).as(result.output()).isZero();
    }

    private String registry(String line, String... more) throws Exception {
        List<String> words = new ArrayList<>(List.of((line + " --command-timeout=1m").split(" ")));
        words.addAll(List.of(more));
        Commands.Result result =
                Commands.run(new RegistryCommand(), env, words.toArray(String[]::new));
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    /** The lines of a table, with one space between columns. */
    private List<String> table(String line) throws Exception {
        return registry(line).replaceAll(" +", " ").lines().toList();
    }

    @Test
    void lsCountsKeysByType() throws Exception {
        assertThat(table("ls"))
                .containsExactly(
                        "TYPE KEYS PREFIX",
                        "customresourcedefinitions 1 /registry/apiextensions.k8s.io/customresourcedefinitions/",
                        "configmaps 1 /registry/configmaps/",
                        "deployments 1 /registry/deployments/",
                        "widgets.example.com 1 /registry/example.com/widgets/",
                        "- 1 /registry/notes/",
                        "secrets 1 /registry/secrets/");
    }

    @Test
    void lsListsTheKeysOfAType() throws Exception {
        assertThat(table("ls cm -n default"))
                .containsExactly(
                        "KEY REVISION VERSION BYTES ENCODING",
                        "/registry/configmaps/default/old 3 2 18 JSON");
        assertThat(table("ls secrets")).endsWith("/registry/secrets/default/token 8 1 71 aescbc");
        assertThat(
                        JsonMapper.shared()
                                .readTree(registry("ls wd -o json"))
                                .at("/keys/0/key")
                                .asString())
                .isEqualTo("/registry/example.com/widgets/one");
    }

    @Test
    void getShowsAnObjectNowOrInThePast() throws Exception {
        assertThat(registry("get deploy web"))
                .isEqualTo(
                        """
                        # /registry/deployments/default/web
                        # revision 5, created at 4, version 2; 88 bytes, JSON
                        metadata:
                          name: web
                        spec:
                          replicas: 2
                        """);
        assertThat(registry("get deploy/web --rev 4 -o yaml --show-managed-fields"))
                .startsWith("metadata:")
                .contains("manager: creator", "replicas: 1");
        assertThat(registry("get /registry/notes/plain")).endsWith("6 bytes, text\nsecond\n");
    }

    @Test
    void getDecryptsWithTheKeysOfTheApiServer(@TempDir Path dir) throws Exception {
        Path keys =
                Files.writeString(
                        dir.resolve("keys.yaml"),
                        """
                        apiVersion: apiserver.config.k8s.io/v1
                        kind: EncryptionConfiguration
                        resources:
                        - resources: [secrets]
                          providers:
                          - aescbc: {keys: [{name: key1, secret: "%s"}]}
                        """
                                .formatted(Base64.getEncoder().encodeToString(AES_KEY)));
        assertThat(registry("get secret/token", "--encryption-provider-config=" + keys))
                .endsWith("JSON, encrypted by aescbc with key \"key1\"\nkind: Secret\n");
    }

    @Test
    void historyShowsWhoChangedWhat() throws Exception {
        assertThat(table("history deploy/web"))
                .containsExactly(
                        "REVISION EVENT BY CHANGED",
                        "4 created creator",
                        "5 changed scaler spec.replicas");
        assertThat(table("history deploy/gone -n test")).endsWith("6 created creator", "7 deleted");
        assertThat(table("history cm/old")).endsWith("3 changed (earlier revisions are compacted)");
    }

    @Test
    void diffShowsTheLastWriteOrChosenRevisions() throws Exception {
        assertThat(registry("diff deploy/web").lines())
                .startsWith("--- " + WEB + " at revision 4", "+++ " + WEB + " at revision 5")
                .endsWith(" spec:", "-  replicas: 1", "+  replicas: 2");
        assertThat(registry("diff deploy/web 5"))
                .startsWith(WEB + " is the same at revisions 5 and 12, except perhaps in");
        assertThat(registry("diff deploy/test/gone")).contains("\n-metadata:\n");
        assertThat(
                        JsonMapper.shared()
                                .readTree(registry("diff deploy/web 4 5 -o json"))
                                .path("changes"))
                .hasToString("[{\"path\":\"spec.replicas\",\"from\":1,\"to\":2}]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "get deploy/wep | did you mean /registry/deployments/default/web?",
                "get deploy/web -n test | did you mean /registry/deployments/default/web?",
                "history deploy/unrelated | there is no key /registry/deployments/default/unrelated;",
                "get deploy/test/gone | was deleted at revision 7; `jarnetes registry get /registry/deployments/test/gone --rev 6`",
                "get deploy/web --rev 3 | wasn't there at revision 3",
                "get cm/old --rev 2 | that revision was compacted",
                "get deploy/web --rev 99 | etcd hasn't reached that revision yet",
                "get secret/token | is encrypted (aescbc, key \"key1\"), and that key is missing",
                "ls deploymnets | did you mean deployments?",
                "ls cm -n def | no key begins with /registry/configmaps/def/;",
                "diff deploy/web last | \"last\" isn't a revision",
                "diff /registry/notes/plain | isn't an object"
            })
    void refusalsSayWhatIsWrong(String line, String message) {
        assertThatThrownBy(() -> registry(line))
                .isInstanceOf(UserException.class)
                .hasMessageContaining(message);
    }
}
