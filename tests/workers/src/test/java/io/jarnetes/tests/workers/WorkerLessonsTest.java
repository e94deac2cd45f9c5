package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.console.lessons.Check;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.tests.support.labs.CheckedSteps;
import io.jarnetes.tests.support.labs.Lesson;
import io.jarnetes.tests.support.labs.SeedPlayer;
import io.jarnetes.tests.support.labs.TypedShell;
import io.jarnetes.tests.support.labs.Varying;
import io.jarnetes.tests.support.labs.WorkshopPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the lessons that run real Pods in the tools' shell, and after each the commands of the
 * seeds that need its cluster. The lab's console judges the lesson's checks meanwhile.
 */
@Tag("workers")
@ExtendWith(SharedLab.class)
class WorkerLessonsTest {

    private static final Path LABS = Checkout.path("compose");
    private static final String SHARED = "09-workers";
    private static final long COMMAND_LIMIT_SECONDS = 420;

    private static final Map<String, List<String>> SEEDS =
            Map.of(
                    SHARED,
                    List.of("three-members", "tour"),
                    "10-hard-way",
                    List.of("workshop"),
                    "11-kubeadm",
                    List.of("configured"));

    /**
     * The copy belongs to an ordinary user, has no way out, and passes no name on to a resolver.
     */
    private static final String START =
            """
            set -e
            cp -r "$LAB/." .
            rm -rf certs/*
            sed -i "s|context: \\.\\.|context: $LAB/..|" compose.yaml
            echo OFFLINE=true > .env
            services=$(docker compose config --services | sed 's/.*/  &: {dns: 127.0.0.1}/')
            printf 'networks: {default: {internal: true}}\\nservices:\\n%s\\n' "$services" > compose.override.yaml
            [ "$(id -u)" != 0 ] || chown -R 12345 .
            docker compose up --wait --no-build
            """;

    private static final String STOP =
            """
            docker compose logs --no-color > "$OLDPWD/target/${LAB##*/}.log"
            docker compose down --volumes --remove-orphans
            """;

    /** Helm is put where the shell's {@code helm} would download it. */
    private static final String ADD_CHART =
            """
            set -e
            cp -r "$LAB/etcd-chart" . && chmod -R a+rX etcd-chart
            install %s ".helm-$(sed -n 's/^version=//p' "$LAB/../image/helm")"
            """;

    private static final String REMOVE_RELEASES =
            """
            %s uninstall my-release --ignore-not-found
            kubectl delete namespace/etcd pod/my-release-etcd-client --ignore-not-found --wait=false
            """;

    /** Defines a function that asks the lab's console for a check. */
    private static final String HOLDS =
            """
            : "${console_token:=$(console 2> /dev/null | grep -oP -m1 'token=\\K\\w+')}"
            holds() {
              curl -s --noproxy '*' -H 'Host: 127.0.0.1' -H "Authorization: Bearer $console_token" \\
                "%s:7380/api/lesson/check?id=%s&check=$1" | grep -q '"holds":true'
            }
            """;

    private static final String NONE_HOLDS =
            "(for n in {%d..%d}; do ! holds $n || echo \"check $n holds before its block\"; done)\n";

    /** The shell's own limit ends the wait. */
    private static final String COMES_TO_HOLD = "until holds %d; do sleep 0.5; done\n";

    static Stream<Named<Path>> pages() throws IOException {
        return Cases.of(Lesson.withWorkers());
    }

    @CaseTest
    @MethodSource("pages")
    void printsWhatThePageShows(Path page, WorkerLab shared, @TempDir Path folder)
            throws IOException {
        Lesson lesson = Lesson.read(page);
        if (lesson.lab().equals(SHARED)) {
            playInTheSharedLab(lesson, shared);
            return;
        }
        try {
            run(lesson, folder, START);
            play(lesson, folder);
        } finally {
            run(lesson, folder, STOP);
        }
    }

    private static void playInTheSharedLab(Lesson lesson, WorkerLab lab) throws IOException {
        Path helm = UpstreamPrograms.path("helm-3/usr/bin/helm");
        run(lesson, lab.folder(), ADD_CHART.formatted(helm));
        try {
            play(lesson, lab.folder());
        } finally {
            lab.tools().ok(REMOVE_RELEASES.formatted(helm));
        }
    }

    private static void run(Lesson lesson, Path folder, String script) {
        Tools.of(Map.of("LAB", LABS.resolve(lesson.lab()).toString(), "COPY", folder.toString()))
                .patient()
                .ok("cd \"$COPY\" || exit\n" + script);
    }

    private static List<String> withChecks(Lesson lesson) {
        List<Check> checks = Check.of(lesson.name());
        String host = lesson.lab().equals(SHARED) ? "control-plane" : "guide";
        String holds = HOLDS.formatted(host, lesson.name());
        return CheckedSteps.commands(
                lesson.steps(),
                checks.stream().<Predicate<String>>map(check -> check::belongsTo).toList(),
                (number, after) ->
                        holds
                                + (after
                                        ? COMES_TO_HOLD.formatted(number)
                                        : NONE_HOLDS.formatted(number, checks.size() - 1)));
    }

    private static void play(Lesson lesson, Path folder) throws IOException {
        String tools =
                "cd \"$0\" && exec docker compose run --rm -T -e ETCDCTL_COMMAND_TIMEOUT=60s tools bash --norc";
        try (TypedShell shell =
                new TypedShell(
                        List.of("bash", "-c", tools, folder.toString()),
                        Map.of(),
                        COMMAND_LIMIT_SECONDS)) {
            // The first difference ends the lesson: later steps would wait for what never comes.
            List<Lesson.Step> steps = lesson.steps();
            List<String> commands = withChecks(lesson);
            for (int i = 0; i < steps.size(); i++) {
                Lesson.Step step = steps.get(i);
                String output = shell.run(commands.get(i)).output();
                assertThat(Varying.plain(output.lines().toList()))
                        .as("%s%n%s", step.command(), output)
                        .isEqualTo(Varying.plain(step.output()));
            }
            for (String seed : SEEDS.getOrDefault(lesson.lab(), List.of())) {
                SeedPlayer.play("nodes/" + seed, shell, shell, new WorkshopPorts(Map.of()));
            }
        }
    }
}
