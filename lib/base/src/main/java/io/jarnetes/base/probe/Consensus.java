package io.jarnetes.base.probe;

import java.util.List;

/**
 * Whether etcd takes writes. The console's header, its view Raft and {@code status} all ask here.
 */
public enum Consensus {
    /** No voter answers. */
    AWAY,
    NO_QUORUM,
    /** A majority runs, but it is still electing, or can't connect. */
    ELECTING,
    LED;

    /** What is known of one voting member. */
    public enum Voter {
        CONNECTED,
        /** Clients reach it, but the other members don't. */
        CUT_OFF,
        /** Stopped, killed or paused. */
        SILENT,
        /** It runs elsewhere and doesn't answer us, but it may answer the other members. */
        UNKNOWN,
        /** We have no address for it. */
        UNASKED;

        public static Voter of(boolean runs, boolean cutOff) {
            if (!runs) {
                return SILENT;
            }
            return cutOff ? CUT_OFF : CONNECTED;
        }
    }

    /**
     * @param hasLeader whether a member knows a leader, who may not have noticed a fault yet
     */
    public static Consensus of(List<Voter> voters, boolean hasLeader) {
        long cutOff = count(voters, Voter.CUT_OFF);
        long connected = count(voters, Voter.CONNECTED);
        if (connected + cutOff == 0) {
            return AWAY;
        }
        // A single voter needs nobody.
        long together = voters.size() == 1 ? 1 : connected + count(voters, Voter.UNASKED);
        if (hasLeader && isQuorum(together + count(voters, Voter.UNKNOWN), voters.size())) {
            return LED;
        }
        return isQuorum(together, voters.size()) ? ELECTING : NO_QUORUM;
    }

    /** Whether {@code count} of the voters are enough to elect a leader and commit writes. */
    public static boolean isQuorum(long count, long voters) {
        return 2 * count > voters;
    }

    private static long count(List<Voter> voters, Voter state) {
        return voters.stream().filter(state::equals).count();
    }

    public boolean hasQuorum() {
        return this == ELECTING || this == LED;
    }
}
