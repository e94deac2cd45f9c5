package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.StateType;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Starts an election soon after the leader's program has ended. That closes the leader's
 * connections, which all followers notice at once, so they needn't wait for the election time-out.
 *
 * <p>If a follower doesn't hear from the leader for a moment after that, it forgets the leader.
 * Only then does it grant pre-votes, so a leader that only one follower has lost stays in office. A
 * tick later the followers campaign, one after the other by id, so that they don't split the votes.
 * Each broken connection allows one early campaign; after that the followers wait for the election
 * time-out again. Don't use this without pre-vote: a campaign would depose a leader that is still
 * alive. For the driver's thread.
 *
 * <p>The new leader is elected within about three heartbeats. In a partition no connection closes,
 * so the followers wait for the election time-out.
 */
public final class LostLeader {
    /**
     * How long the leader has to reconnect or to send any message. This is more than one heartbeat.
     */
    private static final int GRACE_TICKS = 2;

    /**
     * The first campaign comes one tick after the grace period: the other members' clocks tick up
     * to one tick later, and they must have forgotten the leader by then.
     */
    private static final int FIRST_TRY_TICKS = GRACE_TICKS + 1;

    private static final long NOBODY = 0;

    private final long self;
    private final RawNode node;
    private long lost = NOBODY;
    private int ticks;

    /** Whole ticks since the loss that led to the last early campaign. */
    private final AtomicLong sinceLoss = new AtomicLong(Integer.MAX_VALUE);

    public LostLeader(long self, RawNode node) {
        this.self = self;
        this.node = node;
    }

    /** A connection to a peer broke. */
    public void disconnected(long peer) {
        if (peer != lost && peer == node.softState().lead()) {
            lost = peer;
            ticks = 0;
        }
    }

    /** A peer is alive: it sent something, or a connection to it works again. */
    public void heard(long peer) {
        if (peer == lost) {
            lost = NOBODY;
        }
    }

    /** To be called after each tick of the driver. */
    public void tick() {
        sinceLoss.incrementAndGet();
        if (lost == NOBODY) {
            return;
        }
        ticks++;
        SoftState state = node.softState();
        boolean leaderless = state.lead() == NOBODY;
        if (state.raftState() != StateType.FOLLOWER || (!leaderless && state.lead() != lost)) {
            lost = NOBODY;
        } else if (ticks == GRACE_TICKS) {
            node.forgetLeader();
        } else if (ticks > GRACE_TICKS && ticks >= tryAt()) {
            lost = NOBODY;
            sinceLoss.set(ticks - 1L);
            node.campaign();
        }
    }

    /**
     * For how many more ticks no election could have begun without this class. A leader of
     * upstream's that is only cut off goes on renewing leases for two election time-outs, and
     * relies on one of them passing before it has a successor. For any thread.
     */
    public long ticksAhead(int electionTicks) {
        return Math.max(0, electionTicks - sinceLoss.get());
    }

    private long tryAt() {
        return FIRST_TRY_TICKS + CampaignTurns.ticksBefore(self, node.confState(), lost);
    }
}
