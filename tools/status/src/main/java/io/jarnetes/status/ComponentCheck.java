package io.jarnetes.status;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.components.WorkerLines;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.node.ControlPlaneNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds components that were stopped or broken on purpose, or that end by themselves. */
record ComponentCheck(Evidence seen, Findings found) {

    /** A component that has ended only once or twice may run after its next restart. */
    private static final int CRASH_LOOP_RESTARTS = 2;

    private static final String MAKE_ROOM =
            "make room outside the data directory, because etcd needs all of its files";

    Finding fullDisk() {
        return Kind.DISK_FULL.of(
                "the disk of %s is full".formatted(seen.dir()),
                List.of(
                        "etcd ends when it can't write, and keeps every write that it has acknowledged",
                        "%s; `%s` then shows what to start"
                                .formatted(
                                        MAKE_ROOM, seen.prompt().line(Command.jarnetes("status")))),
                List.of());
    }

    /**
     * Reports components that were stopped on purpose. {@link MemberCheck} covers etcd's members.
     */
    void stopped() {
        for (ComponentEntry entry : seen.cluster().ended()) {
            String name = entry.status().name();
            if (!MemberSlot.isName(name)) {
                onPurpose(name, effect(name), true);
            }
        }
        for (String name : seen.cluster().faults().keySet()) {
            if (!MemberSlot.isName(name) && !found.explains(Switches.NODES)) {
                onPurpose(
                        name, "Pods on it don't start, and are evicted after some minutes", false);
            }
        }
    }

    /** Reports components that have crashed, except etcd's members. */
    void crashed() {
        for (ComponentEntry entry : seen.cluster().ended()) {
            String name = entry.status().name();
            if (!MemberSlot.isName(name) && !seen.isVictim(name)) {
                crashed(name, effect(name), true);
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
                Kind.COMPONENT_FAILED.of(
                        name + " has ended: " + seen.lastError(name),
                        seen.failureKind(name) == Failure.Kind.DISK_UNWRITABLE
                                ? List.of(effect, "if the disk is still full, first " + MAKE_ROOM)
                                : List.of(effect),
                        List.of(Cures.logs(name), Cures.startMember(name))),
                needed && (failed || status.restarts() >= CRASH_LOOP_RESTARTS));
    }

    void onPurpose(String name, String effect, boolean needed) {
        Set<Fault> faults = new TreeSet<>(seen.fault(name));
        if (seen.status(name).state() == State.STOPPED && !faults.contains(Fault.KILLED)) {
            faults.add(Fault.STOPPED);
        }
        if (faults.isEmpty() || found.explains(name)) {
            return;
        }
        List<Command> commands =
                faults.stream()
                        .map(fault -> Command.jarnetes("member", fault.undo().word(), name))
                        .toList();
        String cause = "%s was %s on purpose".formatted(name, Fault.words(faults));
        if (faults.equals(Set.of(Fault.SLOWED))) {
            String undo = seen.prompt().line(commands.getFirst());
            seen.table().remark("%s; `%s` undoes that".formatted(cause, undo));
        } else {
            found.explain(name);
            found.add(Kind.FAULT.of(cause, List.of(effect), commands), needed);
        }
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
