package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.storage.backend.MemoryFile;
import io.jarnetes.tests.simulation.cluster.checks.Happening;
import io.jarnetes.tests.simulation.cluster.checks.Invariants;
import io.jarnetes.tests.simulation.cluster.checks.Tally;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Messages on their way, which may be lost, duplicated, delayed or reordered; and partitions in one
 * or both directions.
 */
final class Network {
    private static final int SNAPSHOT_DELAYS = 20;
    private static final int SNAPSHOTS_BROKEN_OFF_PERCENT = 15;
    private static final int MAX_MEMBERS = 32;

    private final Timeline timeline;
    private final RandomGenerator random;
    private final Profile profile;
    private final Invariants invariants;
    private final Tally tally;
    private final List<@Nullable Member> members = new ArrayList<>();

    /** For each sender, a bit for every member that its messages don't reach. */
    private final long[] cuts = new long[MAX_MEMBERS];

    /** For each sender, messages with lower numbers were lost in its crash. */
    private final long[] forgotten = new long[MAX_MEMBERS];

    /** For each sender and receiver, the highest message number that has arrived. */
    private final long[] arrived = new long[MAX_MEMBERS * MAX_MEMBERS];

    private long sent;
    private boolean calm;

    Network(
            Timeline timeline,
            RandomGenerator random,
            Profile profile,
            Invariants invariants,
            Tally tally) {
        this.timeline = timeline;
        this.random = random;
        this.profile = profile;
        this.invariants = invariants;
        this.tally = tally;
        members.add(null);
    }

    /** Adds a member; they must be added in the order of their numbers, from 1. */
    void connect(Member member) {
        members.add(member);
    }

    private @Nullable Member member(long id) {
        return id < members.size() ? members.get((int) id) : null;
    }

    void cut(long from, long to) {
        cuts[(int) from] |= 1L << to;
    }

    private boolean isCut(long from, long to) {
        return (cuts[(int) from] >> to & 1) != 0;
    }

    private boolean isCut(Message m) {
        boolean cut = isCut(m.from(), m.to());
        if (cut) {
            boolean both = isCut(m.to(), m.from());
            tally.count(both ? Happening.CUT_BOTH_WAYS : Happening.CUT_ONE_WAY);
        }
        return cut;
    }

    /** Drops all messages of a crashed member that haven't arrived yet. */
    void loseSent(long from) {
        forgotten[(int) from] = sent;
    }

    /** Breaks all of a member's connections; the members that it can reach notice that. */
    void disconnect(long from) {
        for (Member other : members) {
            if (other != null && other.id() != from) {
                timeline.in(
                        delay(),
                        () -> {
                            if (!isCut(from, other.id())) {
                                other.with(life -> life.disconnected(from));
                            }
                        });
            }
        }
    }

    void heal() {
        Arrays.fill(cuts, 0);
    }

    /** Begins the calm phase, in which nothing is lost. */
    void calm() {
        calm = true;
        heal();
    }

    boolean isCalm() {
        return calm;
    }

    private boolean isLost() {
        boolean lost = random.nextInt(100) < profile.lossPercent() && !calm;
        if (lost) {
            tally.count(Happening.MESSAGE_LOST);
        }
        return lost;
    }

    /** Sends one message that leaves at {@code time}. */
    void send(Message m, long time) {
        invariants.sent(m);
        sent++;
        if (!isLost()) {
            deliverLater(m, time);
        }
        // A real connection never duplicates a proposal; other messages may be sent twice by raft.
        boolean doubled = random.nextInt(100) < profile.doublePercent() && !calm;
        if (doubled && m.type() != MessageType.MSG_PROP) {
            tally.count(Happening.MESSAGE_DOUBLED);
            deliverLater(m, time + random.nextInt(200_000));
        }
    }

    private void deliverLater(Message m, long time) {
        long number = sent;
        timeline.at(time + delay(), () -> deliver(m, number));
    }

    private long delay() {
        boolean slow = random.nextInt(100) < profile.delayedPercent() && !calm;
        if (slow) {
            tally.count(Happening.MESSAGE_DELAYED);
            return random.nextInt(500_000);
        }
        return 100 + random.nextInt(2000);
    }

    private void deliver(Message m, long number) {
        Member to = member(m.to());
        if (to == null || number <= forgotten[(int) m.from()] || isCut(m)) {
            return;
        }
        int way = (int) (m.from() * MAX_MEMBERS + m.to());
        if (number < arrived[way]) {
            tally.count(Happening.MESSAGE_OVERTOOK);
        } else {
            arrived[way] = number;
        }
        to.receive(m);
    }

    /**
     * Sends a snapshot with its database. Like the real transport, reports the result to the
     * sender.
     */
    void sendSnapshot(Message m, MemoryFile database) {
        invariants.sent(m);
        boolean brokenOff = random.nextInt(100) < SNAPSHOTS_BROKEN_OFF_PERCENT && !calm;
        boolean lost = brokenOff || isLost();
        timeline.in(
                SNAPSHOT_DELAYS * delay(),
                () -> {
                    Member to = member(m.to());
                    boolean reaches = !lost && !isCut(m) && to != null;
                    boolean delivered = reaches && to != null && to.receive(m, database);
                    Member from = member(m.from());
                    if (!delivered) {
                        tally.count(Happening.SNAPSHOT_FAILED);
                    }
                    if (from != null) {
                        from.with(life -> life.node().reportSnapshot(m.to(), delivered));
                    }
                });
    }
}
