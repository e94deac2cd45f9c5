package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The goals of a challenge. The last one is the same for all: that the cluster is still there. */
public final class Goals {

    private static final Text SAME_CLUSTER =
            new Text(
                    "The API server answers, and it is still the same cluster.",
                    "API server 有回應，而且仍是同一個 cluster。");

    private record Goal(Text text, List<Check> checks) implements Rule {

        @Override
        public void require(Inspection cluster) {
            cluster.requireAll(checks.stream().map(check -> check.rule).toList());
        }
    }

    private final List<Goal> goals;

    private Goals(List<Goal> goals) {
        this.goals = goals;
    }

    public static Goals parse(Entry list, Folder folder) {
        List<Goal> goals = new ArrayList<>();
        for (Entry goal : Checks.nonEmpty(list)) {
            goal.keys("text", "zh-TW", "checks");
            List<Check> checks =
                    Checks.nonEmpty(goal.get("checks")).stream()
                            .map(check -> Checks.parse(check, folder))
                            .toList();
            goals.add(new Goal(Text.read(goal), checks));
        }
        Rule same =
                cluster ->
                        Shortfall.OTHER_CLUSTER.failUnless(
                                cluster.uid().equals(cluster.baseline.clusterUid()));
        goals.add(new Goal(SAME_CLUSTER, List.of(new Check(same, List.of()))));
        return new Goals(goals);
    }

    public List<Text> texts() {
        return goals.stream().map(Goal::text).toList();
    }

    void prepare(Baseline baseline) {
        goals.forEach(goal -> goal.checks().forEach(check -> check.prepare(baseline)));
    }

    /** Judges all goals in parallel, on the cluster that runs on a data directory. */
    public List<Outcome> evaluate(Path dir) {
        List<Outcome> results = new ArrayList<>();
        for (Optional<Text> reason : Inspection.judge(dir, Baseline.read(dir), goals)) {
            Text text = goals.get(results.size()).text();
            results.add(new Outcome(text, reason.isEmpty(), reason.orElse(new Text("", ""))));
        }
        return results;
    }
}
