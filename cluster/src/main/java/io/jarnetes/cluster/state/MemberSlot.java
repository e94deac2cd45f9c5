package io.jarnetes.cluster.state;

/**
 * The name and ports under which {@code up} runs a member of etcd. A slot outlasts its member, so
 * that a replacement gets the client port that open shells already know.
 */
public record MemberSlot(int number, int clientPort, int peerPort, Role role) {

    private static final String PREFIX = "etcd-";

    public enum Role {
        VOTER,
        LEARNER,
        REMOVED
    }

    public static boolean isName(String name) {
        return name.matches(PREFIX + "[1-9][0-9]?");
    }

    /** The number in a name that {@link #isName} accepts. */
    public static int numberOf(String name) {
        return Integer.parseInt(name.substring(PREFIX.length()));
    }

    public static String nameOf(int number) {
        return PREFIX + number;
    }

    public String name() {
        return nameOf(number);
    }

    public boolean isMember() {
        return role != Role.REMOVED;
    }

    public MemberSlot removed() {
        return new MemberSlot(number, clientPort, peerPort, Role.REMOVED);
    }
}
