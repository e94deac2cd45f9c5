package io.jarnetes.base.probe;

import java.util.List;

/**
 * A finding of {@code jarnetes status}. Its texts may contain the names and messages of objects.
 *
 * @param commands the repair, to be typed in this order
 */
public record Problem(String cause, List<String> effects, List<String> commands) {

    public Problem {
        effects = List.copyOf(effects);
        commands = List.copyOf(commands);
    }
}
