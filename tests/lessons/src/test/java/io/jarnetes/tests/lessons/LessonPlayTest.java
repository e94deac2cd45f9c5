package io.jarnetes.tests.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.labs.Lesson;
import io.jarnetes.tests.support.labs.LessonShell;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the lessons of {@code docs/labs} without Docker: all commands of a page in one shell, as a
 * reader would type them. Their output must match the page. {@code -Drewrite=true} writes it into
 * the pages of all languages.
 */
@Tag("labs")
public class LessonPlayTest {

    private static final boolean REWRITE = Boolean.getBoolean("rewrite");
    private static final long PATIENCE_NANOS = 10_000_000_000L;
    private static final long LOOK_NANOS = 50_000_000;

    /** The pages don't mention the ports of `up`, so the test adds flags for free ones. */
    private static final String JARNETES =
            """
            #!/usr/bin/env bash
            [ "${1:-}" != up ] || set -- up --ephemeral-ports "${@:2}"
            PATH=${PATH#*:}
            exec jarnetes "$@"
            """;

    /** Prints nothing unless the findings last. On a busy machine, a member may answer late. */
    private static final String NO_FINDING =
            """

            for _ in {1..10}; do found=$(jarnetes status 2>&1) && found= && break; done
            printf %s "$found"
            """;

    @TempDir static Path home;

    @BeforeAll
    static void install() {
        LessonShell.install(home.resolve("bin"));
    }

    static Stream<Named<Path>> pages() throws IOException {
        return Cases.of(Lesson.withoutWorkers());
    }

    @CaseTest
    @MethodSource("pages")
    void printsWhatThePageShows(Path page) throws IOException {
        Lesson lesson = Lesson.read(page);
        List<Lesson.Step> steps = lesson.steps();
        List<List<String>> outputs = play(page, steps);
        String differences =
                Lesson.differences(
                        steps, steps.stream().map(Lesson.Step::output).toList(), outputs);
        if (!REWRITE) {
            assertThat(differences).isEmpty();
        } else if (!differences.isEmpty()) {
            lesson.rewrite(outputs);
            Path chinese = Lesson.CHINESE.resolve(page.getFileName());
            if (Files.exists(chinese)) {
                Lesson.read(chinese).rewrite(outputs);
            }
        }
    }

    private static List<List<String>> play(Path page, List<Lesson.Step> steps) throws IOException {
        Path folder = Files.createDirectories(home.resolve(page.getFileName().toString()));
        LessonShell shell;
        if (REWRITE) {
            // When rewriting, use the page's own ports: the width of tables and the IDs of members
            // depend on them.
            for (String port : LessonShell.PORTS) {
                awaitFree(Integer.parseInt(port));
            }
            shell = LessonShell.onThePagesPorts(folder);
        } else {
            shell = LessonShell.onTestPorts(folder);
        }
        shell.program("member", Files.readString(Lesson.ENGLISH.resolve("member")));
        shell.program("jarnetes", JARNETES);
        try (LessonChecks checks = new LessonChecks(page)) {
            List<String> commands = checks.commands(steps);
            if (!REWRITE
                    && steps.stream().anyMatch(step -> step.command().startsWith("jarnetes up"))) {
                commands.add(commands.removeLast() + NO_FINDING);
            }
            return shell.type(commands, home.resolve("bin"), Map.of());
        }
    }

    /** The programs of the previous page may take a moment to end. */
    private static void awaitFree(int port) throws IOException {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return;
            } catch (BindException e) {
                if (System.nanoTime() > end) {
                    throw new IOException("rewriting a page needs its port " + port, e);
                }
                LockSupport.parkNanos(LOOK_NANOS);
            }
        }
    }
}
