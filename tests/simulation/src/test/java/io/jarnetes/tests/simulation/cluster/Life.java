package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.ReadState;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.StateType;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeV2;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.driver.ApplyDriver;
import io.jarnetes.etcd.server.driver.Campaign;
import io.jarnetes.etcd.server.driver.DriverEvents;
import io.jarnetes.etcd.server.driver.LogLimits;
import io.jarnetes.etcd.server.driver.LostLeader;
import io.jarnetes.etcd.server.driver.RaftDriver;
import io.jarnetes.etcd.server.driver.RaftRounds;
import io.jarnetes.etcd.server.driver.ReadIndexer;
import io.jarnetes.tests.simulation.cluster.checks.Command;
import io.jarnetes.tests.simulation.cluster.checks.Happening;
import io.jarnetes.tests.simulation.cluster.checks.LogChains;
import io.jarnetes.tests.simulation.cluster.storage.Durable;
import io.jarnetes.tests.simulation.cluster.storage.Machine;
import io.jarnetes.tests.simulation.cluster.storage.MemberLog;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * One life of a member, from its start to its crash: the raft thread, whose rounds the member runs.
 * {@link ApplySide} is the apply thread.
 */
final class Life implements DriverEvents, ApplyDriver.Raft {
    /** So small that the sizes of entries matter as well as their number. */
    static final LogLimits LOG_LIMITS = new LogLimits(400, 4_000, 20_000, Long.MAX_VALUE);

    private static final int CATCH_UP_ENTRIES = 10;
    private static final int RETRY_READ_TICKS = 5;
    private static final int READ_TIMEOUT_TICKS = 50;
    private static final int SETTLE_TICKS = 3;
    private static final RuntimeException READ_TIMEOUT = new IllegalStateException("timed out");

    private final Member member;
    private final World world;
    private final MemberLog log;
    private final RaftDriver driver;
    private final ReadIndexer reads;
    private final RaftRounds rounds;
    private final Campaign campaign;
    private final LostLeader lostLeader;
    private final ApplySide applying;
    private long led;

    /** The commit index when this member was last the leader. */
    private long committedAs;

    /** The member's own clock, in ticks. It goes on while the raft thread is blocked. */
    private long clock;

    private long nextTick;
    private int ticks;
    private boolean over;

    /**
     * @param number the number of this life
     */
    Life(Member member, World world, Durable durable, Boot boot, int number) {
        this.member = member;
        this.world = world;
        MemoryStorage storage = boot.storage();
        LogChains.Log chain = world.invariants().chains().open(member.id(), storage);
        world.invariants().nobodyElectableLacksAnything();
        log = new MemberLog(world.sabotage().log(boot.log()), chain, member::syncMicros);
        driver =
                new RaftDriver(
                        boot.node(),
                        storage,
                        log,
                        this::send,
                        this,
                        5 * Boot.ELECTION_TICKS,
                        LOG_LIMITS);
        lostLeader = new LostLeader(member.id(), boot.node());
        campaign = new Campaign(member.id(), boot.node());
        applying = new ApplySide(member, world, durable, boot, driver, this);
        reads =
                new ReadIndexer(
                        boot.node(),
                        applying.applied(),
                        member::wake,
                        member.id() << 40 | (long) number << 24,
                        RETRY_READ_TICKS,
                        READ_TIMEOUT_TICKS,
                        READ_TIMEOUT,
                        () -> {});
        rounds = new RaftRounds(driver, reads, () -> clock, 1, late -> ticked());
        nextTick = rounds.firstTick();
    }

    RawNode node() {
        return driver.node();
    }

    Machine machine() {
        return applying.machine();
    }

    boolean isLeader() {
        return node().softState().raftState() == StateType.LEADER;
    }

    long term() {
        return driver.hardState().term();
    }

    void end() {
        over = true;
        applying.end();
    }

    void advanceClock() {
        clock++;
    }

    private void ticked() {
        campaign.tick();
        boolean followed = node().softState().raftState() == StateType.FOLLOWER;
        lostLeader.tick();
        if (followed && node().softState().raftState() != StateType.FOLLOWER) {
            world.tally().count(Happening.EARLY_CAMPAIGN);
        }
        if (++ticks % SETTLE_TICKS == 0) {
            machine().settle();
        }
    }

