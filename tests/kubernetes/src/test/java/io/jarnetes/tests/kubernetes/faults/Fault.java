package io.jarnetes.tests.kubernetes.faults;

import java.util.List;
import java.util.Locale;

/**
 * What can happen to a machine or a program. TCP can't work in only one direction, but a one-way
 * partition still differs: requests take effect, and their answers are lost.
 */
enum Fault {
    CUT_MACHINE,
    /** Between two machines, which both still reach the third. */
    CUT_LINK,
    /** The member loses its peers, but clients still reach it. */
    CUT_PEERS,
    CUT_CLIENTS,
    /** The member loses both, while the other programs of its machine go on. */
    SILENT_MEMBER,
    ONE_WAY_IN,
    ONE_WAY_OUT,
    /** The member can dial its peers, but they can't dial it. */
    ONE_WAY_PEERS,
    /** The member hears its clients, but they don't hear it. */
    ONE_WAY_CLIENTS,
    PACKET_LOSS,
    KILL,
    PAUSE,
    RESTART;

    private static final List<String> NONE = List.of();

    /**
     * Where a fault strikes.
     *
     * @param other the far end of a link
     */
    record Target(Machine machine, Machine other, Program program) {}

    boolean hitsProgram() {
        return this == KILL || this == PAUSE || this == RESTART;
    }

    /** Begins the fault, and returns what ends it. */
    Runnable begin(Target target) {
        String place =
                hitsProgram()
                        ? target.program().toString()
                        : target.machine() + (this == CUT_LINK ? " to " + target.other() : "");
        Timeline.note("+ " + this + " " + place);
        Runnable end = inject(target);
        return () -> {
            end.run();
            Timeline.note("- " + this + " " + place);
        };
    }

    private Runnable inject(Target target) {
        Machine machine = target.machine();
        String other = target.other().address();
        String peers = "tcp sport 2380";
        String toPeers = "tcp dport 2380";
        String requests = "tcp dport 2379";
        String answers = "tcp sport 2379";
        String loss = " numgen random mod 100 < 20";
        return switch (this) {
            case CUT_MACHINE -> machine.drop(List.of("iif eth0"), List.of("oif eth0"));
            case CUT_LINK ->
                    machine.drop(List.of("ip saddr " + other), List.of("ip daddr " + other));
            case CUT_PEERS -> machine.drop(List.of(peers, toPeers), List.of(peers, toPeers));
            case CUT_CLIENTS -> machine.drop(List.of(requests), List.of(answers));
            case SILENT_MEMBER ->
                    machine.drop(
                            List.of(peers, toPeers, requests), List.of(peers, toPeers, answers));
            case ONE_WAY_IN -> machine.drop(List.of("iif eth0"), NONE);
            case ONE_WAY_OUT -> machine.drop(NONE, List.of("oif eth0"));
            case ONE_WAY_PEERS -> machine.drop(List.of(toPeers), NONE);
            case ONE_WAY_CLIENTS -> machine.drop(NONE, List.of(answers));
            case PACKET_LOSS ->
                    machine.drop(List.of("iif eth0" + loss), List.of("oif eth0" + loss));
            case KILL -> target.program().stop("KILL");
            case PAUSE -> target.program().pause();
            case RESTART -> target.program().stop("TERM");
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
