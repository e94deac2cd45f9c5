package io.jarnetes.backup.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The keys of etcd that typed names stand for. */
class RegistryNamesTest {

    private static final String TAB =
            """
            {"spec": {"group": "stable.example.com", "scope": "Namespaced", "names":
              {"plural": "crontabs", "singular": "crontab", "kind": "CronTab", "shortNames": ["ct"]}}}
            """;

    private final RegistryNames names =
            new RegistryNames(
                    "/registry", () -> List.of((ObjectNode) new JsonMapper().readTree(TAB)));

    @ParameterizedTest
    @CsvSource({
        "deploy/web, /registry/deployments/shop/web",
        "deployments/default/web, /registry/deployments/default/web",
        "Deployment.apps/web, /registry/deployments/shop/web",
        "no/node-0, /registry/minions/node-0",
        "svc/kubernetes, /registry/services/specs/shop/kubernetes",
        "ing/web, /registry/ingress/shop/web",
        "ct/nightly, /registry/stable.example.com/crontabs/shop/nightly",
        "crontabs.stable.example.com/a/b, /registry/stable.example.com/crontabs/a/b",
        "masterleases/10.0.0.1, /registry/masterleases/10.0.0.1",
        "/registry/pods/a/b, /registry/pods/a/b"
    })
    void keys(String word, String key) {
        assertThat(names.keys(word, "shop").getFirst()).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({
        "/registry/services/specs/shop/web, services, shop, web",
        "/registry/minions/node-0, nodes, '', node-0",
        "/registry/gone.example.com/things/shop/a, things.gone.example.com, shop, a",
        "/registry/podsecuritypolicy/strict, podsecuritypolicy, '', strict",
        "/registry/health, health, '', ''",
        "/calico/ipam/v2, /calico/, '', ipam/v2",
        "compact_rev_key, compact_rev_key, '', ''"
    })
    void places(String key, String type, String namespace, String name) {
        assertThat(names.place(key))
                .extracting("type", "namespace", "name")
                .containsExactly(type, namespace, name);
    }

    /** A key below {@code /registry} may look like another type's name. */
    @Test
    void aKeyWithoutItsBeginning() {
        assertThat(names.keys("services/specs/default/kubernetes", "shop"))
                .endsWith("/registry/services/specs/default/kubernetes");
    }

    @ParameterizedTest
    @CsvSource({
        "po, '', /registry/pods",
        "po, shop, /registry/pods/shop",
        "pods/shop/, '', /registry/pods/shop",
        "ct, '', /registry/stable.example.com/crontabs",
        "masterleases, '', /registry/masterleases",
        "/registry/pods/, '', /registry/pods"
    })
    void prefixes(String word, String namespace, String prefix) {
        assertThat(names.prefix(word, namespace)).isEqualTo(prefix);
    }

    @Test
    void aFolderWithKeysNeedsNoHistory() {
        RegistryNames lazy =
                new RegistryNames(
                        "/registry",
                        List::of,
                        () -> {
                            throw new AssertionError("the history was read");
                        },
                        "/registry/minions/"::equals);
        assertThat(lazy.keys("minions/a", "shop")).containsExactly("/registry/minions/a");
        assertThat(lazy.prefix("minions", "")).isEqualTo("/registry/minions");
    }
}
