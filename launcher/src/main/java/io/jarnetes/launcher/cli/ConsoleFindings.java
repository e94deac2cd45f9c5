package io.jarnetes.launcher.cli;

import io.jarnetes.base.probe.Problem;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.running.Symptoms;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.RepairFile;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.status.Diagnosis;
import io.jarnetes.status.live.LiveFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Hands findings to the console, with commands for the shell that its reader has. */
public final class ConsoleFindings {

    private ConsoleFindings() {}

    public static List<Problem> of(Path dir, boolean inLab, Map<String, String> env) {
        // An open console counts as a repair in progress.
        new RepairFile(dir).touch();
        Prompt prompt = inLab ? Prompt.ofToolsShell() : Prompt.of(dir, CommandName.of(env));
        Diagnosis diagnosis = LiveFacts.diagnose(dir, ChallengePolicy.orUsual(dir), prompt, false);
        return Symptoms.orFindings(dir, diagnosis).stream()
                .map(each ->
                        new Problem(each.cause(), each.effects(), prompt.lines(each.commands())))
                .toList();
    }
}
