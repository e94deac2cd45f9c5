package io.jarnetes.challenges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Script;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChallengeTest {

    private final Example example = new Example();

    private Folder folder() {
        return Example.folder("shop", example.files());
    }

    private Challenge read() {
        return Challenge.read(folder());
    }

    static Stream<String> mistakes() throws IOException {
        return Files.readAllLines(Path.of("src/test/testdata/challenge-mistakes.txt")).stream()
                .skip(1);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeHasItsFileAndLine(String row) {
        String[] cells = row.split(" \\| ", -1);
        example.replace(cells[0], cells[1].translateEscapes(), cells[2].translateEscapes());
        assertThatThrownBy(this::read)
                .isInstanceOf(UserException.class)
                .hasMessageStartingWith("shop/" + cells[0] + ":" + cells[3] + ": ")
                .hasMessageContaining(cells[4]);
    }

    @ParameterizedTest
    @ValueSource(strings = {"challenge.yaml", "task.md", "hints.md", "solution.md"})
    void anEmptyOrMissingFileIsNamed(String file) {
        example.files().put(file, "");
        assertThatThrownBy(this::read).hasMessageStartingWith("shop/" + file + ":1: ");
        example.files().remove(file);
        assertThatThrownBy(this::read).hasMessage("shop/" + file + ":1: this file is missing");
    }

    @Test
    void englishStandsInForAMissingTranslation() {
        Challenge challenge = read();
        assertThat(challenge.summary().title()).isEqualTo(new Text("Shop", "商店"));
        assertThat(challenge.task()).isEqualTo(new Text("Nobody comes.", "沒有客人。"));
        assertThat(challenge.hints())
                .containsExactly(
                        new Text("Look.", "Look."),
                        new Text("Read.", "Read."),
                        new Text("Turn.", "Turn."));
    }

    @Test
    void aTranslationMayDifferInTrailingSpaces() {
        example.replace("zh-TW/solution.md", "\n", "  \n");
        assertThat(read().repair()).hasSize(1);
    }

    @Test
    void onlyShBlocksAreCommands() {
        example.files()
                .put(
                        "wrong.md",
                        "````text\n```sh\nno\n```\n````\n1. Step\n   ~~~ sh\n   a\n    b\n   ~~~\n");
        assertThat(read().wrongRepairs()).containsExactly(new Script("shop/wrong.md:7", "a\n b\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "shell", "zsh", "Bash"})
    void otherNamesOfAShellAreNotSkipped(String language) {
        example.replace("wrong.md", "```sh", "```" + language + "\ntrue\n```\n```sh");
        assertThat(read().wrongRepairs()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"challenge.yml", "challenge.yaml.txt"})
    void aWrongEndingIsNamed(String file) {
        example.files().remove("challenge.yaml");
        example.files().put(file, "");
        assertThatThrownBy(this::read).hasMessageContaining("should " + file);
    }

    @Test
    void controlCharactersAreEscaped() {
        example.replace("task.md", "Shop", "\033[2J\233")
                .replace("hints.md", "Look.", "a\bb")
                .replace("challenge.yaml", "The shop is open.", "\"\\e[1A\\nmet\"");
        Challenge challenge = read();
        assertThat(challenge.summary().title().english()).isEqualTo("\\u001b[2J\\u009b");
        assertThat(challenge.hints().getFirst().chinese()).isEqualTo("a\\u0008b");
        assertThat(challenge.goals().texts().getFirst().english()).isEqualTo("\\u001b[1A met");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesFromWindowsMeanTheSame(String charset, @TempDir Path dir) throws IOException {
        Path path =
                example.write(
                        dir.resolve("my shop"),
                        text ->
                                ("\uFEFF" + text.strip().replace("\n", "\r\n"))
                                        .getBytes(Charset.forName(charset)));
        Files.write(path.resolve(".DS_Store"), new byte[2 << 20]);
        Challenge saved = Challenge.read(Catalog.resolve(path + "/./"));
        Challenge plain = read();
        assertThat(saved.name()).isEqualTo("my shop");
        assertThat(saved.summary().title()).isEqualTo(plain.summary().title());
        assertThat(saved.hints()).isEqualTo(plain.hints());
        assertThat(saved.repair().getFirst().commands())
                .isEqualTo(plain.repair().getFirst().commands());
    }

    @Test
    void theZipHasAllThatTheChallengeNeeds(@TempDir Path dir) throws IOException {
        Folder original = Challenge.read(Folder.read(example.write(dir.resolve("a")))).folder();
        Folder copy = Folder.unzip(Files.write(dir.resolve("zip"), original.zip()));
        assertThat(Challenge.read(copy).name()).isEqualTo("a");
        assertThat(copy.yaml(Folder.DEFINITION).where())
                .isEqualTo(dir.resolve("a/challenge.yaml") + ":1");
        assertThat(copy.sameFiles(folder())).isTrue();
        example.replace("sign.yaml", "80", "81");
        assertThat(copy.sameFiles(folder())).isFalse();
    }

    @Test
    void aChallengeIsNotMended() {
        assertThat(new ChallengePolicy(Path.of("lab")).refusesMend().orElseThrow())
                .contains("off in a challenge", "challenge hint");
    }
}
