package io.jarnetes.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches by kubectl's names, below another prefix than the usual one. */
@SuppressWarnings("NullAway.Init") // set before all tests
class SearchTest {
    private static final String ROOT = "/lab/";
    private static final String CRD =
            """
            {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
             "metadata": {"name": "widgets.example.com"},
             "spec": {"group": "example.com", "scope": "Namespaced",
                      "names": {"plural": "widgets", "kind": "Widget", "shortNames": ["%s"]}}}
            """;
    private static final List<String> KEYS =
            List.of(
                    "configmaps/default/deploy",
                    "deployments/default/web",
                    "example.com/widgets/default/one",
                    "flowschemas/system-nodes",
                    "minions/node-0",
                    "namespaces/default",
                    "services/endpoints/default/web",
                    "services/specs/default/db",
                    "services/specs/default/web",
                    "services/specs/shop/web.1");

    @TempDir static Path dir;
    private static TestEtcd etcd;
    private static Tab tab;

    @BeforeAll
    static void start() throws IOException {
        etcd = new TestEtcd(dir, TestPorts.take(2), 0).ready();
        tab = Tab.of(false, etcd.url);
        // Before Kubernetes arrives, its names are ordinary words.
        tab.seen(etcd.put("my-service-key", ""));
        assertThat(found("service")).containsExactly("my-service-key");
        etcd.delete("my-service-key");
        KEYS.forEach(key -> tab.seen(etcd.put(ROOT + key, "")));
    }

    @AfterAll
    static void stop() {
        tab.close();
        etcd.close();
    }

    private static List<String> found(String words) {
        return Tab.rows(tab.get("registry/tree", "q", words).required("entries"), "/key").stream()
                .map(key -> key.replace(ROOT, ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    nodes, minions/node-0
                    NO, minions/node-0
                    minions, minions/node-0
                    nod, flowschemas/system-nodes minions/node-0
                    svc, services/specs/default/db services/specs/default/web services/specs/shop/web.1
                    svc shop, services/specs/shop/web.1
                    svc/we, services/specs/default/web services/specs/shop/web.1
                    svc/default/web, services/specs/default/web
                    svc/web., services/specs/shop/web.1
                    services/endpoints, services/endpoints/default/web
                    ep, services/endpoints/default/web
                    deployments.apps, deployments/default/web
                    deployments.v1.apps/web, deployments/default/web
                    svc/web -n shop, services/specs/shop/web.1
                    nodes -A, minions/node-0
                    'nodes,ep', minions/node-0 services/endpoints/default/web
                    deploy, configmaps/default/deploy deployments/default/web
                    """)
    void wordsFindKeys(String words, String keys) {
        assertThat(found(words)).containsExactly(keys.split(" "));
    }

    @Test
    void aNameIsNeverAPattern() {
        for (String name :
                List.of(".*", "(", "[a-z]", "w?eb", "a|", "\\", "web{1}", "^", "$", "w+")) {
            assertThat(found("svc/" + name)).as(name).isEmpty();
        }
    }

    @Test
    void customNamesFollowTheirCrd() {
        String crd = ROOT + "apiextensions.k8s.io/customresourcedefinitions/widgets.example.com";
        assertThat(found("wg")).isEmpty();
        tab.seen(etcd.put(crd, CRD.formatted("wg")));
        for (String words : List.of("wg", "widget/one", "widgets.example.com default")) {
            assertThat(found(words)).as(words).containsExactly("example.com/widgets/default/one");
        }
        tab.seen(etcd.put(crd, CRD.formatted("wd")));
        assertThat(found("wg")).isEmpty();
        assertThat(found("wd")).hasSize(1);
        tab.seen(etcd.delete(crd));
        assertThat(found("wd")).isEmpty();
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void theShownCommandFindsTheSame() throws IOException {
        for (String words :
                List.of("no", "deploy", "svc/web.", "svc shop", "svc/[(", "svc,deploy -n shop")) {
            String line = tab.get("registry/command", "q", words).path("command").asString();
            String keys = String.join(" ", KEYS.stream().map(key -> ROOT + key).toList());
            Process bash = new ProcessBuilder("bash").redirectErrorStream(true).start();
            try (OutputStream in = bash.getOutputStream()) {
                String filters = line.substring(line.indexOf(" | "));
                in.write(("printf '%s\\n' " + keys + filters).getBytes(UTF_8));
            }
            String printed = new String(bash.getInputStream().readAllBytes(), UTF_8);
            assertThat(printed.replace(ROOT, "").lines()).as(line).isEqualTo(found(words));
        }
    }

    @Test
    void thePageExplainsEachFolderThatIsNotNamedAfterItsResource() throws IOException {
        try (InputStream in = Console.class.getResourceAsStream("web/registry/texts.js")) {
            String page = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
            assertThat(new RegistryNames("", List::of).types())
                    .filteredOn(type ->
                            !type.prefix().matches("(/[^/]+\\.[^/]+)?/" + type.name() + "/"))
                    .isNotEmpty()
                    .allSatisfy(type ->
                            assertThat(page).contains('"' + type.prefix().substring(1) + '"'));
        }
    }
}
