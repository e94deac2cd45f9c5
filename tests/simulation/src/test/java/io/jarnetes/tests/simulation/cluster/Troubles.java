package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeSingle;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfChangeV2;
import io.jarnetes.etcd.raft.message.ConfChangeV2.Transition;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.tests.simulation.cluster.checks.Happening;
import java.util.List;
import java.util.random.RandomGenerator;

/** Causes trouble in a cluster: partitions, crashes, and changes of its members and its leader. */
final class Troubles {
    /** How many members may join during a run. */
    private static final int MOST_NEWCOMERS = 6;

    /** An id that no member ever has. */
    private static final long UNKNOWN = 100;

    private static final int TRANSFER_MILLIS = 10_000;
    private static final int DISCONNECT_MILLIS = 10_000;
    private static final int CARELESS_MILLIS = 8000;
    private static final int SETTLE_MILLIS = 3000;

    private final World world;
    private final RandomGenerator random;
    private final Cluster cluster;

    Troubles(World world, Cluster cluster) {
        this.world = world;
        this.random = world.random();
        this.cluster = cluster;
    }

    void start() {
        Profile profile = world.profile();
        every(profile.cutMillis(), this::cut);
        every(profile.crashMillis(), this::crash);
        every(profile.changeMillis(), this::changeMembers);
        every(profile.changeMillis(), this::changeCarelessly);
        every(CARELESS_MILLIS, this::changeCarelessly);
        every(profile.freezeMillis(), () -> cluster.anyone().freeze());
        every(TRANSFER_MILLIS, this::transfer);
        every(DISCONNECT_MILLIS, this::disconnect);
    }

    private void every(int meanMillis, Runnable task) {
        if (meanMillis > 0) {
            long wait = Timeline.millis(1 + random.nextInt(2 * meanMillis));
            world.timeline()
                    .in(
                            wait,
                            () -> {
                                if (!world.network().isCalm()) {
                                    task.run();
                                    every(meanMillis, task);
                                }
                            });
        }
    }

    /** Splits the cluster for a while, or cuts off one member in one or both directions. */
    private void cut() {
        if (random.nextInt(3) == 0) {
            split();
        } else {
            cutOff();
        }
        world.timeline().in(Timeline.millis(200 + random.nextInt(6000)), world.network()::heal);
    }

    private void split() {
        int side = random.nextInt(1 << cluster.members().size());
        int others = cluster.members().size() - Integer.bitCount(side);
        if (Integer.bitCount(side) > 1 && others > 1) {
            world.tally().count(Happening.SPLIT);
        }
        for (Member from : cluster.members()) {
            for (Member to : cluster.members()) {
                if ((side >> from.id() - 1 & 1) != (side >> to.id() - 1 & 1)) {
                    world.network().cut(from.id(), to.id());
                }
            }
        }
    }

    private void cutOff() {
        Member victim = random.nextBoolean() ? cluster.anyone() : cluster.leaderOrAnyone();
        int ways = random.nextInt(3);
        for (Member other : cluster.members()) {
            if (other != victim) {
                if (ways != 0) {
                    world.network().cut(victim.id(), other.id());
                }
                if (ways != 1) {
                    world.network().cut(other.id(), victim.id());
                }
            }
        }
    }

    private void crash() {
        if (random.nextInt(6) == 0) {
            cluster.members().forEach(m -> m.crash(random.nextInt(2)));
        } else {
            cluster.anyone().crash(random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(30));
        }
    }

    private void disconnect() {
        Member member = cluster.leaderOrAnyone();
        if (member.isUp()) {
            world.tally().count(Happening.DISCONNECTED);
        }
        world.network().disconnect(member.id());
    }

    private void transfer() {
        long to = cluster.anyone().id();
        Member from = cluster.leaderOrAnyone();
        from.with(life -> {
            life.node().transferLeadership(to);
            if (life.isLeader() && to != from.id()) {
                world.tally().count(Happening.LEADER_TRANSFERRED);
            }
        });
    }

