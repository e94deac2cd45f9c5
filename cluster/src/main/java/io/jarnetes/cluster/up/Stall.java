package io.jarnetes.cluster.up;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.text.Command;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Why a start can't go on.
 *
 * @param text what is wrong, with the commands that help
 * @param connects whether these commands also connect kubectl and etcdctl
 */
public record Stall(String text, boolean connects) {
    static final Stall NONE = new Stall("", false);

    static Stall of(List<Finding> causes, Prompt prompt) {
        return new Stall(
                causes.stream().map(each -> each.text(prompt)).collect(Collectors.joining("\n\n")),
                causes.stream()
                        .flatMap(each -> each.commands().stream())
                        .anyMatch(Command::needsVariables));
    }

    boolean isEmpty() {
        return text.isEmpty();
    }
}
