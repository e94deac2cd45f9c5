package io.jarnetes.cluster.up;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the user which flags a start has, where that isn't what they have typed or had before. */
public final class StartFlags {

    private StartFlags() {}

    /**
     * The flags that repeat the last start from any folder. Empty if a container, systemd or a
     * program owns the cluster, or if a flag has a secret, which mustn't be printed.
     */
    public static List<String> toRepeat(ClusterSpec last, ProcessId process) {
        List<String> defaults = ClusterSpec.usual(last.dataDir()).flags();
        List<String> flags = new ArrayList<>(last.flags());
        // The default number of nodes depends on how the cluster began.
        flags.removeIf(flag -> defaults.contains(flag) && !flag.startsWith("--nodes="));
        if (last.schedulerPort() == 0 && last.apiserverPort() != 0) {
            flags.removeIf(flag -> flag.startsWith("--apiserver-port="));
            flags.addAll(List.of("--ephemeral-ports", "--apiserver-port=" + last.apiserverPort()));
        }
        last.components()
                .args()
                .forEach((program, args) -> {
                    if (args.isEmpty()) {
                        flags.add("--" + program + "-arg=");
                    }
                });
        if (!last.sans().isEmpty()) {
            flags.add("--san=" + String.join(",", last.sans()));
        }
        boolean mayRepeat = last.host().isShell() && process.pid() != 1 && !process.elsewhere();
        return mayRepeat && flags.stream().allMatch(flag -> UserFlag.masked(flag).equals(flag))
                ? flags
                : List.of();
    }

    /** A line for each component that has flags which this start wasn't given. */
    static List<String> kept(ClusterSpec asked, ClusterSpec complete) {
        List<String> lines = new ArrayList<>();
        for (String program : ComponentOptions.PROGRAMS) {
            String kept =
                    onlyIn(
                            complete.components().flagsOfUp(program),
                            asked.components().flagsOfUp(program));
            if (!kept.isEmpty() && !asked.components().args().containsKey(program)) {
                lines.add(
                        "keeping %s from an earlier start; any --%s-arg replaces that, and --%<s-arg= forgets it"
                                .formatted(kept, program));
            }
        }
        return lines;
    }

    /**
     * Most flags hold for one start, so a user who leaves one out would lose its effect unawares.
     *
     * @param kept with the components' kept flags, which aren't those of a last start that failed
     */
    static Optional<String> difference(ClusterSpec last, ClusterSpec kept, ClusterSpec now) {
        String dropped =
                onlyIn(
                        Stream.concat(last.flags().stream(), kept.flags().stream())
                                .distinct()
                                .toList(),
                        now.flags());
        String added = onlyIn(now.flags(), last.flags());
        if (dropped.isEmpty() && added.isEmpty()) {
            return Optional.empty();
        }
        String change =
                added.isEmpty()
                        ? "without " + dropped
                        : "with " + added + (dropped.isEmpty() ? "" : ", and without " + dropped);
        return Optional.of("unlike the last start, this one runs " + change);
    }

    private static String onlyIn(List<String> flags, List<String> others) {
        List<String> only =
                flags.stream()
                        .filter(flag -> !others.contains(flag))
                        .map(UserFlag::masked)
                        .toList();
        return only.isEmpty() ? "" : ShellSyntax.current().line(only);
    }
}
