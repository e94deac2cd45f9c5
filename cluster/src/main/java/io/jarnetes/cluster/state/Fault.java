package io.jarnetes.cluster.state;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/** What was done to a member or node on purpose. */
public enum Fault {
    STOPPED("stopped", MemberAction.START),
    PAUSED("paused", MemberAction.UNPAUSE),
    KILLED("killed", MemberAction.START),
    CUT_OFF("cut off", MemberAction.CONNECT),
    SLOWED("slowed by " + Fault.DELAY_MILLIS + " ms", MemberAction.UNSLOW);

    /**
     * Slow enough to watch. A round trip between two slow members is still below the election
     * time-out.
     */
    public static final int DELAY_MILLIS = 200;

    private final String words;
    private final MemberAction undo;

    Fault(String words, MemberAction undo) {
        this.words = words;
        this.undo = undo;
    }

    /** The faults of a member of etcd. STOPPED isn't among them; its component's state has that. */
    public static Set<Fault> of(MemberState member) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        if (member.run() == MemberState.Run.PAUSED) {
            faults.add(PAUSED);
        }
        if (member.run() == MemberState.Run.KILLED) {
            faults.add(KILLED);
        }
        if (member.cut()) {
            faults.add(CUT_OFF);
        }
        if (member.delayMillis() > 0) {
            faults.add(SLOWED);
        }
        return faults;
    }

    public MemberAction undo() {
        return undo;
    }

    /** Such as "paused and cut off". */
    public static String words(Collection<Fault> faults) {
        return faults.stream()
                .sorted()
                .map(fault -> fault.words)
                .collect(Collectors.joining(" and "));
    }
}
