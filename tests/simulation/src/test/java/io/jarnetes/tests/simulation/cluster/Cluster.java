package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.message.ConfState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All present and former members. */
final class Cluster {
    private final World world;
    private final List<Member> members = new ArrayList<>();

    Cluster(World world) {
        this.world = world;
        List<RawNode.Peer> founders = new ArrayList<>();
        int count = world.profile().founders();
        for (long id = 1; id <= count; id++) {
            founders.add(new RawNode.Peer(id, ConfChanges.add(id, false).context()));
        }
        for (long id = 1; id <= count; id++) {
            join(new Member(id, world, this, founders));
        }
    }

    /** Starts one more member, which the others don't know yet; returns its number. */
    long join() {
        long id = members.size() + 1L;
        join(new Member(id, world, this, List.of()));
        return id;
    }

    private void join(Member member) {
        members.add(member);
        world.network().connect(member);
        world.timeline().in(0, member::boot);
    }

    List<Member> members() {
        return members;
    }

    boolean hasRemoved(List<Long> ids) {
        return members.stream().anyMatch(m -> m.isRemoved() && ids.contains(m.id()));
    }

    boolean isAllDown() {
        for (Member m : members) {
            if (m.isUp()) {
                return false;
            }
        }
        return true;
    }

    Member anyone() {
        return members.get(world.random().nextInt(members.size()));
    }

    /** The leader of the highest term, null if there is none. */
    @Nullable Member leader() {
        Member found = null;
        for (Member m : members) {
            if (m.isLeader() && (found == null || m.term() > found.term())) {
                found = m;
            }
        }
        return found;
    }

    Member leaderOrAnyone() {
        Member leader = leader();
        return leader == null ? anyone() : leader;
    }

    /**
     * A member for a client to call, null if none is up. In the calm phase clients only call real
     * members, because a removed one that doesn't know of its removal never answers.
     */
    @Nullable Member offered(boolean peace) {
        Member leader = peace ? leader() : null;
        ConfState conf = leader == null ? null : leader.confState();
        int begin = world.random().nextInt(members.size());
        for (int i = 0; i < members.size(); i++) {
            Member m = members.get((begin + i) % members.size());
            if (m.isUp() && (conf == null || conf.voters().contains(m.id()))) {
                return m;
            }
        }
        return null;
    }

    /** The state of each member, one per line. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        members.forEach(m -> text.append(m).append('\n'));
        return text.toString();
    }
}
