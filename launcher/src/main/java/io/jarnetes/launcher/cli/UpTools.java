package io.jarnetes.launcher.cli;

import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.challenge.files.ChallengeFiles;
import io.jarnetes.launcher.challenge.files.ChallengePolicy;
import io.jarnetes.launcher.challenge.running.RunningChallenge;
import io.jarnetes.launcher.challenge.running.Symptoms;
import io.jarnetes.launcher.cluster.WorkerLines;
import io.jarnetes.launcher.directory.Policy;
import io.jarnetes.launcher.directory.Prompt;
import io.jarnetes.launcher.install.ShellPrograms;
import io.jarnetes.launcher.observe.Observer;
import io.jarnetes.launcher.status.Diagnosis;
import io.jarnetes.launcher.status.live.LiveFacts;
import io.jarnetes.launcher.up.Diagnoser;
import io.jarnetes.launcher.up.Extension;
import io.jarnetes.launcher.up.StartPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses what the tools add to a start. This is the only place where they meet {@code up}. */
public final class UpTools {

    private UpTools() {}

    public static StartPlan.Tools of(Path dataDir, @Nullable UpConsole console) {
        Path dir = dataDir.toAbsolutePath().normalize();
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
        return new StartPlan.Tools(
                ChallengePolicy.orUsual(dir),
                new Status(dir),
                extensions,
                Map.of(WorkerLines.SUPPORT, WorkerSupportCommand::new));
    }

    private record Status(Path dir) implements Diagnoser {
        @Override
        public List<Finding> causes() {
            Diagnosis found =
                    LiveFacts.diagnose(dir, ChallengePolicy.orUsual(dir), Prompt.of(dir), false);
            // A start that stalls before a challenge's set-up has nothing to hide.
            return ChallengeFiles.isBuilt(dir)
                    ? Symptoms.insteadOf(found.causes(), found.table())
                    : found.causes();
        }

        @Override
        public List<Finding> faultyKeys() {
            if (!ChallengePolicy.orUsual(dir).explains()) {
                return List.of();
            }
            try (Observer observer = Observer.of(dir)) {
                return Diagnosis.ofKeys(LiveFacts.of(observer, Policy.USUAL, false)).stream()
                        .toList();
            }
        }
    }
}
