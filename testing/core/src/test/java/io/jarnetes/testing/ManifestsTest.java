package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("packages")
@Tag("integration")
class ManifestsTest {

    private static final JarnetesCluster CLUSTER = JarnetesCluster.builder().apiOnly().start();
    private static final String AS_JSON =
            "{\t\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"a\"}}";

    private final Path dir;

    ManifestsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    private static void load(Path location) {
        Manifests.load(
                CLUSTER,
                List.of(location.toString()),
                () -> CLUSTER.save("loading"),
                JarnetesCluster.PATIENCE);
    }

    private static String pod(String name) {
        return "apiVersion: v1\nkind: Pod\nmetadata: {name: " + name + "}\n";
    }

    private Path write(String name, String text) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    private static List<String> titles(Object location, @Nullable ClassLoader loader) {
        return Manifests.read(CLUSTER, List.of(location.toString()), loader).stream()
                .map(each -> each.object().title())
                .toList();
    }

    @Test
    void objectsComeAfterThoseThatTheyNeed() {
        assertThat(titles("shop-operator", getClass().getClassLoader()))
                .startsWith(
                        "Namespace shop-system",
                        "Namespace default",
                        "CustomResourceDefinition shops.example.org",
                        "ServiceAccount shop-system/operator")
                .containsSequence(
                        "Service shop-system/operator", "ValidatingWebhookConfiguration shops");
    }

    @Test
    void aFolderMayHoldOtherFiles() throws IOException {
        write("README.md", "a: b: c");
        write("._a.yaml", "\0");
        write("empty.yaml", "");
        assertThatThrownBy(() -> titles(dir, null))
                .hasMessageStartingWith(dir + " can't be loaded: the folder has no");
        write("sub/b.YML", pod("b"));
        write("a.yaml", pod("a"));
        write("a.json", AS_JSON);
        assertThat(titles(dir, null)).containsExactly("Pod a", "Pod b");
    }

