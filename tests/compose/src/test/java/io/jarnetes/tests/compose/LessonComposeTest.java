package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.labs.Lesson;
import io.jarnetes.tests.support.labs.LessonShell;
import io.jarnetes.tests.support.labs.Student;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the lessons of {@code docs/labs} with Docker Compose, as an ordinary user, one after another
 * in one clone. {@code LessonPlayTest} runs them without Docker, and the same commands must print
 * the same.
 */
@Tag("labs")
@SuppressWarnings("NullAway.Init") // set before all tests
class LessonComposeTest {

    /**
     * Progress messages of {@code docker compose} and of the tools' shell, and a warning of engines
     * that don't change the machine's network. Lesson 12 opens the shell before its lab starts.
     */
    private static final Pattern PROGRESS =
            Pattern.compile(
                    " (Container|Network|Volume) .*|.* IPv4 forwarding is disabled\\..*"
                            + "|Waiting for the lab: .*|The lab isn't running\\. Both members .*");

    /**
     * Replaces the page's port in a kubeconfig with the free one. The brackets protect the pattern
     * itself from the replacement of ports.
     */
    private static final String OWN_PORT =
            "\n[ ! -f certs/admin.kubeconfig ] || sed -i s/:644[3]/:6443/ certs/admin.kubeconfig";

    private static final String DOWN =
            "for lab in $(ls -rd compose/0*); do (cd $lab && docker compose down --volumes); done";

    @TempDir static Path home;
    private static Student student;
    private static LessonShell shell;

    @BeforeAll
    static void cloneOnce() throws IOException {
        student = Student.onLinux(home).withTools();
        shell = LessonShell.onTestPorts(home);
    }

    @AfterAll
    static void deleteTheClone() {
        if (student != null) {
            student.close();
        }
    }

    static Stream<Named<Path>> withTheHostsTools() throws IOException {
        return Cases.of(Lesson.withoutWorkers());
    }

    static Stream<Named<Path>> inTheToolsShell() throws IOException {
        return Cases.of(Lesson.withoutWorkers());
    }

    @CaseTest
    @MethodSource
    void withTheHostsTools(Path page) throws IOException {
        List<Lesson.Step> steps = Lesson.read(page).stepsWithContainers();
        List<String> commands = steps.stream().map(step -> step.command() + OWN_PORT).toList();
        try {
            assertPrinted(steps, shell.typeOnTheHost(commands, student));
            assertThat(student.foreignFiles()).isEmpty();
        } finally {
            // The certificates stay, and the next lesson may need the page's port in them.
            student.ok("rm -f compose/*/certs/admin.kubeconfig; " + DOWN);
        }
    }

    @CaseTest
    @MethodSource
    void inTheToolsShell(Path page) throws IOException {
        try {
            playInTheToolsShell(page, shell, student);
        } finally {
            student.startOver();
        }
    }

    /**
     * The image is built from that checkout, too. It is quick because, with the line ends mended,
     * the engine finds the same sources in its cache.
     */
    @Test
    void fromACheckoutOnWindows(@TempDir Path windows) throws IOException {
        try (Student other = Student.onWindows(windows)) {
            other.ok("docker compose build");
            playInTheToolsShell(
                    Lesson.ENGLISH.resolve("03-losing-a-member.md"),
                    LessonShell.onTestPorts(windows),
                    other);
        }
    }

    private static void playInTheToolsShell(Path page, LessonShell shell, Student student)
            throws IOException {
        List<Lesson.Step> steps = Lesson.read(page).stepsWithContainers();
        List<String> commands = steps.stream().map(Lesson.Step::command).toList();
        assertPrinted(steps, shell.typeInTheToolsShell(commands, student));
        assertThat(student.foreignFiles()).isEmpty();
    }

    private static void assertPrinted(List<Lesson.Step> steps, List<List<String>> outputs) {
        List<List<String>> shown = steps.stream().map(Lesson.Step::output).toList();
        assertThat(Lesson.differences(steps, plain(shown), plain(outputs))).isEmpty();
    }

    private static List<List<String>> plain(List<List<String>> outputs) {
        return outputs.stream()
                .map(lines ->
                        lines.stream()
                                .map(LessonComposeTest::byPort)
                                .map(LessonComposeTest::byAnyKubectl)
                                .filter(line -> !PROGRESS.matcher(line).matches())
                                .toList())
                .toList();
    }

    /** The image's kubectl is older than the one that wrote the pages, and says less. */
    private static String byAnyKubectl(String line) {
        return line.replace(" deleted from default namespace", " deleted");
    }

    /** Here members have the names of their containers, while the page shows ports. */
    private static String byPort(String line) {
        return line.replaceAll("//etcd-\\d:23(79|80)", "//127.0.0.1:2379");
    }
}
