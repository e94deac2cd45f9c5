package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.storage.backend.MemoryFile;
import io.jarnetes.etcd.storage.disk.SimulatedDisk;
import io.jarnetes.tests.simulation.cluster.checks.Happening;
import io.jarnetes.tests.simulation.cluster.storage.Durable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A member across all its restarts: its disk, its clock, and its raft thread, which is blocked
 * while the disk is busy.
 */
final class Member {
    static final long TICK_MICROS = Timeline.millis(100);
    private static final int SHUTDOWN_MILLIS = 500;
    private static final int YOUNG_MICROS = 20_000;
    private static final int TICKS_OF_A_DRIFT = 50;
    private static final int MAX_FREEZE_MILLIS = 3000;

    private final long id;
    private final World world;
    private final Cluster cluster;
    private final List<RawNode.Peer> founders;
    private long tickMicros;
    private final Durable durable = new Durable();
    private final ArrayDeque<Runnable> inbox = new ArrayDeque<>();

    private @Nullable Life life;
    private int lives;
    private boolean removed;
    private boolean driving;
    private boolean woken;
    private long busyUntil;

    /** How far its clock is from the true one. */
    private long clockOff;

    private boolean slowDisk;
    private boolean dyingAtCommit;

    /**
     * @param founders the initial members if this is one of them, otherwise empty
     */
    Member(long id, World world, Cluster cluster, List<RawNode.Peer> founders) {
        this.id = id;
        this.world = world;
        this.cluster = cluster;
        this.founders = founders;
        this.tickMicros = drift();
    }

    /** Sets for a while how long a tick takes on this member. */
    private long drift() {
        int most = world.profile().driftPercent();
        return TICK_MICROS * (100 - most + world.random().nextInt(2 * most + 1)) / 100;
    }

    long id() {
        return id;
    }

    boolean isUp() {
        return life != null;
    }

    boolean isRemoved() {
        return removed;
    }

    @Nullable Life life() {
        return life;
    }

    boolean isLeader() {
        Life now = life;
        return now != null && now.isLeader();
    }

    /** The member's term; 0 while it is down. */
    long term() {
        Life now = life;
        return now == null ? 0 : now.term();
    }

    /** The member's present configuration, null while it is down. */
    @Nullable ConfState confState() {
        Life now = life;
        return now == null ? null : now.node().confState();
    }

    // ---- life and death

    void boot() {
        slowDisk = world.random().nextInt(100) < world.profile().slowDiskPercent();
        dyingAtCommit = false;
        try {
            life = new Life(this, world, durable, Boot.read(id, durable, world, founders), lives);
        } catch (SimulatedDisk.CrashException e) {
            crashedInWrite();
            return;
        }
        busyUntil = world.timeline().now();
        int born = lives;
        world.timeline().in(world.random().nextLong(tickMicros), () -> tick(born));
        wake();
        for (Member peer : cluster.members()) {
            if (peer != this && peer.isUp()) {
                with(mine -> mine.connected(peer.id));
                peer.with(theirs -> theirs.connected(id));
            }
        }
    }

    /** Simulates a power failure, now or in the middle of one of the next writes. */
    void crash(int afterWrites) {
        if (life == null) {
            return;
        }
        if (afterWrites > 0) {
            durable.disk().crashAfter(afterWrites);
        } else {
            crashed();
        }
    }

    private void crashedInWrite() {
        world.tally().count(Happening.CRASH_IN_WRITE);
        crashed();
    }

    private void crashed() {
        SimulatedDisk.Losses losses = durable.crash(world.random());
        world.tally().count(Happening.CRASH);
        if (losses.lost() > 0) {
            world.tally().count(Happening.UNSYNCED_LOST);
        }
        if (losses.torn() > 0) {
            world.tally().count(Happening.WRITE_TORN);
        }
        if (world.random().nextBoolean()) {
            world.network().loseSent(id);
        }
        stop();
        world.network().disconnect(id);
        if (cluster.isAllDown()) {
            world.tally().count(Happening.CRASH_OF_ALL);
        }
        int died = lives;
        boolean soon = world.random().nextInt(3) == 0;
        long down = Timeline.millis(2 + world.random().nextInt(soon ? 50 : 3000));
        world.timeline()
                .in(
                        down,
                        () -> {
                            if (lives == died && !removed) {
                                boot();
                            }
                        });
    }

    private void stop() {
        Life ended = life;
        life = null;
        lives++;
        inbox.clear();
        if (ended != null) {
            ended.end();
        }
    }

    /** The member has applied its own removal, and stops a little later. */
    void learnsOfItsRemoval() {
        int ofLife = lives;
        world.timeline()
                .in(
                        Timeline.millis(SHUTDOWN_MILLIS),
                        () -> {
                            if (life != null && lives == ofLife) {
                                removed = true;
                                stop();
                            }
                        });
    }

    /**
     * Sometimes crashes a member right after it has voted, because a forgotten vote is the most
     * dangerous fault for elections.
     */
    void sent(Message m, long leaves) {
        if (m.type() == MessageType.MSG_VOTE_RESP && !m.reject()) {
            if (world.random().nextInt(100) < world.profile().crashAfterVotePercent()) {
                crashAt(leaves + 1, () -> {});
            }
        }
    }

