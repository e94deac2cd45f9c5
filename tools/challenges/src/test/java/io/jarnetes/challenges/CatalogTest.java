package io.jarnetes.challenges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.challenges.format.Text;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A new folder in {@code challenges/} needs a line in {@code order.txt}, both languages and a
 * {@code wrong.md}.
 */
class CatalogTest {

    private static final Path SOURCES = Checkout.path("challenges");

    static List<String> names() {
        return Catalog.names();
    }

    @Test
    void everyFolderIsListedOnce() throws IOException {
        assertThat(names()).isEqualTo(Files.readAllLines(SOURCES.resolve("order.txt")));
        try (Stream<Path> files = Folders.list(SOURCES)) {
            assertThat(
                            files.filter(Files::isDirectory)
                                    .map(dir -> String.valueOf(dir.getFileName())))
                    .containsExactlyInAnyOrderElementsOf(names());
        }
    }

    @Test
    void mostAreAboutEtcdAndTheControlPlane() {
        assertThat(names().stream().map(name -> Summary.read(Catalog.resolve(name)).topic()))
                .hasSizeGreaterThanOrEqualTo(24)
                .containsOnly("etcd", "control-plane", "workloads")
                .filteredOn(topic -> !topic.equals("workloads"))
                .hasSizeGreaterThanOrEqualTo(14);
    }

    /** Reading a challenge also compares the commands of its two solutions. */
    @ParameterizedTest
    @MethodSource("names")
    void eachHasBothLanguagesAndAWrongRepair(String name) {
        Challenge challenge = Challenge.read(Catalog.resolve(name));
        assertThat(challenge.wrongRepairs()).isNotEmpty();
        List<Text> texts =
                new ArrayList<>(
                        List.of(
                                challenge.summary().title(),
                                challenge.task(),
                                challenge.solution()));
        texts.addAll(challenge.hints());
        texts.addAll(challenge.goals().texts());
        for (Text text : texts) {
            assertThat(text.english()).doesNotContainPattern("\\p{IsHan}");
            assertThat(text.chinese()).containsPattern("\\p{IsHan}");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no-such-name", "order.txt", "first-day/../first-day"})
    void otherNamesAreRefused(String name) {
        assertThatThrownBy(() -> Catalog.resolve(name))
                .hasMessageContaining("`jarnetes challenge list`");
    }
}
