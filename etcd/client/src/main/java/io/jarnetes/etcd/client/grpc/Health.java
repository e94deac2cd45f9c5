package io.jarnetes.etcd.client.grpc;

/**
 * Decides from regular probes whether the member behind one connection is healthy, and when its
 * open calls are given up. {@link Prober} sends the probes and carries the decisions out.
 *
 * <p>Time is counted in ticks of a timer, and not read from a clock. So a pause of our own process
 * counts as one tick, and no member is blamed for it.
 *
 * <p>With ticks of 250 ms, a member that fails gets no new calls after at most 1.75 s, loses its
 * reads and watches after 2 s, and its writes after 3.5 s. A lost leader adds the election.
 */
final class Health {
    static final long TICK_MILLIS = 250;

    /** From the beginning of one probe to that of the next. */
    static final int PROBE_TICKS = 4;

    /** A member whose probe takes this long gets no new calls. */
    static final int LATE_TICKS = 3;

    /**
     * Reads and watches move before a consistent read of the API server has waited its 3 s for the
     * watch.
     */
    static final int MOVE_TICKS = 2;

    /** Writes wait longer, because giving one up makes a request fail that might have succeeded. */
    static final int CLOSE_TICKS = 8;

    /** How long a member counts as slow after its last successful probe. */
    static final int SLOW_TICKS = 20;

    /** From worst to best. New calls go to the members with the best grade. */
    enum Grade {
        /** It has answered no probe lately, or isn't probed. */
        UNPROVEN,
        /** The connection's first probe is on its way. Calls wait for the result. */
        UNDECIDED,
        /** A probe is late or has failed. On a busy machine, that can happen to all members. */
        SLOW,
        /** The last probe succeeded in time, and the present one isn't late. */
        HEALTHY
    }

    /** What has to be done with the member's open calls. */
    enum Due {
        NOTHING,
        MOVE_REPEATABLE_CALLS,
        CLOSE
    }

    private boolean judged;
    private boolean healthy;
    private boolean probing;
    private int ticksSinceProbe = PROBE_TICKS;
    private int ticksSinceSuccess = SLOW_TICKS;
    private int stuckTicks;
    private long term;
    private int firstStreamOfTerm;
    private int ticksSinceElection;

    Grade grade() {
        if (healthy) {
            return Grade.HEALTHY;
        }
        if (ticksSinceSuccess < SLOW_TICKS) {
            return Grade.SLOW;
        }
        return probing && !judged ? Grade.UNDECIDED : Grade.UNPROVEN;
    }

    boolean isProbeDue() {
        return !probing && ticksSinceProbe >= PROBE_TICKS;
    }

    void probeSent() {
        probing = true;
        ticksSinceProbe = 0;
    }

    void probeEnded(boolean succeeded) {
        probing = false;
        judged = true;
        healthy = succeeded && ticksSinceProbe < LATE_TICKS;
        stuckTicks = 0;
        if (succeeded) {
            ticksSinceSuccess = 0;
        }
    }

    /** The member has answered some request, so it is slow at worst, and keeps its open calls. */
    void answered() {
        stuckTicks = 0;
    }

    /**
     * @param anyIsHealthy without a healthy member, giving a call up would gain nothing
     */
    Due tick(boolean anyIsHealthy) {
        ticksSinceProbe = Math.min(ticksSinceProbe + 1, PROBE_TICKS);
        ticksSinceSuccess = Math.min(ticksSinceSuccess + 1, SLOW_TICKS);
        ticksSinceElection = Math.min(ticksSinceElection + 1, PROBE_TICKS);
        if (!probing || ticksSinceProbe < LATE_TICKS) {
            return Due.NOTHING;
        }
        judged = true;
        healthy = false;
        if (!anyIsHealthy) {
            return Due.NOTHING;
        }
        return switch (++stuckTicks) {
            case MOVE_TICKS -> Due.MOVE_REPEATABLE_CALLS;
            case CLOSE_TICKS -> Due.CLOSE;
            default -> Due.NOTHING;
        };
    }

    /**
     * Takes the term from the answer to a probe, and says which writes an election has lost.
     *
     * <p>A follower passes writes on to its leader. If that fails, the follower lets them wait for
     * 7 s. Once it answers reads in a new term, it has applied all that survived. The writes get
     * another second, because some may only have waited for the new leader.
     *
     * @param nextStream the stream of the connection's next call
     * @return writes on lower streams are given up; 0 for none
     */
    int firstStreamToKeep(long newTerm, int nextStream) {
        if (term != 0 && newTerm != term) {
            firstStreamOfTerm = nextStream;
            ticksSinceElection = 0;
        }
        term = newTerm;
        if (ticksSinceElection < PROBE_TICKS) {
            return 0;
        }
        int firstKept = firstStreamOfTerm;
        firstStreamOfTerm = 0;
        return firstKept;
    }
}
