package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.StateType;
import io.jarnetes.etcd.raft.message.ConfState;
import java.util.HashSet;
import java.util.Set;

/**
 * The first election of a member's life, without waiting for the election time-out: a lone member
 * campaigns at once, others as soon as they are in touch with a quorum, one after the other by id,
 * so that they don't split the votes. With pre-vote this doesn't disturb members that have a
 * leader. Used on the raft thread.
 */
public final class Campaign {
    private final long self;
    private final RawNode node;
    private final Set<Long> heard = new HashSet<>();
    private boolean over;
    private long ticks;
    private long quorumSince = -1;

    public Campaign(long self, RawNode node) {
        this.self = self;
        this.node = node;
    }

    public void leaderSeen() {
        over = true;
    }

    /** A peer can be reached. */
    public void heard(long peer) {
        heard.add(peer);
        tryNow();
    }

    public void configured() {
        tryNow();
    }

    public void tick() {
        ticks++;
        tryNow();
    }

    private void tryNow() {
        if (over || node.applied() < node.hardState().commit()) {
            // The core refuses to campaign while conf changes wait to be applied.
            return;
        }
        ConfState state = node.confState();
        if (!state.voters().contains(self) || !hasQuorum(state)) {
            return;
        }
        if (quorumSince < 0) {
            quorumSince = ticks;
        }
        if (ticks - quorumSince >= CampaignTurns.ticksBefore(self, state, 0)) {
            node.campaign();
            over = node.softState().raftState() != StateType.FOLLOWER;
        }
    }

    private boolean hasQuorum(ConfState state) {
        long reachable =
                state.voters().stream()
                        .filter(v -> v.longValue() == self || heard.contains(v))
                        .count();
        return reachable > state.voters().size() / 2;
    }
}