    @Test
    void aFolderMayBeInSeveralClassPathEntries() throws IOException {
        write("my classes/crds/b.yaml", pod("b"));
        Path jar = dir.resolve("my lib.jar");
        Map<String, String> entries =
                Map.of(
                        "crds/",
                        "",
                        "crds/a.yaml",
                        pod("a"),
                        "crds/b.yaml",
                        pod("b") + "spec: {}\n---\n" + pod("c"),
                        "crds2/d.yaml",
                        pod("d"));
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        URL[] path = {dir.resolve("my classes").toUri().toURL(), jar.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(path, null)) {
            assertThat(titles("crds", loader))
                    .containsExactly("Pod a", "Pod b")
                    .isEqualTo(titles("crds/", loader));
            assertThat(titles("crds/a.yaml", loader)).containsExactly("Pod a");
            assertThat(titles("crds/b.yaml", loader)).containsExactly("Pod b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesAreReadAsPeopleSaveThem(String charset) throws IOException {
        for (String text :
                List.of(
                        "# licence\n---\n---\n" + pod("a") + "...\n--- # nothing\n",
                        "%YAML 1.1\n---\n" + pod("a"),
                        "{apiVersion: v1, kind: PodList, items: [{metadata: {name: a}}]}",
                        "\n" + AS_JSON,
                        AS_JSON + AS_JSON)) {
            Files.writeString(
                    dir.resolve("a.yaml"),
                    "\uFEFF" + text.replace("\n", "\r\n"),
                    Charset.forName(charset));
            assertThat(titles(dir.resolve("a.yaml"), null)).as(text).containsExactly("Pod a");
        }
    }

    @Test
    void errorsNameTheirFileAndQuoteNothing() throws IOException {
        Path first = write("a.yaml", pod("a"));
        Map<String, String> errors =
                Map.of(
                        pod("b") + "---\npassword: hunter2: x",
                        "line 5",
                        "{{- if .Values.a }}\n" + pod("b"),
                        "load Helm's output",
                        pod("b") + "---\nkind: Pod\nmetadata: {}",
                        "the document at line 4 has no apiVersion",
                        pod("a") + "spec: {}",
                        "Pod a differs from the one in " + first,
                        "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization",
                        "the output of kustomize",
                        "apiVersion: v2\nname: shop",
                        "has no kind, no metadata. If this file isn't a manifest",
                        "[" + AS_JSON + "]",
                        "has no apiVersion",
                        "a\0",
                        "save the file as UTF-8");
        for (Map.Entry<String, String> error : errors.entrySet()) {
            Path file = write("b.yaml", error.getKey());
            assertThatThrownBy(() -> titles(dir, null))
                    .isInstanceOf(JarnetesException.class)
                    .hasMessageStartingWith(file + " can't be loaded: ")
                    .hasMessageContaining(error.getValue())
                    .hasMessageNotContaining("hunter2");
        }
        assertThatThrownBy(() -> titles(write("empty.yaml", "# nothing"), null))
                .hasMessageEndingWith("there are no objects");
        assertThatThrownBy(() -> titles("crds/*.yaml", null)).hasMessageEndingWith("or wildcard");
        assertThatThrownBy(() -> titles("none", null))
                .hasMessageStartingWith("none can't be loaded: there is no such");
    }

    @Test
    void aWebhookChecksWhatFollowsItsFileOrFolder() throws IOException {
        String check =
                "{apiVersion: admissionregistration.k8s.io/v1, kind: Check, metadata: {name: a},"
                        + " webhooks: [{clientConfig: {service: {namespace: a, name: pods}}}]}\n";
        assertThat(titles(write("in/a.yaml", check + "---\n" + pod("a")), null))
                .containsExactly("Check a", "Pod a");
        List<String> both =
                List.of(dir.resolve("in").toString(), write("b.yaml", pod("b")).toString());
        assertThat(Manifests.read(CLUSTER, both, null))
                .map(each -> each.object().title())
                .containsExactly("Pod a", "Check a", "Pod b");
    }

    @Test
    void onlyADefinitionThatAnEarlierObjectNeedsMovesPastAWebhook() throws IOException {
        String file =
                """
                apiVersion: v1
                kind: List
                items:
                - {apiVersion: a.org/v1, kind: Toy, metadata: {name: a, namespace: used}}
                - {apiVersion: admissionregistration.k8s.io/v1, kind: Check, metadata: {name: a}}
                - {apiVersion: v1, kind: Namespace, metadata: {name: checked}}
                - {apiVersion: v1, kind: Namespace, metadata: {name: used}}
                - apiVersion: apiextensions.k8s.io/v1
                  kind: CustomResourceDefinition
                  metadata: {name: toys.a.org}
                  spec: {group: a.org, names: {kind: Toy}}
                """;
        assertThat(titles(write("a.yaml", file), null))
                .containsExactly(
                        "Namespace used",
                        "CustomResourceDefinition toys.a.org",
                        "Toy used/a",
                        "Check a",
                        "Namespace checked");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    v1, kind: ConfigMap, date: {a: b} | unknown field "date"
                    v1, kind: ConfigMap, data: {a: b, a: c} | the key "a" occurs twice
                    v1, kind: ConfigMap, data: {port: 80} | cannot unmarshal number
                    v1, kind: ConfigMap, data: {debug: yes} | cannot unmarshal bool
                    v1, kind: Namespace, misspelt: true | unknown field "misspelt"
                    cert-manager.io/v1, kind: Issuer | Issuer default: the cluster doesn't serve
                    """)
    void mistakesAreRefused(String fields, String message) throws IOException {
        Path file = write("a.yaml", "{metadata: {name: default}, apiVersion: " + fields + "}");
        assertThatThrownBy(() -> load(dir))
                .hasMessageStartingWith(file + " can't be loaded: ")
                .hasMessageContaining(message);
    }

    @Test
    void whatKubectlTakesIsLoaded() throws IOException {
        load(
                write(
                        "a.yaml",
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: a, resourceVersion: "7", annotations: {by: José}}
                        spec:
                          hostNetwork: yes
                          hostNetwork: yes
                          containers: [{name: a, image: a, unknown: null, resources: {limits: {cpu: 0.5}}}]
                          volumes: [{name: a, secret: {secretName: a, defaultMode: 0400}}]
                        ---
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: ClusterRole
                        metadata: {name: view, namespace: ignored, labels: {patched: "yes"}}
                        """));
        Tree pod = Tree.get(CLUSTER.client(), "/api/v1/namespaces/default/pods/a");
        assertThat(pod.text("metadata", "annotations", "by")).isEqualTo("José");
        assertThat(pod.text("spec")).contains("hostNetwork=true", "cpu=500m", "defaultMode=256");
        assertThat(CLUSTER.client().rbac().clusterRoles().withLabel("patched").list().getItems())
                .hasSize(1);
    }

    @Test
    void theClassPathComesFirst() throws IOException {
        String folder = "src/test/resources/shop-operator/crds";
        write(
                folder + "/a.yaml",
                "{apiVersion: a.org/v1, kind: AllowList, metadata: {name: a}, items: []}");
        PrintStream err = System.err;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try (URLClassLoader loader = new URLClassLoader(new URL[] {dir.toUri().toURL()}, null)) {
            assertThat(titles(folder, loader)).containsExactly("AllowList a");
            assertThat(titles("./" + folder, loader))
                    .containsExactly("CustomResourceDefinition shops.example.org");
        } finally {
            System.setErr(err);
        }
        assertThat(output.toString(StandardCharsets.UTF_8)).containsOnlyOnce("write ./" + folder);
    }
}
