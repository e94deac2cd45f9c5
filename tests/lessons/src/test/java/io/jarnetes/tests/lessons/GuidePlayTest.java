package io.jarnetes.tests.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.tests.support.labs.Guide;
import io.jarnetes.tests.support.labs.Lesson;
import io.jarnetes.tests.support.labs.LessonShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Types the commands of a guide into one shell, in the page's order and on the default ports. Their
 * output must match the page. {@code -Drewrite=true} replaces the outputs that don't match.
 */
@Tag("labs")
class GuidePlayTest {

    private static final String HOME_ON_THE_PAGES = "/home/you";
    private static final String NETWORK = "10.98.0.1/24";

    /**
     * Makes the home folder look like a clone. The installed launcher stands in for {@code
     * hack/run}, because it has trained caches.
     */
    private static final String PREPARE =
            """
            unset KUBECONFIG "${!ETCDCTL_@}"
            export no_proxy='*' NO_PROXY='*' PATH=$JAVA_HOME/bin:$PATH
            mkdir -p hack launcher/target
            cp "$CLONE/launcher/target/jarnetes.jar" launcher/target/
            cp "$SCHEDULER" .
            echo 'exec jarnetes "${@:-up}"' > hack/run
            echo 'exec "$CLONE/hack/install" "$@"' > hack/install
            chmod +x hack/*
            """;

    /** The README's reader leaves {@code hack/run} running in another terminal. */
    private static final String FIRST_TERMINAL =
            """
            hack/run > up.log 2>&1 &
            jarnetes env --wait 300 > /dev/null || cat up.log
            """;

    /** Repeats a command for the other two machines, each in a copy of the folder. */
    private static final String ON_EACH_MACHINE =
            """
            for other in 10.98.0.2 10.98.0.3; do
              (me=$other; cp -r . ../$me; cd ../$me; %1$s)
            done
            %1$s
            """;

    @TempDir static Path programs;

    @BeforeAll
    static void install() {
        LessonShell.install(programs);
    }

    static Stream<Named<Guide>> readme() {
        return Cases.of(Stream.of(named(Guide.README)));
    }

    static Stream<Named<Guide>> guides() {
        return Cases.of(
                GuideCoverageTest.GUIDES.stream()
                        .filter(guide -> !guide.equals(Guide.README))
                        .map(GuidePlayTest::named));
    }

    private static Named<Guide> named(Guide guide) {
        return Named.of(guide.file().getFileName().toString().replace(".md", ""), guide);
    }

    @CaseTest
    @Tag("integration")
    @MethodSource("readme")
    void printsWhatTheReadmeShows(Guide readme, @TempDir Path home) throws IOException {
        printsWhatThePageShows(readme, home);
    }

    @CaseTest
    @MethodSource("guides")
    void printsWhatThePageShows(Guide guide, @TempDir Path home) throws IOException {
        Lesson page = Lesson.read(guide.file());
        List<Lesson.Step> steps = page.steps();
        List<List<String>> outputs = new ArrayList<>(play(guide, steps, home));
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Lesson.Step step = steps.get(i);
            if (isTestedElsewhere(step) || Guide.fits(step.output(), outputs.get(i))) {
                outputs.set(i, step.output());
            } else {
                differences.add(
                        "line %d: $ %s\n%s\n"
                                .formatted(
                                        step.at() + 1,
                                        step.command(),
                                        String.join("\n", outputs.get(i))));
            }
        }
        if (Boolean.getBoolean("rewrite")) {
            page.rewrite(outputs);
        } else {
            assertThat(differences).as("outputs that differ from %s", guide.file()).isEmpty();
        }
    }

    private static List<List<String>> play(Guide guide, List<Lesson.Step> steps, Path home)
            throws IOException {
        for (GuideBlock block : GuideBlock.of(guide)) {
            if (block.fileName().isPresent()) {
                Path file = home.resolve(block.fileName().get());
                Files.createDirectories(file.resolveSibling(""));
                Files.writeString(file, block.text());
            }
        }
        List<String> commands = new ArrayList<>();
        commands.add(PREPARE + (guide.equals(Guide.README) ? FIRST_TERMINAL : ""));
        steps.forEach(step -> commands.add(typed(step)));
        Path scheduler = UpstreamPrograms.path(UpstreamPrograms.KUBERNETES + "kube-scheduler");
        Map<String, String> variables =
                Map.of(
                        "CLONE", Checkout.root().toString(),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "SCHEDULER", scheduler.toString());
        List<List<String>> outputs =
                LessonShell.onThePagesPorts(home)
                        .typeIsolated(NETWORK, commands, programs, variables);
        assertThat(outputs.getFirst()).as("errors before the first command").isEmpty();
        return outputs.stream().skip(1).map(output -> asOnThePages(output, home)).toList();
    }

    private static List<String> asOnThePages(List<String> output, Path home) {
        return output.stream()
                .map(line -> line.replace(home.toString(), HOME_ON_THE_PAGES))
                .toList();
    }

    private static String typed(Lesson.Step step) {
        if (isTestedElsewhere(step)) {
            return "";
        }
        String command = step.command();
        return command.startsWith("jarnetes etcd --name $me ")
                ? ON_EACH_MACHINE.formatted(command)
                : command;
    }

    private static boolean isTestedElsewhere(Lesson.Step step) {
        return GuideCoverageTest.TESTED_ELSEWHERE.containsKey(step.command());
    }
}
