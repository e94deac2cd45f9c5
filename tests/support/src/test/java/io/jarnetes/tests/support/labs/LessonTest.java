package io.jarnetes.tests.support.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every lesson exists in both languages, with the same commands and output. */
class LessonTest {

    @Test
    void bothLanguagesShowTheSame() throws IOException {
        List<Path> pages = Lesson.pages(Lesson.ENGLISH);
        assertThat(pages).isNotEmpty();
        assertThat(Lesson.pages(Lesson.CHINESE).stream().map(Path::getFileName))
                .containsExactlyElementsOf(pages.stream().map(Path::getFileName).toList());
        for (Path page : pages) {
            assertThat(Lesson.read(Lesson.CHINESE.resolve(page.getFileName())).blocks())
                    .as(page.getFileName() + " in Chinese")
                    .containsExactlyElementsOf(Lesson.read(page).blocks());
        }
    }

    @Test
    void theListsForTeachersHaveAllLessons() throws IOException {
        for (Path folder : List.of(Lesson.ENGLISH, Lesson.CHINESE)) {
            String list = Files.readString(folder.resolve("README.md"));
            for (Path page : Lesson.pages(folder)) {
                assertThat(list).contains("](" + page.getFileName() + ")");
            }
        }
    }
}
