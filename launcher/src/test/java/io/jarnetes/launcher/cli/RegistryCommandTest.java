package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.text.UserException;
import io.jarnetes.launcher.Commands;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** {@code jarnetes registry} on an etcd with a known history. */
class RegistryCommandTest extends WithEtcd {
    private static final String WEB = "/registry/deployments/default/web";

    private String snapshot = "";

    @BeforeAll
    void write() throws Exception {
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
        snapshot = save("all.db");
    }

    private static String deployment(int replicas, String manager) {
        return "{\"metadata\":{\"name\":\"web\",\"managedFields\":[{\"manager\":\"%s\"}]},\"spec\":{\"replicas\":%s}}"
                .formatted(manager, replicas);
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
    void getDecryptsWithTheKeysOfTheApiServer() throws Exception {
        assertThat(registry("get secret/token", withKeys()))
                .endsWith("JSON, encrypted by aescbc with key \"key1\"\nkind: Secret\n");
    }

    @Test
    void historyShowsWhoChangedWhat() throws Exception {
        assertThat(table("history deploy/web"))
                .containsExactly(
                        "REVISION EVENT BY CHANGED",
                        "4 created creator",
                        "5 changed scaler spec.replicas");
        assertThat(table("history deploy/gone -n test"))
                .endsWith("6 created creator", "7 deleted client (inferred)");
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
    @ValueSource(
            strings = {
                "ls",
                "ls wd",
                "get deploy/web --rev 4",
                "history cm/old",
                "history deploy/gone -n test",
                "diff deploy/web",
                "diff deploy/web 4",
                "changes"
            })
    void aSnapshotShowsTheSame(String line) throws Exception {
        assertThat(registry(line, "--snapshot", snapshot)).isEqualTo(registry(line));
    }

    @Test
    void aWrongKeyIsNamedAsTheCause() throws Exception {
        String flag = withKeys();
        Path keys = dir.resolve("keys.yaml");
        Files.writeString(keys, Files.readString(keys).replace("AAAA", "BBBB"));
        assertThatThrownBy(() -> registry("get secret/token", flag))
                .hasMessageContainingAll(
                        keys + " is the wrong key", "--encryption-provider-config");
    }

    @Test
    void keysAreFoundBesideAnyFileOfKubeconfig() throws Exception {
        withKeys();
        Path pki = Files.createDirectory(dir.resolve("second"));
        Files.copy(dir.resolve("keys.yaml"), pki.resolve("encryption-config.yaml"));
        String files = dir.resolve("config") + File.pathSeparator + pki.resolve("config");
        String[] words = {"get", "secret/token", "--snapshot", snapshot};
        assertThat(Commands.run(new RegistryCommand(), Map.of("KUBECONFIG", files), words).output())
                .contains("kind: Secret");
    }

    @Test
    void aHistoryWithoutTheKeyIsIncomplete() throws Exception {
        assertThatThrownBy(() -> registry("history secret/token"))
                .hasMessageContainingAll("the result is incomplete", "key \"key1\"");
        assertThat(table("history secret/token --salvage", "--snapshot", snapshot))
                .anyMatch(row -> row.contains("(the value can't be read)"));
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
                "get secret/token | is encrypted with the aescbc key \"key1\", which is missing",
                "ls deploymnets | did you mean deployments?",
                "ls cm -n def | no key begins with /registry/configmaps/def/;",
                "du deploymnets | did you mean deployments?",
                "changes 2 | revision 2 has been compacted; revisions 3 to 12 can be read",
                "changes 9 5 | takes the earlier revision first",
                "export ns/old | if it was deleted before revision 3, where the history begins, use an earlier backup",
                "export /registry/notes/plain | isn't a Kubernetes object",
                "diff deploy/web last | \"last\" isn't a revision",
                "diff /registry/notes/plain | isn't an object"
            })
    void refusalsSayWhatIsWrong(String line, String message) {
        assertThatThrownBy(() -> registry(line))
                .isInstanceOf(UserException.class)
                .hasMessageContaining(message);
        assertThatThrownBy(() -> registry(line, "--snapshot", snapshot))
                .hasMessageContaining(message);
    }
}
