package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code hack/bench challenges}: how long a student waits, beside the start of {@code up}. */
public final class ChallengesBench {
    private static final String BASELINE = "a new `up`";

    /** Solving all challenges would double the time of a run. */
    private static final int SOLVE_EVERY = 4;

    /** Solves the challenge in $0, with the kubectl $1. */
    private static final String SOLVE =
            """
            cd "$(mktemp -d -p "$0/..")"
            PATH=${1%/*}:$PATH
            . "$0/jarnetes.env"
            sh -ec "$(jarnetes challenge solution --commands)" < /dev/null
            jarnetes challenge check --wait=2m
            """;

    private final Run run;
    private final Map<String, List<Double>> millisByVerb = new LinkedHashMap<>();
    private final List<Double> upMillis = new ArrayList<>();

    public ChallengesBench(Run run) {
        this.run = run;
    }

    public void run() throws IOException, InterruptedException {
        List<String> all = challenge("list", "-o", "name").lines().toList();
        int step = run.size(1, 3, all.size());
        String method =
                """
                Each of %d built-in challenges is started in a new directory, and then reset. One in
                %d is also solved, and then checked, after a start of `up` with three members and
                two nodes. The times are those of the whole commands, and the medians are over the
                challenges.
                """
                        .formatted(Math.ceilDiv(all.size(), step), SOLVE_EVERY);
        run.measure(
                Section.CHALLENGES,
                BASELINE,
                method,
                figures -> {
                    try {
                        for (int turn = 0; turn * step < all.size(); turn++) {
                            measure(all.get(turn * step), turn % SOLVE_EVERY == 0);
                        }
                    } finally {
                        report(figures.besideItself(BASELINE));
                    }
                });
    }

    private void measure(String name, boolean solve) throws IOException, InterruptedException {
        if (solve) {
            try (Cluster cluster = Cluster.fresh(run, true, 3, 2)) {
                upMillis.add(cluster.start());
            }
        }
        Path dir = run.work().resolve(name);
        String where = "--data-dir=" + dir;
        // The cluster is no descendant of this process, so nothing else would end it after Ctrl-C.
        Thread killer = new Thread(() -> kill(dir));
        Runtime.getRuntime().addShutdownHook(killer);
        try {
            time("start", name, where, "--ephemeral-ports");
            time("reset", name, where, "--ephemeral-ports");
            if (solve) {
                String kubectl = run.programs().upstream("kubectl");
                Processes.output(List.of("bash", "-ec", SOLVE, dir.toString(), kubectl));
                time("check", name, where);
            }
            challenge("stop", where);
        } finally {
            kill(dir);
            Runtime.getRuntime().removeShutdownHook(killer);
        }
        Folders.delete(dir);
    }

    /** Ends the processes whose {@code --data-dir} is this one. */
    private static void kill(Path dir) {
        ProcessHandle.allProcesses()
                .filter(process ->
                        List.of(process.info().arguments().orElse(new String[0]))
                                .contains("--data-dir=" + dir))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * @param words the verb, the challenge's name, and flags
     */
    private void time(String... words) throws IOException, InterruptedException {
        long began = System.nanoTime();
        challenge(words);
        double millis = Processes.millisSince(began);
        Progress.say("%s %s: %.0f ms".formatted(words[0], words[1], millis));
        millisByVerb.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(millis);
    }

    private String challenge(String... words) throws IOException, InterruptedException {
        return Processes.output(Processes.plus(run.programs().ours("challenge").command(), words));
    }

    private void report(Figures figures) {
        millisByVerb.forEach((verb, millis) -> {
            add(figures, "challenges." + verb, millis);
            add(figures, "challenges." + verb + ".slowest", List.of(Collections.max(millis)));
        });
    }

    private void add(Figures figures, String name, List<Double> millis) {
        millis.forEach(value -> figures.add(name, "ms", true, value));
        upMillis.forEach(value -> figures.add(name, "ms", false, value));
    }
}