    /**
     * Makes one membership change, as an administrator would: adds, promotes, replaces or removes a
     * member.
     */
    private void changeMembers() {
        Member leader = cluster.leaderOrAnyone();
        ConfState conf = leader.confState();
        if (conf == null || conf.voters().isEmpty()) {
            return;
        }
        boolean large = conf.voters().size() > world.profile().founders() - 1;
        boolean room = cluster.members().size() < world.profile().founders() + MOST_NEWCOMERS;
        if (!conf.votersOutgoing().isEmpty() && !conf.autoLeave()) {
            leader.with(life -> life.change(ConfChangeV2.leaveJoint()));
        } else if (!conf.learners().isEmpty() && random.nextBoolean()) {
            long learner = oneOf(conf.learners());
            boolean promote = random.nextInt(4) > 0;
            ConfChange change =
                    promote ? ConfChanges.promote(learner) : ConfChanges.remove(learner);
            leader.with(life -> life.change(change));
        } else if (large && random.nextBoolean()) {
            long victim = oneOf(conf.voters());
            leader.with(life -> life.change(ConfChanges.remove(victim)));
        } else if (room && large && random.nextInt(3) > 0) {
            // Replace a member instead of removing one: with two voters, the remaining one couldn't
            // win an election if it didn't learn of the other's removal.
            replace(leader, oneOf(conf.voters()));
        } else if (room) {
            ConfChange change = ConfChanges.add(cluster.join(), random.nextBoolean());
            leader.with(life -> life.change(change));
        }
    }

    /**
     * Proposes a change that is mostly refused, and harmless if it isn't. It often has the id of an
     * earlier or a later change, as two additions of one URL within a second have.
     */
    private void changeCarelessly() {
        Member through = cluster.anyone();
        ConfState conf = through.confState();
        if (conf == null || conf.voters().isEmpty() || !conf.votersOutgoing().isEmpty()) {
            return;
        }
        long any = cluster.anyone().id();
        long voter = oneOf(conf.voters());
        long learner = conf.learners().isEmpty() ? voter : oneOf(conf.learners());
        long next = cluster.members().size() + 1L;
        ConfChange change =
                switch (random.nextInt(9)) {
                    case 0 -> ConfChanges.add(learner, false);
                    case 1 -> ConfChanges.add(any, false);
                    case 2 -> ConfChanges.add(any, true);
                    case 3 -> ConfChanges.add(any, true, voter);
                    case 4 -> ConfChanges.promote(any);
                    case 5 -> ConfChanges.promote(next);
                    case 6 -> ConfChanges.remove(UNKNOWN);
                    case 7 -> ConfChanges.update(any, voter);
                    default -> ConfChanges.update(any, UNKNOWN + random.nextInt(2));
                };
        through.with(life -> life.change(change));
    }

    private long oneOf(List<Long> ids) {
        return ids.get(random.nextInt(ids.size()));
    }

    /**
     * Replaces a voter in one step. The joint configuration is left by the leader, or by a later
     * change of this class.
     */
    private void replace(Member leader, long victim) {
        long id = cluster.join();
        Transition transition = random.nextBoolean() ? Transition.AUTO : Transition.JOINT_EXPLICIT;
        List<ConfChangeSingle> changes =
                List.of(
                        new ConfChangeSingle(ConfChangeType.ADD_NODE, id),
                        new ConfChangeSingle(ConfChangeType.REMOVE_NODE, victim));
        ConfChangeV2 change = new ConfChangeV2(transition, changes, new byte[0]);
        leader.with(life -> life.change(change));
    }

    /** Leaves any joint configuration in the calm phase. */
    void settle() {
        Member leader = cluster.leader();
        ConfState conf = leader == null ? null : leader.confState();
        if (leader != null && conf != null && !conf.votersOutgoing().isEmpty()) {
            leader.with(life -> life.change(ConfChangeV2.leaveJoint()));
        }
        world.timeline().in(Timeline.millis(SETTLE_MILLIS), this::settle);
    }
}
