package io.jarnetes.challenges.running;

import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.status.Diagnosis;
import io.jarnetes.status.StatusTable;
import java.nio.file.Path;
import java.util.List;

/**
 * The one finding that replaces all others in a challenge. It takes nothing from them, because
 * their kinds, their effects and even their number would give the answer away.
 */
public final class Symptoms {

    private Symptoms() {}

    /**
     * Replaces findings, if there are any, with the names of the components that aren't healthy.
     */
    public static List<Finding> insteadOf(List<Finding> findings, StatusTable table) {
        List<String> unhealthy =
                table.rows().stream()
                        .filter(row -> !row.healthy())
                        .map(ComponentHealth::name)
                        .toList();
        String symptom =
                unhealthy.isEmpty()
                        ? "all components answer, but something is wrong with the cluster"
                        : "not healthy: " + String.join(", ", unhealthy);
        return findings.isEmpty() ? findings : List.of(of(List.of(symptom)));
    }

    /** The findings that the user of this directory may see. */
    public static List<Finding> orFindings(Path dir, Diagnosis diagnosis) {
        List<Finding> all = diagnosis.findings();
        return ChallengeFiles.isChallenge(dir) ? insteadOf(all, diagnosis.table()) : all;
    }

    public static Finding of(List<String> symptoms) {
        return new Finding(
                "challenge",
                "not shown, because finding it is the challenge",
                symptoms,
                List.of(Command.jarnetes("challenge", "hint")));
    }
}
