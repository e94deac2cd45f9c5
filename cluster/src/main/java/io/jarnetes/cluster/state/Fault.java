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

    /** Those of a member of etcd. A stopped one has none, because its component says so. */
    public static Set<Fault> of(MemberState member) {
        Set<Fault> faults = EnumSet.allOf(Fault.class);
        faults.removeIf(fault ->
                !switch (fault) {
                    case STOPPED -> false;
                    case PAUSED -> member.run() == MemberState.Run.PAUSED;
                    case KILLED -> member.run() == MemberState.Run.KILLED;
                    case CUT_OFF -> member.cut();
                    case SLOWED -> member.delayMillis() > 0;
                });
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
