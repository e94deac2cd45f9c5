package io.jarnetes.status;

import io.jarnetes.cluster.text.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Gives a program of a running cluster another value of one flag, and keeps all other flags. */
record FlagChange(ClusterFacts cluster, String program, String name, String value) {

    /** A stop and a start; empty if only the user can make the change. */
    List<Command> commands() {
        List<String> flags = new ArrayList<>(cluster.restartFlags());
        if (flags.isEmpty() || !cluster.manifestsThatSet(program, name).isEmpty()) {
            return List.of();
        }
        flags.removeIf(old -> old.matches(ofUp() + "\\+?=.*"));
        flags.add(ofUp() + "=" + value);
        return List.of(
                Command.jarnetes("stop"),
                Command.jarnetes("up", "--detach").with(flags.toArray(String[]::new)));
    }

    /** What is left for the user to do. */
    String sentence() {
        String flag = ofUp() + "=" + value;
        List<Path> manifests = cluster.manifestsThatSet(program, name);
        if (!manifests.isEmpty()) {
            return "set --%s=%s in %s"
                    .formatted(
                            name,
                            value,
                            manifests.stream()
                                    .map(Path::toString)
                                    .collect(Collectors.joining(", ")));
        }
        if (!commands().isEmpty()) {
            return "the commands restart the cluster with %s, which later starts keep"
                    .formatted(flag);
        }
        // A single flag would replace those that the cluster has kept.
        String all = "%s, with the other flags that %s has now,".formatted(flag, program);
        return cluster.setup().inLab()
                ? "add %s to the end of the lab's variable UP_FLAGS, in the file .env on the host. Then run `docker compose up --detach` there, with the same other variables as before"
                        .formatted(all)
                : "add %s to the flags of `up`, and restart it where it was started; a temporary cluster loses its data then"
                        .formatted(all);
    }

    private String ofUp() {
        return "--" + program + "-arg=" + name;
    }
}
