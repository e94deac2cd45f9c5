package io.jarnetes.cluster.spec;

import io.jarnetes.cluster.text.UserFlag;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which components run, and the flags that they get besides or instead of the usual ones.
 *
 * @param apiOnly whether only etcd and the API server run
 * @param args for each of {@link #PROGRAMS}, flags as {@code NAME=VALUE} or {@code NAME+=VALUE},
 *     with or without leading dashes. A program that is left out keeps those of the last start
 * @param checkPods whether simulated nodes check Pods as a kubelet does, and have metrics. If not,
 *     Pods become ready whatever they refer to or run
 */
public record ComponentOptions(boolean apiOnly, Map<String, List<String>> args, boolean checkPods) {

    public static final List<String> PROGRAMS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    /** All components, with the usual flags. */
    public static final ComponentOptions USUAL = new ComponentOptions(false, Map.of(), true);

    public ComponentOptions {
        Map<String, List<String>> given = new TreeMap<>();
        args.forEach((program, words) -> {
            if (!PROGRAMS.contains(program)) {
                throw new IllegalArgumentException(program + " is not one of " + PROGRAMS);
            }
            given.put(program, List.copyOf(words));
        });
        args = Collections.unmodifiableMap(given);
    }

    public List<String> args(String program) {
        return args.getOrDefault(program, List.of());
    }

    /** A program's flags, as {@code up} takes them. */
    public List<String> flagsOfUp(String program) {
        return args(program).stream()
                .map(arg -> "--" + program + "-arg=" + arg.replaceFirst("^--?", ""))
                .toList();
    }

    public boolean runs(String program) {
        return !apiOnly || program.equals("etcd") || program.equals("kube-apiserver");
    }

    /** Whether the controller manager or the scheduler runs, and takes part in an election. */
    public boolean holdsLease(String program) {
        List<String> values = UserFlag.list(flags(program), "leader-elect");
        return !apiOnly && (values.isEmpty() || !values.getLast().matches("(?i)0|f|false"));
    }

    /** Whether a controller gives each namespace its ServiceAccount. */
    public boolean createsAccounts() {
        return !apiOnly
                && UserFlag.enablesController(flags("kube-controller-manager"), "serviceaccount");
    }

    private List<UserFlag> flags(String program) {
        return UserFlag.parse(program, args(program));
    }
}
