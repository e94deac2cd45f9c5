package io.jarnetes.cluster.components;

import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.StoppedFile;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stops and starts components and single simulated nodes by name. All nodes are one component, so
 * that is restarted with other nodes. Like kubelets, those that go on take up their Pods again.
 */
public final class Switches {

    public static final String NODES = "node";

    /** Finds the members that {@code etcdctl member add} has announced. */
    public interface NewMembers {

        /**
         * Registers an added member as a component of this name, unless the name is in use.
         *
         * @throws UserException if no member can start under this name
         */
        void admit(String name);

        /** Starts a member, and says so if that has restarted other components. */
        Optional<String> start(String name);

        /** How to start an added member; empty if there is none. */
        Optional<String> nameHint();
    }

    private final Components components;
    private final CommandLines lines;
    private final Consumer<String> notices;
    private final Set<String> stoppedNodes = new ConcurrentSkipListSet<>();
    private final StoppedFile kept;
    private volatile @Nullable NewMembers newMembers;

    public Switches(
            Components components, CommandLines lines, Policy policy, Consumer<String> notices) {
        this.components = components;
        this.lines = lines;
        this.notices = notices;
        this.kept = new StoppedFile(policy);
        kept.names().stream().filter(lines.nodeNames()::contains).forEach(stoppedNodes::add);
    }

    public void admitWith(NewMembers members) {
        newMembers = members;
    }

    /** Stops a component or node, also over restarts, until somebody starts it. */
    public synchronized void keepStopped(String name) {
        stop(name);
        kept.add(name);
        if (nodesAreStopped()) {
            kept.add(NODES);
        }
        components.publish();
    }

    /**
     * Ends the placeholders that a start has launched for what {@link #keepStopped} has stopped.
     */
    public void restoreStops() {
        components.stopSilently(kept.names());
    }

    /** The line for a run that is about to begin, which ends the effect of {@link #keepStopped}. */
    public CommandLines.Line current(CommandLines.Line line) {
        if (components.isOperating()) {
            kept.remove(List.of(line.component()));
            if (line.component().equals(NODES)) {
                kept.remove(runningNodes());
            }
        }
        if (line.component().equals(NODES)) {
            return lines.nodes(runningNodes());
        }
        return lines.all().stream()
                .filter(now -> now.component().equals(line.component()))
                .findFirst()
                .orElse(line);
    }

    public List<String> runningNodes() {
        return lines.nodeNames().stream().filter(node -> !stoppedNodes.contains(node)).toList();
    }

    /** The nodes that were stopped one by one. */
    public List<String> stoppedNodes() {
        return List.copyOf(stoppedNodes);
    }

    /**
     * @throws UserException if nothing has this name
     */
    public void check(String name) {
        List<String> names = components.statuses().stream().map(ComponentStatus::name).toList();
        if (!names.contains(name) && !isNode(name)) {
            throw new UserException(
                    "there is no component \"%s\"; the components are %s%s%s"
                            .formatted(
                                    name,
                                    String.join(", ", names),
                                    names.contains(NODES)
                                            ? ", and single nodes up to "
                                                    + lines.nodeNames().getLast()
                                            : "",
                                    Optional.ofNullable(newMembers)
                                            .flatMap(NewMembers::nameHint)
                                            .map(hint -> "; " + hint)
                                            .orElse("")));
        }
    }

    private boolean isNode(String name) {
        return lines.nodeNames().contains(name);
    }

    public synchronized void stop(String name) {
        check(name);
        if (!isNode(name)) {
            components.stop(name);
        } else if (!nodesAreStopped() && !stoppedNodes.contains(name)) {
            if (runningNodes().size() == 1) {
                components.stop(NODES);
                stoppedNodes.add(name);
            } else {
                components.restart(List.of(NODES), () -> stoppedNodes.add(name));
                notices.accept("stopped " + name);
            }
        }
    }

    /**
     * @param user gets a sentence if other components had to be restarted
     */
    public synchronized void start(String name, Consumer<String> user) {
        NewMembers members = newMembers;
        if (members != null && MemberSlot.isName(name)) {
            members.admit(name);
            members.start(name).ifPresent(user);
            return;
        }
        check(name);
        if (isNode(name)) {
            if (nodesAreStopped()) {
                stoppedNodes.addAll(lines.nodeNames());
            }
            if (stoppedNodes.contains(name)) {
                components.restart(List.of(NODES), () -> stoppedNodes.remove(name));
                notices.accept("started " + name);
            }
        } else if (name.equals(NODES) && !stoppedNodes.isEmpty()) {
            components.restart(List.of(NODES), stoppedNodes::clear);
            notices.accept("started " + name);
        } else {
            components.start(name);
        }
    }

    /** Starts all that is stopped. What waits for its restart needn't sit out its back-off. */
    public synchronized void startAll(Consumer<String> user) {
        UserException refusal = null;
        for (ComponentStatus status : components.statuses()) {
            try {
                if (!MemberSlot.isName(status.name()) || lines.isMember(status.name())) {
                    start(status.name(), user);
                }
            } catch (UserException e) {
                // A member that can't start mustn't keep the others stopped.
                refusal = refusal == null ? e : refusal;
            }
        }
        if (refusal != null) {
            throw refusal;
        }
    }

    /** Restarts the control plane and the simulated nodes, but not what is kept stopped. */
    public synchronized void restartAll() {
        restartExcept(kept.names(), () -> {});
    }

    /** Like {@link #restartAll}, around work that replaces all members; real workers go on. */
    public synchronized void restartAround(Runnable work) {
        restartExcept(
                kept.names().stream().filter(name -> !MemberSlot.isName(name)).toList(), work);
    }

    private void restartExcept(List<String> stopped, Runnable work) {
        stoppedNodes.retainAll(stopped);
        lines.memberLines().forEach(components::add);
        components.restart(
                lines.all().stream()
                        .map(CommandLines.Line::component)
                        .filter(name -> !stopped.contains(name))
                        .toList(),
                work);
    }

    private boolean nodesAreStopped() {
        return components.statuses().stream()
                .anyMatch(status -> status.name().equals(NODES) && status.state() == State.STOPPED);
    }
}
