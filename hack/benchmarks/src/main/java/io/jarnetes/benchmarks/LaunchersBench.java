package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code hack/bench launchers}: the README's two ways to start, beside the installed launchers with
 * which all other areas are measured.
 */
final class LaunchersBench {
    private static final String BASELINE = "hack/install's launchers";

    /** Times launcher $0 in folder $1. The script reads the clock, to exclude Docker's start. */
    private static final String START =
            """
            set -e
            cd "$(mktemp -d -p "$1")"
            mkfifo output
            began=${EPOCHREALTIME/[.,]}
            "$0" up --ephemeral-ports > output &
            trap 'kill $!; wait' EXIT
            exec < output
            grep -q '^ready in'
            echo start $((${EPOCHREALTIME/[.,]} - began))
            """;

    /** The pause lets the server's compilers finish. */
    private static final String CALLS =
            """
            . jarnetes-data/jarnetes.env
            sleep 4
            for _ in {1..10}; do
              began=${EPOCHREALTIME/[.,]}
              "$0" etcdctl get /registry/namespaces/default > /dev/null
              echo etcdctl $((${EPOCHREALTIME/[.,]} - began))
            done
            """;

    /** The cache of our own commands is the last one. */
    private static final String AWAIT_TRAINING =
            """
            until [ -f ../jarnetes*-cli.aot ]; do
              [ ! -f ../jarnetes*-training.failed ] || { cat ../jarnetes-training.log; exit 1; }
              sleep 1
            done
            """;

    private LaunchersBench() {}

    static void run(Run run) throws IOException, InterruptedException {
        String method =
                """
                `start` is a new `up` until it is ready. `etcdctl` is one `get` from it, with TLS, of
                ten in each round. Rounds: %d, in turn.
                """
                        .formatted(rounds(run));
        run.measure(
                Section.FROM_CLONE,
                BASELINE,
                "`hack/run`, with the caches that its first `up` has trained in the background.\n"
                        + method,
                figures -> {
                    Path jar = Files.copy(run.programs().jar(), run.work().resolve("jarnetes.jar"));
                    List<String> env =
                            List.of("env", "JARNETES_TRAINING=on", "JARNETES_JAR=" + jar);
                    String launcher = run.programs().top() + "/hack/run";
                    String work = run.work().toString();
                    Processes.output(
                            Processes.plus(
                                    env, "bash", "-c", START + AWAIT_TRAINING, launcher, work));
                    compare(run, figures, "run", round(env, launcher, work));
                });
        List<String> container =
                List.of("docker", "run", "--rm", "--network=none", "--no-healthcheck", "jarnetes");
        run.measure(
                Section.FROM_IMAGE,
                BASELINE,
                "In a container of the image, with the launchers of the tools shell.\n" + method,
                figures ->
                        compare(
                                run,
                                figures,
                                "image",
                                round(container, "/opt/jarnetes/bin/jarnetes", "/data")));
        NewerJdkBench.run(run);
    }

    private static int rounds(Run run) {
        return run.rounds(7, 3);
    }

    private static List<String> round(List<String> prefix, String launcher, String folder) {
        return Processes.plus(prefix, "bash", "-c", START + CALLS, launcher, folder);
    }

    private static void compare(Run run, Figures figures, String way, List<String> command)
            throws IOException, InterruptedException {
        List<String> installed =
                round(List.of(), run.programs().cache() + "/bin/jarnetes", run.work().toString());
        for (int turn = 0; turn < 2 * rounds(run); turn++) {
            boolean ours = turn % 2 == 0;
            for (String line : Processes.output(ours ? command : installed).lines().toList()) {
                String[] words = line.split(" ", 2);
                figures.add(
                        "launchers." + way + "." + words[0],
                        "ms",
                        ours,
                        Long.parseLong(words[1]) / 1e3);
            }
        }
    }
}
