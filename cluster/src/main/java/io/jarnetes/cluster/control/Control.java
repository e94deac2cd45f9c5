package io.jarnetes.cluster.control;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.components.EtcdMembers;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.server.probe.MemberProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Carries out the requests to a control plane in this process. Thread-safe. */
public final class Control {

    private static final Duration DELAY = Duration.ofMillis(Fault.DELAY_MILLIS);

    private final Policy policy;
    private final EtcdMembers members;
    private final Components components;
    private final Switches switches;
    private final Consumer<String> restore;
    private final UnaryOperator<String> answers;

    /**
     * @param restore does the work of {@link Request.Restore}
     * @param answers answers a {@link Request.Ask}
     */
    public Control(
            Policy policy,
            EtcdMembers members,
            Components components,
            Switches switches,
            Consumer<String> restore,
            UnaryOperator<String> answers) {
        this.policy = policy;
        this.members = members;
        this.components = components;
        this.switches = switches;
        this.restore = restore;
        this.answers = answers;
    }

    public EtcdMembers members() {
        return members;
    }

    public Components components() {
        return components;
    }

    public Switches switches() {
        return switches;
    }

    /**
     * Waits until what is stopped has ended, but not until what is started is ready.
     *
     * @return the answer, or lines for the user
     * @throws UserException if it can't be done
     */
    public String execute(Request request) {
        return switch (request) {
            // A question may take long, and mustn't keep a repair waiting.
            case Request.Ask ask -> answers.apply(ask.question());
            case Request.Act act -> change(user -> act(act.action(), act.names(), user));
            case Request.Restart restart -> change(user -> restart(restart.names(), user));
            case Request.Restore staged ->
                    change(_ -> {
                        liftFaults();
                        restore.accept(staged.staging());
                    });
        };
    }

    private synchronized String change(Consumer<Consumer<String>> work) {
        StringBuilder said = new StringBuilder();
        try {
            work.accept(sentence -> said.append(sentence).append('\n'));
        } finally {
            components.publish();
        }
        return said.toString();
    }

    /** The other components give up their leases as they stop, for which they need etcd. */
    private void liftFaults() {
        members.liftFaults();
        components.publish();
    }

    private void restart(List<String> names, Consumer<String> user) {
        if (names.isEmpty()) {
            liftFaults();
            switches.restartAll();
        } else {
            act(MemberAction.STOP, names, user);
            act(MemberAction.START, names, user);
        }
    }

    private void act(MemberAction action, List<String> names, Consumer<String> user) {
        List<String> all = names.isEmpty() ? List.of("") : names;
        all.forEach(name -> check(action, name));
        all.forEach(name -> apply(action, name, user));
    }

    private void check(MemberAction action, String name) {
        if (action == MemberAction.MEND) {
            if (policy.refusesMend().isPresent()) {
                throw new UserException(policy.refusesMend().get());
            }
            if (!name.isEmpty()) {
                throw new UserException("mend is for all members, so name none");
            }
            return;
        }
        List<MemberState> all = memberStates();
        List<String> names = all.stream().map(MemberState::name).toList();
        if (!names.contains(name)) {
            checkOther(action, name, names);
            return;
        }
        MemberState.Run run = all.get(names.indexOf(name)).run();
        if (action == MemberAction.PAUSE
                && run != MemberState.Run.RUNNING
                && run != MemberState.Run.PAUSED) {
            throw new UserException(name + " isn't running, so it can't be paused");
        }
        if (action == MemberAction.START && run == MemberState.Run.PAUSED) {
            throw new UserException(name + " is paused; unpause it instead");
        }
    }

    private void checkOther(MemberAction action, String name, List<String> memberNames) {
        if (action != MemberAction.STOP && action != MemberAction.START) {
            throw new UserException(
                    "there is no member \"%s\"%s; the members are %s"
                            .formatted(
                                    name,
                                    MemberSlot.isName(name)
                                            ? ""
                                            : ", and other components only stop and start",
                                    String.join(", ", memberNames)));
        }
        // A start may be that of a new member.
        if (action == MemberAction.STOP || !MemberSlot.isName(name)) {
            switches.check(name);
        }
    }

    private void apply(MemberAction action, String name, Consumer<String> user) {
        switch (action) {
            case STOP -> switches.stop(name);
            case KILL -> {
                probe(name).kill();
                components.stop(name);
            }
            case START -> switches.start(name, user);
            case PAUSE -> probe(name).pause();
            case UNPAUSE -> probe(name).unpause();
            case CUT -> probe(name).cut(true);
            case CONNECT -> probe(name).cut(false);
            case SLOW -> probe(name).delay(DELAY);
            case UNSLOW -> probe(name).delay(Duration.ZERO);
            case MEND -> {
                members.liftFaults();
                switches.startAll(user);
            }
        }
    }

    private MemberProbe probe(String name) {
        return members.probe(name).orElseThrow();
    }

    List<MemberState> memberStates() {
        return members.states(components.statuses());
    }

    /** What is broken on purpose now. This never waits for a request. */
    public Map<String, Set<Fault>> faults() {
        Map<String, Set<Fault>> faults = new TreeMap<>();
        for (MemberState member : memberStates()) {
            Set<Fault> own = Fault.of(member);
            if (!own.isEmpty()) {
                faults.put(member.name(), own);
            }
        }
        switches.stoppedNodes().forEach(node -> faults.put(node, Set.of(Fault.STOPPED)));
        return faults;
    }
}
