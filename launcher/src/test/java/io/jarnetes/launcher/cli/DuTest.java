package io.jarnetes.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code registry du} on a store with known sizes, under OpenShift's prefix. */
class DuTest extends WithEtcd {
    private static final String HOT = "/kubernetes.io/configmaps/shop/hot";
    private static final String HOSTILE = "/kubernetes.io/configmaps/evil/\u001b[2J";
    private static final int HOT_BYTES = 10_000;

    private String snapshot = "";

    @BeforeAll
    void write() throws Exception {
        put("junk", "x".repeat(900_000));
        etcdctl("", "del junk");
        put("/kubernetes.io/namespaces/default", "{}");
        etcdctl("", "compact 4 --physical");
        for (int i = 1; i <= 4; i++) {
            String object =
                    """
                    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"managedFields":[{"manager":"sync","time":"%d"}]},"pad":"\
                    """
                            .formatted(i);
            put(HOT, object + "x".repeat(HOT_BYTES - HOT.length() - object.length() - 2) + "\"}");
        }
        put("/calico/pool", "y".repeat(5000 - "/calico/pool".length()));
        put("/calico/gone", "z".repeat(1000 - 2 * "/calico/gone".length()));
        etcdctl("", "del /calico/gone");
        String hostile =
                """
                {"apiVersion":"v1","kind":"ConfigMap","data":{"\\u001b":"a\\u009b\\n\\u0085\\u202e%s"},
                 "metadata":{"managedFields":[{"manager":"\\u001b\\r","time":"2030-01-02T03:04:0%1$sZ"}]}}
                """;
        put(HOSTILE, hostile.formatted(1));
        put(HOSTILE, hostile.formatted(2));
        put("/kubernetes.io/notes/bell", "ring\u0007\r");
        snapshot = save("du.db");
    }

    private JsonNode du(String line, String... more) throws Exception {
        return JsonMapper.shared().readTree(registry(line + " -o json", more).getBytes(UTF_8));
    }

    @Test
    void thePartsAddUpToTheFile() throws Exception {
        JsonNode usage = du("du --top 1", "--snapshot", snapshot);
        JsonNode parts = usage.path("parts");
        int checksumBytes = 32;
        assertThat(parts.path("total").asLong())
                .isEqualTo(Files.size(Path.of(snapshot)) - checksumBytes)
                .isEqualTo(parts.valueStream().limit(4).mapToLong(JsonNode::asLong).sum());
        assertThat(parts.path("free").asLong()).isGreaterThan(700_000);
        assertThat(parts.path("overhead").asLong()).isBetween(1L, 100_000L);
        for (String table : new String[] {"types", "namespaces", "keys"}) {
            for (String part : new String[] {"current", "history"}) {
                assertThat(
                                usage.path(table).findValues(part).stream()
                                        .mapToLong(JsonNode::asLong)
                                        .sum())
                        .isEqualTo(parts.path(part).asLong());
            }
        }
    }

    @Test
    void showsTypesNamespacesKeysAndWriters() throws Exception {
        assertThat(table("du"))
                .containsSubsequence(
                        "CURRENT HISTORY KEYS TYPE",
                        "5.0 kB 1.0 kB 1 /calico/",
                        "CURRENT HISTORY KEYS NAMESPACE",
                        "10 kB 30 kB 1 shop",
                        "CURRENT HISTORY KEYS LARGEST KEYS",
                        "10 kB 30 kB 1 " + HOT,
                        "0 B 1.0 kB 0 /calico/gone",
                        "WRITES VERSION HISTORY BY MOST REWRITTEN KEYS",
                        "4 4 30 kB sync " + HOT);
        assertThat(du("du").path("keys")).isEqualTo(du("du", "--snapshot", snapshot).path("keys"));
    }

    @Test
    void aTypeAndANamespaceNarrowTheRows() throws Exception {
        assertThat(du("du cm -n shop").at("/types/largest"))
                .hasToString(
                        "[{\"name\":\"configmaps\",\"keys\":1,\"current\":10000,\"history\":30000}]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ls cm",
                "du",
                "du -o json",
                "du -o yaml",
                "changes",
                "changes 12",
                "get cm/evil/\\x1b[2J",
                "get cm/evil/\\x1b[2J -o json",
                "get notes/bell",
                "history cm/evil/\\x1b[2J",
                "diff cm/evil/\\x1b[2J",
                "export cm/evil/\\x1b[2J"
            })
    void controlCharactersAreEscaped(String line) throws Exception {
        assertThat(registry(line))
                .containsPattern("\\\\(x1b|u001b|u0007|e)")
                .doesNotContainPattern("[\\p{Cc}\\u202e&&[^\\n]]");
    }

    @Test
    void errorsEscapeThemToo() {
        assertThatThrownBy(() -> registry("get cm/evil/[2J"))
                .hasMessageEndingWith("did you mean /kubernetes.io/configmaps/evil/\\x1b[2J?");
    }
}
