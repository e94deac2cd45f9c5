package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestsTest {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final String AS_JSON =
            "{\t\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"a\"}}";

    private final Path dir;

    ManifestsTest(@TempDir Path dir) {
        this.dir = dir;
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
        return Manifests.read(JSON, List.of(location.toString()), loader).stream()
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
        write(
                "kustomization.yaml",
                "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization");
        write("Chart.yaml", "apiVersion: v2\nname: shop");
        write("patch.yaml", "- {op: remove, path: /spec}");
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
                        "[" + AS_JSON + "]")) {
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
        assertThatThrownBy(() -> titles("crds/*.yaml", null)).hasMessageEndingWith("or wildcard");
        assertThatThrownBy(() -> titles("none", null))
                .hasMessageStartingWith("none can't be loaded: there is no such");
    }

    @Test
    void onlyAWebhookInPodsLosesItsPlaceInAFile() throws IOException {
        String file =
                """
                - {apiVersion: v1, kind: Service, metadata: {name: real}}
                - {apiVersion: v1, kind: Service, metadata: {name: pods}, spec: {selector: {a: b}}}
                - {apiVersion: admissionregistration.k8s.io/v1, kind: Check, metadata: {name: a}, webhooks: [HOOK]}
                - {apiVersion: v1, kind: Namespace, metadata: {name: a}}
                """;
        String service = "{clientConfig: {service: {namespace: default, name: real}}}";
        for (String hook : List.of("", "{clientConfig: {url: a}}", service)) {
            assertThat(titles(write("a.yaml", file.replace("HOOK", hook)), null))
                    .containsExactly("Service real", "Service pods", "Check a", "Namespace a");
        }
        assertThat(
                        titles(
                                write(
                                        "a.yaml",
                                        file.replace("HOOK", service.replace("real", "pods"))),
                                null))
                .containsExactly("Namespace a", "Service real", "Service pods", "Check a");
    }

    @Test
    void nothingIsLeftOutSilently() throws IOException {
        String folder = "src/test/resources/shop-operator/crds";
        write(
                folder + "/a.yaml",
                "{apiVersion: a.org/v1, kind: AllowList, metadata: {name: a}, items: []}\n---\nKind: Pod\nmetadata: {}");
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
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("the document at line 2 of ")
                .containsOnlyOnce("write ./" + folder);
    }
}
