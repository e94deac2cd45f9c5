package io.jarnetes.tests.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.labs.Guide;
import io.jarnetes.tests.support.labs.Lesson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every block of the replayed guides is run by {@link GuidePlayTest} or by another test. */
class GuideCoverageTest {

    static final List<Guide> GUIDES =
            List.of(
                    Guide.README,
                    Guide.RUNNING,
                    Guide.INSTALL,
                    Guide.CHALLENGES,
                    Guide.WRITING_CHALLENGES,
                    Guide.COURSES,
                    Guide.EMBEDDING,
                    Guide.FAULTS,
                    Guide.BACKUPS,
                    Guide.MEMBERS,
                    Guide.STATIC_PODS,
                    Guide.TROUBLESHOOTING);

    /** Commands that need Docker or take long, each with the test that runs it. */
    static final Map<String, Path> TESTED_ELSEWHERE =
            Map.of(
                    "hack/run", test("packages", "BackgroundTrainingTest"),
                    "hack/package jarnetes.tar.gz", test("packages", "PackageTest"),
                    "hack/package --debian jarnetes.deb", test("packages", "PackageTest"),
                    "docker compose up", test("compose", "FirstStartTest"),
                    "docker compose run --rm tools", test("compose", "FirstStartTest"));

    private static Path test(String module, String name) {
        return Checkout.path(
                "tests/%1$s/src/test/java/io/jarnetes/tests/%1$s/%2$s.java"
                        .formatted(module, name));
    }

    @Test
    void everyBlockIsTested() throws IOException {
        for (Guide guide : GUIDES) {
            assertThat(untested(guide))
                    .as("no test runs these blocks of %s; make them console blocks", guide.file())
                    .isEmpty();
        }
    }

    @Test
    void theOtherTestsStillHaveTheirCommands() {
        TESTED_ELSEWHERE.forEach((command, test) ->
                assertThat(test).content().contains(command.replace("hack/", "/")));
    }

    @Test
    void aNewBlockIsNoticed(@TempDir Path dir) throws IOException {
        for (String block :
                List.of(
                        "```\nkubectl get pods\n```",
                        "```sh\nhack/run\nkubectl get pods\n```",
                        "```console docker\n$ ls\n```",
                        "  ```console\n  $ ls\n  ```",
                        "~~~console\n$ ls\n~~~",
                        "```yaml\n# unused.yaml\n```",
                        "```java\nclass A {}\n```")) {
            Path page = Files.writeString(dir.resolve("page.md"), block);
            assertThat(untested(new Guide(page))).as(block).hasSize(1);
        }
    }

    private static List<GuideBlock> untested(Guide guide) throws IOException {
        List<GuideBlock> blocks = new ArrayList<>(GuideBlock.of(guide));
        List<Lesson.Step> steps = Lesson.read(guide.file()).steps();
        String typed = String.join("\n", steps.stream().map(Lesson.Step::command).toList());
        blocks.removeIf(block -> block.is("console") || block.is("mermaid"));
        // A command that names a folder uses the files in it.
        blocks.removeIf(block ->
                block.fileName()
                        .map(name -> name.replaceFirst("/.*", ""))
                        .filter(typed::contains)
                        .isPresent());
        blocks.removeIf(block -> TESTED_ELSEWHERE.containsKey(block.text().strip()));
        return blocks;
    }
}
