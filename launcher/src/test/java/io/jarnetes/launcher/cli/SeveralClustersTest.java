package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.launcher.Commands;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** API servers with different prefixes can share one etcd. */
class SeveralClustersTest extends WithEtcd {
    private static final String ALL = "--etcd-prefix: \"/registry\", \"/a\", \"/registry/inner\"";

    @BeforeAll
    void write() throws Exception {
        String object =
                """
                {"apiVersion":"v1","kind":"%s","metadata":{"name":"%s"}%s}\
                """;
        for (String prefix : List.of("/registry", "/a", "/registry/inner")) {
            put(prefix + "/namespaces/default", object.formatted("Namespace", "default", ""));
            put(
                    prefix + "/configmaps/default/prices",
                    object.formatted(
                            "ConfigMap", "prices", ",\"data\":{\"of\":\"" + prefix + ".\"}"));
        }
        store("serviceaccounts/namespaces/default", "v1 ServiceAccount", "", "");
        store("serviceaccounts/namespaces/kube-system", "v1 ServiceAccount", "", "");
        store("temporal.example/namespaces/default", "temporal.example/v1 Namespace", "", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ls", "get cm/prices", "du", "changes", "export cm/prices"})
    void noCommandChoosesAmongThem(String line) {
        assertThatThrownBy(() -> registry(line)).hasMessageEndingWith(ALL);
    }

    @Test
    void openDoesNotChooseEither() throws Exception {
        String backup = save("all.db");
        assertThatThrownBy(() -> Commands.run(new OpenCommand(), backup, "--", "true"))
                .hasMessageContaining(ALL);
    }

    @Test
    void theFlagOrAWholeKeyChooses() throws Exception {
        assertThat(registry("export cm/prices --etcd-prefix=/a")).contains("of: /a.");
        assertThat(registry("export /registry/inner/configmaps/default/prices"))
                .contains("of: /registry/inner.");
        assertThat(registry("export ns/default --etcd-prefix=/registry"))
                .contains("of: /registry.")
                .containsOnlyOnce("kind: ConfigMap");
    }
}
