package io.jarnetes.launcher.challenge.running;

import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.observe.ComponentHealth;
import java.nio.file.Path;
import java.util.List;

/**
 * The one finding that replaces all others in a challenge. It takes nothing from them, because
 * their kinds, their effects and even their number would give the answer away.
 */
public final class Symptoms {

    private Symptoms() {}

    /** Names the components that aren't healthy. */
    public static Finding ofComponents(Path dir, List<ComponentHealth> rows) {
        List<String> unhealthy =
                rows.stream().filter(row -> !row.healthy()).map(ComponentHealth::name).toList();
        String symptom =
                unhealthy.isEmpty()
                        ? "all components answer, but something is wrong with the cluster"
                        : "not healthy: " + String.join(", ", unhealthy);
        return of(dir, List.of(symptom));
    }

    public static Finding of(Path dir, List<String> symptoms) {
        Cures cures = new Cures(dir);
        return new Finding(
                "challenge",
                "not shown, because finding it is the challenge",
                symptoms,
                List.of(cures.jarnetes("challenge", "hint")));
    }
}
