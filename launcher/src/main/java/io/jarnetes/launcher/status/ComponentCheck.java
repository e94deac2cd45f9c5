package io.jarnetes.launcher.status;

import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.cluster.Switches;
import io.jarnetes.launcher.cluster.WorkerLines;
import io.jarnetes.launcher.directory.MemberSlot;
import io.jarnetes.node.ControlPlaneNode;
import java.util.List;
import java.util.stream.Stream;

/** Finds components that were stopped or broken on purpose, or that end by themselves. */
record ComponentCheck(Evidence seen, Findings found) {

    /** A component that has ended only once or twice may run after its next restart. */
    private static final int CRASH_LOOP_RESTARTS = 2;

    /**
     * Reports components that were stopped on purpose. {@link MemberCheck} covers etcd's members.
     */
    void stopped() {
        for (ComponentStatus status : seen.statuses()) {
            if (!MemberSlot.isName(status.name())) {
                onPurpose(status.name(), effect(status.name()), true);
            }
        }
        for (String name : seen.faults().keySet()) {
            if (!MemberSlot.isName(name) && !found.explains(Switches.NODES)) {
                onPurpose(
                        name, "Pods on it don't start, and are evicted after some minutes", false);
            }
        }
    }

    /** Reports components that have crashed, except etcd's members. */
    void crashed() {
        for (ComponentStatus status : seen.statuses()) {
            if (!MemberSlot.isName(status.name()) && !isVictim(status)) {
                crashed(status.name(), effect(status.name()), true);
            }
        }
    }

    /**
     * @param needed whether the cluster can't become ready without this component
     */
    void crashed(String name, String effect, boolean needed) {
        ComponentStatus status = seen.status(name);
        boolean failed = status.state() == State.FAILED;
        if ((!failed && status.state() != State.WAITING) || found.explains(name)) {
            return;
        }
        found.explain(name);
        found.add(
                new Finding(
                        "component-failed",
                        name + " has ended: " + status.lastReason(),
                        List.of(effect),
                        List.of(
                                seen.cures().logs(name),
                                seen.cures().jarnetes("member", "start", name))),
                needed && (failed || status.restarts() >= CRASH_LOOP_RESTARTS));
    }

    void onPurpose(String name, String effect, boolean needed) {
        String words = seen.fault(name);
        if (seen.status(name).state() == State.STOPPED && !words.contains("killed")) {
            words = words.isEmpty() ? "stopped" : "stopped and " + words;
        }
        if (words.isEmpty() || found.explains(name)) {
            return;
        }
        List<String> commands =
                Stream.of(words.split(" and "))
                        .map(fault -> seen.cures().jarnetes("member", opposite(fault), name))
                        .toList();
        String cause = "%s was %s on purpose".formatted(name, words);
        if (words.startsWith("slowed")) {
            seen.table().remark("%s; `%s` undoes that".formatted(cause, commands.getFirst()));
        } else {
            found.explain(name);
            found.add(new Finding("fault", cause, List.of(effect), commands), needed);
        }
    }

    /** Whether the component ended only because another one was unavailable. */
    static boolean isVictim(ComponentStatus status) {
        return status.lastReason().matches("(?is).*(leaderelection lost|does not answer).*");
    }

    private static String opposite(String fault) {
        return switch (fault) {
            case "stopped", "killed" -> "start";
            case "paused" -> "unpause";
            case "cut off" -> "connect";
            default -> "unslow";
        };
    }

    static String effect(String component) {
        return switch (component) {
            case "kube-apiserver" -> "kubectl and the other components get no answer";
            case "kube-controller-manager" -> "Deployments and Jobs get no new Pods";
            case "kube-scheduler" -> "new Pods stay Pending";
            case WorkerLines.SUPPORT -> "workers can't join";
            case Switches.NODES -> "no Pod starts on a simulated node";
            case ControlPlaneNode.NAME -> "the mirror Pods aren't updated";
            default -> "no Pod starts on it";
        };
    }
}
