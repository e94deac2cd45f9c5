package io.jarnetes.launcher.labs;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Sample;
import io.jarnetes.launcher.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the lessons of {@code docs/labs} with Docker Compose. {@link LessonPlayTest} runs them
 * without Docker, and the same commands must print the same. {@code -Dlesson=02} selects one page.
 */
@Tag("containers")
class LessonComposeTest {

    private static final Path TOP = Lesson.ENGLISH.resolve("../..").normalize();

    /**
     * Progress messages of {@code docker compose}, and a warning of engines that don't change the
     * machine's network.
     */
    private static final Pattern PROGRESS =
            Pattern.compile(" (Container|Network|Volume) .*|.* IPv4 forwarding is disabled\\..*");

    /**
     * Replaces the page's port in a kubeconfig with the free one. The brackets protect the pattern
     * itself from the replacement of ports.
     */
    private static final String OWN_PORT =
            "\n[ ! -f certs/admin.kubeconfig ] || sed -i s/:644[3]/:6443/ certs/admin.kubeconfig";

    @TempDir static Path programs;
    @TempDir Path home;

    @BeforeAll
    static void install() {
        LessonShell.install(programs);
    }

    static Stream<Path> pages() throws IOException {
        return Sample.of("lessons", 4, Lesson.chosen().stream());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void printsWhatThePageShows(Path page) throws IOException {
        Tools.of(Map.of()).ok("cp -r %s/compose %s".formatted(TOP, home));
        LessonShell shell = LessonShell.onTestPorts(home);
        // Containers use the usual ports inside, so the script works unchanged.
        Path bin = Files.createDirectories(home.resolve("bin"));
        Files.copy(Lesson.ENGLISH.resolve("member"), bin.resolve("member"));
        List<Lesson.Step> steps = Lesson.read(page).stepsWithContainers();
        List<List<String>> outputs =
                shell.type(
                        steps.stream().map(step -> step.command() + OWN_PORT).toList(),
                        programs,
                        Map.of(
                                "ETCD_0_PORT", shell.port("2379"),
                                "ETCD_1_PORT", shell.port("2379"),
                                "ETCD_2_PORT", shell.port("2380"),
                                "ETCD_3_PORT", shell.port("2381"),
                                "ETCD_4_PORT", shell.port("2382"),
                                "ETCD_5_PORT", shell.port("2383"),
                                "APISERVER_PORT", shell.port("6443"),
                                "APISERVER_1_PORT", shell.port("6444")));
        assertThat(plain(steps, outputs))
                .isEqualTo(plain(steps, steps.stream().map(Lesson.Step::output).toList()));
    }

    private static String plain(List<Lesson.Step> steps, List<List<String>> outputs) {
        return Lesson.plain(
                steps,
                outputs.stream()
                        .map(lines ->
                                lines.stream()
                                        .map(LessonComposeTest::byPort)
                                        .filter(line -> !PROGRESS.matcher(line).matches())
                                        .toList())
                        .toList());
    }

    /** Here members have the names of their containers, while the page shows ports. */
    private static String byPort(String line) {
        return line.replaceAll("//etcd-\\d:23(79|80)", "//127.0.0.1:2379");
    }

    @AfterEach
    void down() {
        Tools tools = Tools.of(Map.of()).patient();
        tools.ok(
                "for lab in %s/compose/0*; do cd $lab; docker compose down --volumes; done"
                        .formatted(home));
        Lab.remove(home.resolve("compose"));
    }
}