    /**
     * The member leads, and its first entry is on its disk. Sometimes crashes it now. If no other
     * member has the entry yet, the logs will differ. If the leader has just committed something,
     * only it knows that. Messages that are still on their way are lost with it. The Raft paper's
     * figure 8 consists of such crashes.
     */
    void leads() {
        dyingAtCommit = false;
        if (world.random().nextInt(100) < world.profile().youngLeaderCrashPercent()) {
            switch (world.random().nextInt(5)) {
                case 0, 1 -> dieYoung();
                case 2, 3 -> dyingAtCommit = true;
                default -> {
                    int age = world.random().nextInt(YOUNG_MICROS);
                    crashAt(world.timeline().now() + age, () -> {});
                }
            }
        }
    }

    /** Called when the member has committed an entry as leader. */
    void commits() {
        if (dyingAtCommit) {
            dyingAtCommit = false;
            dieYoung();
        }
    }

    private void dieYoung() {
        crashAt(
                world.timeline().now(),
                () -> {
                    world.tally().count(Happening.CRASH_OF_YOUNG_LEADER);
                    world.network().loseSent(id);
                });
    }

    private void crashAt(long at, Runnable also) {
        int ofLife = lives;
        world.timeline()
                .at(
                        at,
                        () -> {
                            if (lives == ofLife && !world.network().isCalm()) {
                                also.run();
                                crash(0);
                            }
                        });
    }

    /** Freezes the member for a while, like a stopped process or a machine that is swapping. */
    void freeze() {
        if (life != null) {
            long micros = Timeline.millis(1 + world.random().nextInt(MAX_FREEZE_MILLIS));
            if (micros > Boot.ELECTION_TICKS * TICK_MICROS) {
                world.tally().count(Happening.FROZEN);
            }
            busyUntil = Math.max(busyUntil, world.timeline().now() + micros);
        }
    }

    /** How long the next sync takes. */
    long syncMicros() {
        return world.syncMicros(slowDisk && !world.network().isCalm());
    }

    // ---- its raft thread

    private void tick(int ofLife) {
        Life now = life;
        if (now != null && lives == ofLife) {
            now.advanceClock();
            wake();
            // In the calm phase all clocks run at the same speed. Otherwise, without pre-vote, a
            // member with the fastest clock that lacks entries could prevent all others from
            // winning for a long time.
            long next = world.network().isCalm() ? TICK_MICROS : tickMicros;
            clockOff += next - TICK_MICROS;
            if (Math.abs(clockOff) > Boot.ELECTION_TICKS * TICK_MICROS) {
                world.tally().count(Happening.CLOCK_OFF);
                clockOff = 0;
            }
            if (world.random().nextInt(TICKS_OF_A_DRIFT) == 0) {
                tickMicros = drift();
            }
            world.timeline().in(next, () -> tick(ofLife));
        }
    }

    /** Wakes the raft thread to check for work. */
    void wake() {
        whenFree(() -> {});
    }

    /**
     * Runs a task on the raft thread as soon as the disk isn't busy, together with all other
     * waiting tasks.
     */
    void whenFree(Runnable task) {
        inbox.addLast(task);
        if (driving || woken) {
            return;
        }
        if (world.timeline().now() >= busyUntil) {
            round();
            return;
        }
        woken = true;
        world.timeline()
                .at(
                        busyUntil,
                        () -> {
                            woken = false;
                            if (life != null) {
                                round();
                            }
                        });
    }

    /** Runs rounds until no input is left, or the disk is busy. */
    private void round() {
        driving = true;
        try {
            do {
                Life now = life;
                if (now == null) {
                    inbox.clear();
                    return;
                }
                busyUntil = world.timeline().now() + now.round(inbox);
            } while (!inbox.isEmpty() && world.timeline().now() >= busyUntil);
        } catch (SimulatedDisk.CrashException e) {
            crashedInWrite();
        } finally {
            driving = false;
        }
        if (!inbox.isEmpty()) {
            whenFree(inbox.removeLast());
        }
    }

    // ---- calls from others

    /** Receives a message; returns false if the member is down. */
    boolean receive(Message m) {
        Life now = life;
        if (now == null || removed) {
            return false;
        }
        whenFree(() -> now.step(m));
        return true;
    }

    /**
     * Receives a snapshot with its database, which is stored on disk before raft gets the message.
     */
    boolean receive(Message m, MemoryFile database) {
        if (life == null || removed) {
            return false;
        }
        durable.receive(m.snapshot().metadata().index(), database);
        return receive(m);
    }

    /** Runs a task on the member's present life, if it is up. */
    void with(Consumer<Life> task) {
        Life now = life;
        if (now != null) {
            whenFree(() -> task.accept(now));
        }
    }

    @Override
    public String toString() {
        Life now = life;
        return id
                + (removed ? " removed" : "")
                + (now == null ? " down" : " " + now)
                + (busyUntil > world.timeline().now() ? " busy" : "");
    }
}
