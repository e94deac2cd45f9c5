package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.labs.Guide;
import io.jarnetes.tests.support.labs.Lesson;
import io.jarnetes.tests.support.labs.TypedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Types the exam lab's guide, and an administrator's tasks from Kubernetes' documentation. Each
 * gets a new lab, so a transcript in {@code testdata/exam} needn't clean up.
 */
@Tag("workers")
class ExamTasksTest {

    static Stream<Named<Path>> pages() throws IOException {
        List<Path> transcripts;
        try (Stream<Path> files = Files.list(ExamLab.TRANSCRIPTS)) {
            transcripts = files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
        }
        return Cases.of(
                Stream.concat(Stream.of(Checkout.path("docs/guide/exam.md")), transcripts.stream())
                        .map(ExamTasksTest::named));
    }

    private static Named<Path> named(Path page) {
        String name = page.getFileName().toString().replace(".md", "");
        return Named.of(name, page);
    }

    @CaseTest
    @MethodSource("pages")
    void printsWhatThePageShows(Path page) throws IOException {
        try (ExamLab lab = new ExamLab()) {
            if (Files.readString(page).contains("node02")) {
                lab.addThirdNode();
            }
            lab.onHost(ExamLab.UP);
            try (TypedShell shell = lab.openShell()) {
                // The first difference ends the task: later steps would wait for what never comes.
                for (Lesson.Step step : Lesson.read(page).steps()) {
                    String output = shell.run(step.command()).output();
                    assertThat(Guide.fits(step.output(), output.lines().toList()))
                            .as("line %d: $ %s%n%s", step.at() + 1, step.command(), output)
                            .isTrue();
                }
            }
        }
    }
}
