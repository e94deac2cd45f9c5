package io.jarnetes.challenges.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.challenges.Example;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class FolderTest {

    private static final String OBJECT = "{apiVersion: a.b/v1, kind: A, metadata: {name: a}}";

    @TempDir Path dir;

    private static Entry yaml(String text) {
        return Example.folder("x", Map.of("a", text)).yaml("a");
    }

    private static List<Entry> manifests(Path folder, String file) {
        return Folder.read(folder).manifests(yaml(file));
    }

    @Test
    void textStaysAsWritten() {
        assertThat(yaml("[1.10, no, 010, '$${HOME} $1']").list().stream().map(item -> item.text()))
                .containsExactly("1.10", "no", "010", "${HOME} $1");
        assertThat(yaml("${dir}/a").text(Map.of("dir", "C:\\$1"))).isEqualTo("C:\\$1/a");
    }

    @Test
    void onlyRandomWordsAreFilledInManifestsAndGivenFiles() {
        String shellSyntax = "${HOME} $${A:-${dir}} ${ ";
        String escaped = "$${random:a} ";
        String nested = "${B:-${random:a}}";
        String manifest =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {script: '%s'}}"
                        .formatted(shellSyntax + escaped + nested);
        Folder folder = Example.folder("x", Map.of("step.yaml", "map.yaml", "map.yaml", manifest));
        Entry fileName = folder.yaml("step.yaml");

        String filled = shellSyntax + "${random:a} ${B:-" + folder.word("random:a") + "}";
        assertThat(fileName.fileText()).contains(filled);
        assertThat(folder.manifests(fileName).getFirst().manifest().toString()).contains(filled);
    }

    @Test
    void anExportLosesTheMarksOfItsCluster() {
        assertThat(
                        yaml("metadata: {name: a, uid: b, resourceVersion: '1', managedFields: []}")
                                .manifest())
                .hasToString("{\"metadata\":{\"name\":\"a\"}}");
    }

    @Test
    void randomWordsLastUntilTheyAreRedrawn() throws IOException {
        Folder folder =
                Example.folder(
                        "x",
                        Map.of(Folder.DEFINITION, "['${random:a}', '${random:a}', '${random:b}']"));
        JsonNode words = folder.yaml(Folder.DEFINITION).json();
        assertThat(words.toString()).matches("\\[(\"[a-z]{12}\"),\\1,(?!\\1).*");
        Folder copy = Folder.unzip(Files.write(dir.resolve("zip"), folder.zip()));
        assertThat(copy.yaml(Folder.DEFINITION).json()).isEqualTo(words);
        assertThat(copy.redrawn().yaml(Folder.DEFINITION).json()).isNotEqualTo(words);
    }

    @Test
    void aliasesWorkWithinBounds() {
        assertThat(yaml("a: &a {b: 1, c: 2}\nd: {<<: *a, c: 3}").get("d").json())
                .hasToString("{\"b\":1,\"c\":3}");
        StringBuilder doubling = new StringBuilder("- &a0 x\n");
        for (int i = 0; i < 40; i++) {
            doubling.append("- &a%s [*a%s, *a%s]\n".formatted(i + 1, i, i));
        }
        String longText = "- &a " + "x".repeat(10_000) + "\n- *a".repeat(1000);
        for (String text : List.of(doubling.toString(), longText)) {
            assertThatThrownBy(() -> yaml(text))
                    .hasMessageMatching("x/a:\\d+: .*too much content.*");
        }
    }

    @Test
    void listsAreFlattenedAndEmptyDocumentsSkipped() throws IOException {
        Files.writeString(
                Files.createDirectory(dir.resolve("b c")).resolve("d"),
                "---\n---\n%1$s\n---\nkind: List\nitems: [%1$s, %1$s]\n---\n".formatted(OBJECT));
        assertThat(manifests(dir, ".\\b c\\d")).hasSize(3);
    }

    @Test
    void sizesAndCountsAreBounded() throws IOException {
        assertThatThrownBy(() -> yaml("? " + "k".repeat(1025)))
                .hasMessageContaining("a short text");
        Files.write(dir.resolve("large"), new byte[(1 << 20) + 1]);
        assertThatThrownBy(() -> manifests(dir, "large")).hasMessageContaining("up to 1 MiB");
        Files.writeString(dir.resolve("many"), (OBJECT + "\n---\n").repeat(1001));
        assertThatThrownBy(() -> manifests(dir, "many"))
                .hasMessageEndingWith("many:2001: a challenge may have 1000 objects");
    }

    @ParameterizedTest
    @CsvSource({"100, 1", "4, 1000000"})
    void soIsTheWholeFolder(int allowed, int bytes) throws IOException {
        Folder folder = Folder.read(dir);
        for (int i = 0; i < allowed; i++) {
            Files.write(dir.resolve("file" + i), new byte[bytes]);
            assertThat(folder.has("file" + i)).isTrue();
        }
        Files.write(dir.resolve("more"), new byte[bytes]);
        assertThatThrownBy(() -> folder.has("more")).hasMessageContaining("4 MiB in all");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void linksMayNotLeaveTheFolder() throws IOException {
        Path inner = Files.createDirectory(dir.resolve("in"));
        Files.createSymbolicLink(
                inner.resolve("file"), Files.writeString(dir.resolve("in2"), OBJECT));
        Files.createSymbolicLink(inner.resolve("up"), dir);
        for (String name : List.of("file", "up/in2")) {
            assertThatThrownBy(() -> manifests(inner, name))
                    .hasMessageContaining("a link leads out");
            assertThat(manifests(dir, "in/" + name)).hasSize(1);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyRegularFilesAreOpened() throws Exception {
        assertThat(new ProcessBuilder("mkfifo", dir + "/pipe").start().waitFor()).isZero();
        for (String name : List.of("pipe", ".")) {
            assertThatThrownBy(() -> manifests(dir, name))
                    .hasMessageContaining("not a regular file");
        }
    }

    @Test
    void aDamagedZipIsNamed() throws IOException {
        Path zip = Files.writeString(dir.resolve("zip"), "PK");
        assertThatThrownBy(() -> Folder.unzip(zip))
                .hasMessageStartingWith("cannot read the challenge in " + zip);
    }
}
