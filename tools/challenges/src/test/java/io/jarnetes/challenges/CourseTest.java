package io.jarnetes.challenges;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lessons, the challenges and the teachers' plans refer to each other. */
class CourseTest {

    private static final Path LABS = Path.of("../../docs/labs");
    private static final Path PLANS = Path.of("../../docs/guide/courses.md");

    private static List<Path> lessons() throws IOException {
        try (Stream<Path> files = Files.list(LABS)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d\\d-.*\\.md"))
                    .toList();
        }
    }

    private static String practice(Path lesson) throws IOException {
        return Files.readAllLines(lesson)
                .getLast()
                .replaceFirst(".*`jarnetes challenge start (.*?)`.*", "$1");
    }

    @Test
    void eachLessonEndsWithTheSameChallengeInBothLanguages() throws IOException {
        assertThat(lessons()).isNotEmpty();
        for (Path lesson : lessons()) {
            assertThat(practice(lesson))
                    .as(lesson.toString())
                    .isIn(Catalog.names())
                    .isEqualTo(practice(LABS.resolve("zh-TW").resolve(lesson.getFileName())));
        }
    }

    @Test
    void thePlansHaveEveryLessonAndChallenge() throws IOException {
        assertThat(Files.readString(PLANS))
                .contains(
                        lessons().stream()
                                .map(lesson -> "/" + lesson.getFileName() + ") |")
                                .toList())
                .contains(Catalog.names().stream().map(name -> "| `" + name + "` |").toList());
    }
}