    void step(Message message) {
        lostLeader.heard(message.from());
        driver.step(message);
    }

    void connected(long peer) {
        campaign.heard(peer);
        lostLeader.heard(peer);
    }

    void disconnected(long peer) {
        if (world.profile().preVote()) {
            lostLeader.disconnected(peer);
        }
    }

    void propose(Command command, Consumer<ApplySide.Answer> ended) {
        applying.answer(command, ended);
        driver.propose(command.encode());
    }

    void change(ConfChange change) {
        driver.proposeConfChange(change);
    }

    /**
     * Proposes several membership changes at once. The core supports this, but the server never
     * uses it.
     */
    void change(ConfChangeV2 change) {
        Entry entry = Entry.proposal(EntryType.CONF_CHANGE_V2, change.marshal());
        Message.Builder proposal = Message.of(MessageType.MSG_PROP).from(member.id());
        driver.step(proposal.entries(List.of(entry)).build());
    }

    /** Runs one round; returns how long the disk was busy, in microseconds. */
    long round(Queue<Runnable> inbox) {
        nextTick = rounds.run(inbox, nextTick);
        if (isLeader()) {
            leads();
        }
        return log.takeSpentMicros();
    }

    private void leads() {
        long commit = driver.hardState().commit();
        if (term() != led) {
            led = term();
            world.invariants().leads(member.id(), led, log.chain());
            member.leads();
        } else if (commit > committedAs) {
            if (log.chain().termAt(commit) < led) {
                world.tally().oldTermCommit();
            }
            member.commits();
        }
        committedAs = commit;
    }

    /**
     * Calls {@code ready} as soon as the state machine has applied everything that was committed
     * before.
     */
    void read(Runnable ready) {
        if (world.sabotage().readsWithoutQuorum()) {
            ready.run();
            return;
        }
        reads.await()
                .thenRun(() -> {
                    if (!over) {
                        ready.run();
                    }
                });
    }

    Connections connections() {
        return applying.connections();
    }

    private void send(List<Message> messages) {
        long leaves = world.timeline().now() + log.spentMicros();
        for (Message m : messages) {
            world.network().send(m, leaves);
            member.sent(m, leaves);
        }
    }

    @Override
    public void softState(SoftState state) {
        if (state.lead() != 0) {
            reads.leaderChanged();
            campaign.leaderSeen();
        }
    }

    @Override
    public void committed(List<Entry> entries) {
        for (Entry e : entries) {
            world.invariants().commits(member.id(), term(), e, log.chain());
        }
        world.invariants().nobodyElectableLacksAnything();
        applying.committed(entries);
    }

    @Override
    public void readStates(List<ReadState> states) {
        states.forEach(reads::answered);
    }

    @Override
    public void snapshotSaved(Snapshot snapshot) {
        applying.received(snapshot);
    }

    @Override
    public void snapshotWanted(Message message) {
        applying.snapshotWanted(message);
    }

    @Override
    public void applied(long index) {
        rounds.applied(index);
    }

    @Override
    public void reconfigured(long index) {
        onRaftThread(() -> {
            driver.appliedTo(index);
            campaign.configured();
        });
    }

    @Override
    public void wake() {
        onRaftThread(() -> {});
    }

    @Override
    public void forget(long index, ConfState state) {
        onRaftThread(() -> driver.forget(index, state, CATCH_UP_ENTRIES));
    }

    @Override
    public void snapshot(long index, ConfState state, byte[] data) {
        onRaftThread(() -> driver.snapshot(index, state, data, CATCH_UP_ENTRIES));
    }

    /** The task may crash the member, so it waits until the apply thread has ended its step. */
    private void onRaftThread(Runnable task) {
        world.timeline()
                .in(
                        0,
                        () -> {
                            if (!over) {
                                member.whenFree(task);
                            }
                        });
    }

    @Override
    public String toString() {
        SoftState soft = node().softState();
        return soft.raftState()
                + " of term "
                + term()
                + ", leader "
                + soft.lead()
                + ", log to "
                + log.chain().last()
                + ", committed "
                + driver.hardState().commit()
                + ", applied "
                + applying.applied().applied()
                + ", "
                + node().confState();
    }
}
