package io.jarnetes.launcher.cli;

import io.jarnetes.backup.snapshot.DataSources;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.running.RunningChallenge;
import io.jarnetes.challenges.running.Symptoms;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.components.WorkerLines;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.up.Diagnoser;
import io.jarnetes.cluster.up.Extension;
import io.jarnetes.cluster.up.StartPlan;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.launcher.install.ShellPrograms;
import io.jarnetes.status.Diagnosis;
import io.jarnetes.status.live.LiveFacts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses what the tools add to a start. This is the only place where they meet {@code up}. */
public final class UpTools {

    private UpTools() {}

    public static StartPlan.Tools of(
            ClusterSpec spec, @Nullable UpConsole console, WorkerAdvice workers) {
        Path dir = spec.dataDir();
        List<Extension> extensions = new ArrayList<>();
        if (console != null) {
            extensions.add(console);
        }
        if (ChallengeFiles.isChallenge(dir)) {
            RunningChallenge challenge = new RunningChallenge(dir, ShellPrograms::write);
            extensions.add(challenge);
            if (console != null) {
                console.show(challenge);
            }
        }
        Policy policy = ChallengePolicy.orUsual(dir);
        return new StartPlan.Tools(
                policy,
                new Status(dir, policy, new DataSources(Map.of())),
                extensions,
                Map.of(WorkerLines.SUPPORT, WorkerSupportCommand::new),
                workers,
                console == null ? ClusterSpec.LOOPBACK : console.listenAddress());
    }

    private record Status(Path dir, Policy policy, DataSources copies) implements Diagnoser {
        @Override
        public List<Finding> causes() {
            Diagnosis found = LiveFacts.diagnose(dir, policy, Prompt.of(dir), false, copies);
            // A start that stalls before a challenge's set-up has nothing to hide.
            return ChallengeFiles.isBuilt(dir)
                    ? Symptoms.insteadOf(found.causes(), found.table())
                    : found.causes();
        }

        @Override
        public List<Finding> faultyKeys() {
            if (!policy.explains()) {
                return List.of();
            }
            try (Observer observer = Observer.of(dir)) {
                return Diagnosis.ofKeys(LiveFacts.of(observer, Policy.USUAL, false), Prompt.of(dir))
                        .stream()
                        .toList();
            }
        }
    }
}
