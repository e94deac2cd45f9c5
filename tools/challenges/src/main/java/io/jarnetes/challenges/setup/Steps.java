package io.jarnetes.challenges.setup;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.goals.Baseline;
import io.jarnetes.challenges.goals.Goals;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** The steps that turn a healthy cluster into a challenge's broken one. */
public final class Steps {
    private static final int MOST_STEPS = 100;

    private record Located(Entry entry, Step step) {}

    private final List<Located> steps;

    private Steps(List<Located> steps) {
        this.steps = steps;
    }

    /**
     * @throws UserException with the file and line of the first mistake
     */
    public static Steps parse(Entry setup, Folder folder, InitialCluster cluster) {
        if (setup.list().size() > MOST_STEPS) {
            throw setup.mistake("a set-up has at most " + MOST_STEPS + " steps");
        }
        Map<String, Function<Entry, Step>> parsers = new TreeMap<>();
        parsers.putAll(new ObjectSteps(folder).parsers());
        parsers.putAll(new EtcdSteps(cluster).parsers());
        parsers.putAll(new ComponentSteps(cluster).parsers());
        parsers.putAll(new FileSteps(cluster).parsers());
        List<Located> steps = new ArrayList<>();
        for (Entry item : setup.list()) {
            Entry entry = item.choice(parsers.keySet());
            steps.add(
                    new Located(
                            entry, Objects.requireNonNull(parsers.get(entry.key())).apply(entry)));
        }
        return new Steps(steps);
    }

    /**
     * Runs all steps on a cluster that is ready, and records the baseline of the goals.
     *
     * @throws UserException with the file and line of the step that failed
     */
    public void run(Stage stage, Goals goals) {
        Baseline baseline = Baseline.begin(stage.dir(), goals);
        // The steps restart components themselves, and a second restart would come at any time.
        stage.staticPods().followEdits(false);
        try (SetupRun run = new SetupRun(stage, baseline)) {
            steps.forEach(each -> run(each, run));
            run.etcd().awaitReplication();
        } finally {
            stage.staticPods().followEdits(true);
        }
        baseline.finish();
    }

    private static void run(Located located, SetupRun run) {
        try {
            run.waits().requireNotStopped();
            located.step().run(run);
        } catch (IOException | RuntimeException e) {
            UserException mistake =
                    located.entry().mistake(located.entry().key() + " failed: " + Sentence.of(e));
            mistake.addSuppressed(e);
            throw mistake;
        }
    }
}
