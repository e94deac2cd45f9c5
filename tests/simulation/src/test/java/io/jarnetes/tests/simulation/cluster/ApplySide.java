package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeResponse;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeV2;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import io.jarnetes.etcd.server.apply.Applier;
import io.jarnetes.etcd.server.apply.ApplyEvents;
import io.jarnetes.etcd.server.apply.ApplyResult;
import io.jarnetes.etcd.server.apply.ApplyRules;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.driver.AppliedWaits;
import io.jarnetes.etcd.server.driver.ApplyDriver;
import io.jarnetes.etcd.server.driver.RaftDriver;
import io.jarnetes.etcd.server.driver.SnapshotSchedule;
import io.jarnetes.etcd.storage.auth.AuthException;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.lease.LeaseException;
import io.jarnetes.etcd.storage.membership.MembershipException;
import io.jarnetes.tests.simulation.cluster.checks.Command;
import io.jarnetes.tests.simulation.cluster.checks.Happening;
import io.jarnetes.tests.simulation.cluster.checks.Outcome;
import io.jarnetes.tests.simulation.cluster.storage.Durable;
import io.jarnetes.tests.simulation.cluster.storage.Machine;
import io.jarnetes.tests.simulation.cluster.storage.Registers;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The apply thread of one life of a member: runs the real {@link ApplyDriver} and {@link Applier},
 * compares their results with the model, and lags behind the raft thread.
 */
final class ApplySide implements ApplyEvents {
    /**
     * After how many entries the log in memory is shortened, which happens more often than on disk.
     */
    private static final int FORGET_ENTRIES = 7;

    private static final int APPLY_DELAY_MICROS = 3000;
    private static final int COMMIT_EVERY = 12;

    /** The response to a client's command. */
    record Answer(long index, Outcome outcome) {}

    private final Member member;
    private final World world;
    private final Durable durable;
    private final RaftDriver driver;
    private final AppliedWaits applied;
    private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
    private final Map<Integer, Consumer<Answer>> waiting = new HashMap<>();
    private final Connections connections = new Connections();
    private final Machine machine;
    private final Applier applier;
    private final ApplyDriver applying;
    private boolean over;

    ApplySide(
            Member member,
            World world,
            Durable durable,
            Boot boot,
            RaftDriver driver,
            ApplyDriver.Raft raft) {
        this.member = member;
        this.world = world;
        this.durable = durable;
        this.driver = driver;
        SnapshotMetadata snapshot = boot.storage().snapshot().metadata();
        applied = new AppliedWaits(snapshot.index());
        machine = boot.machine();
        Stores stores = machine.stores();
        Quota none = new Quota(stores, -1, ApplyRules.V3_6);
        applier = new Applier(stores, none, this, boot.membership(), ApplyRules.V3_6, Log.none());
        SnapshotSchedule schedule =
                new SnapshotSchedule(
                        world.profile().snapshotEntries(),
                        FORGET_ENTRIES,
                        Life.LOG_LIMITS,
                        snapshot.index(),
                        Log.none());
        applying = new ApplyDriver(stores, applier, applied, schedule, raft);
        checkState(boot.membership().confState());
    }

    /** Checks what the member continues from, after its start or a leader's snapshot. */
    private void checkState(ConfState confState) {
        long index = machine.index();
        if (index > 0) {
            world.invariants().configuredBy(member.id(), index, confState);
            world.invariants().reaches(member.id(), index, machine.stateHash());
            world.invariants()
                    .ledger()
                    .has(member.id(), index, Registers.describe(machine.stores()));
        }
    }

    AppliedWaits applied() {
        return applied;
    }

    Machine machine() {
        return machine;
    }

    Connections connections() {
        return connections;
    }

    /** Calls {@code ended} when the command has been applied. */
    void answer(Command command, Consumer<Answer> ended) {
        waiting.put(command.id(), ended);
    }

    void committed(List<Entry> entries) {
        later(() -> apply(entries));
    }

    void received(Snapshot snapshot) {
        later(() -> restore(snapshot));
    }

    void snapshotWanted(Message message) {
        later(() -> sendSnapshot(message));
    }

    void end() {
        over = true;
        connections.end();
    }

    /** Runs a task on the simulated apply thread: in order, some time later. */
    private void later(Runnable task) {
        queue.addLast(task);
        world.timeline().in(world.random().nextInt(APPLY_DELAY_MICROS), this::applyNext);
    }

    private void applyNext() {
        Runnable task = queue.pollFirst();
        if (over || task == null) {
            return;
        }
        task.run();
        if (world.random().nextInt(COMMIT_EVERY) == 0) {
            commitDatabase();
        }
    }

    private void restore(Snapshot snapshot) {
        long index = snapshot.metadata().index();
        if (!durable.takeReceived(index)) {
            throw new AssertionError("snapshot " + index + " came without its database");
        }
        Backend old = machine.stores().backend();
        machine.restore(durable.database());
        world.sabotage().restored(machine.stores(), old);
        checkState(snapshot.metadata().confState());
        world.tally().count(Happening.SNAPSHOT_INSTALLED);
        applying.restored(snapshot.metadata());
    }

    private void sendSnapshot(Message message) {
        Snapshot snapshot = applying.snapshotToSend();
        if (snapshot == null) {
            driver.node().reportSnapshot(message.to(), false);
            return;
        }
        Message merged = message.toBuilder().snapshot(snapshot).build();
        world.network().sendSnapshot(merged, machine.committed());
    }

    /** Cuts the batch after each conf change, so that every configuration can be checked. */
    private void apply(List<Entry> entries) {
        int from = 0;
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).type() != EntryType.NORMAL) {
                applyChecked(entries.subList(from, i));
                reconfigure(entries.get(i));
                from = i + 1;
            }
        }
        applyChecked(entries.subList(from, entries.size()));
        applying.shortenLog();
    }

    private void applyChecked(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        long last = applied.applied();
        for (Entry entry : entries) {
            if (entry.index() != ++last) {
                throw new AssertionError("applies " + entry + " after " + (last - 1));
            }
        }
        applying.apply(entries);
        world.invariants().reaches(member.id(), machine.index(), machine.stateHash());
    }

    private void reconfigure(Entry entry) {
        ConfState before = applier.confState();
        // An initial member begins with the configuration of all initial members.
        boolean founding = isFounding();
        boolean replayed = entry.index() <= machine.index();
        applyChecked(List.of(entry.type() == EntryType.CONF_CHANGE ? entry : applyJoint(entry)));
        ConfState after = applier.confState();
        if (replayed) {
            checkState(after);
            // Like a real member, it stops if it had applied its removal before the restart.
            if (machine.stores().cluster().isIdRemoved(member.id()) && !isIn(after)) {
                member.learnsOfItsRemoval();
            }
        } else if (!founding) {
            if (world.invariants().configures(member.id(), entry.index(), after)) {
                world.tally().changed(before, after, driver.node().softState().lead());
            }
            if (isIn(before) && !isIn(after)) {
                member.learnsOfItsRemoval();
            }
        }
    }

    /**
     * The core supports joint changes, but etcd never proposes them, and the applier refuses them.
     * Returns an empty entry for the applier to take instead.
     */
    private Entry applyJoint(Entry entry) {
        ConfChangeV2 change = ConfChangeV2.of(entry);
        if (entry.index() > machine.index()) {
            ConfChanges.store(change, machine.stores().cluster());
            record(entry.index(), null);
            if (!world.sabotage().dropsConfChange(member.id())) {
                applier.restored(driver.node().applyConfChange(change));
            }
        }
        return new Entry(EntryType.NORMAL, entry.term(), entry.index(), Entry.NO_DATA);
    }

    /** Whether the next entry adds an initial member. */
    private boolean isFounding() {
        return applied.applied() < world.profile().founders();
    }

    private boolean isIn(ConfState conf) {
        return conf.voters().contains(member.id())
                || conf.votersOutgoing().contains(member.id())
                || conf.learners().contains(member.id());
    }

    /**
     * Commits the database. The backend itself makes sure that it never gets ahead of the synced
     * log.
     */
    private void commitDatabase() {
        if (machine.commit() && machine.index() > driver.syncedIndex()) {
            throw new AssertionError(
                    member.id()
                            + " commits its database at entry "
                            + machine.index()
                            + ", but its log is synced only up to "
                            + driver.syncedIndex());
        }
    }

    // Calls from the applier

    @Override
    public ConfState applyConfChange(ConfChange change) {
        boolean dropped = !isFounding() && world.sabotage().dropsConfChange(member.id());
        return dropped ? applier.confState() : driver.applyConfChange(change);
    }

    @Override
    public void done(long requestId, ApplyResult result) {
        // The database's index moves on after this call.
        long index = machine.index() + 1;
        RuntimeException refusal = result.failure();
        if (requestId == ConfChanges.REQUEST_ID) {
            record(index, refusal);
            return;
        }
        Command command = world.invariants().command(index);
        if (command == null || command.id() != requestId) {
            throw new AssertionError(
                    member.id() + " answers request " + requestId + " instead of " + command);
        }
        if (refusal != null) {
            world.sabotage().refused(command, machine.stores());
        }
        // Most compactions are refused, and the hash of the keys checks those.
        if (command instanceof Command.Admin
                || (refusal != null && !(command instanceof Command.Compact))) {
            record(index, refusal);
        }
        Outcome outcome = machine.applied(command, result);
        if (outcome.changed() && result.response() instanceof LeaseRevokeResponse) {
            world.tally().count(Happening.LEASED_KEYS_DELETED);
        }
        Outcome expected = world.invariants().outcome(index);
        if (!outcome.equals(expected)) {
            throw new AssertionError(
                    "%s gives %s on %d, but should give %s"
                            .formatted(command, outcome, member.id(), expected));
        }
        world.invariants().reaches(member.id(), index, machine.stateHash());
        Consumer<Answer> client = waiting.remove(command.id());
        if (client != null) {
            client.accept(new Answer(index, outcome));
        }
    }

    private void record(long index, @Nullable RuntimeException refusal) {
        String reason = refusal == null ? null : refusal.getMessage();
        String state = Registers.describe(machine.stores());
        world.invariants().ledger().applied(member.id(), index, reason, state);
        switch (refusal) {
            case null -> {
                if (machine.stores().auth().isAuthEnabled()) {
                    world.tally().count(Happening.AUTH_ENABLED);
                }
            }
            case MembershipException _ -> world.tally().count(Happening.CHANGE_REFUSED);
            case AuthException _ -> world.tally().count(Happening.AUTH_REFUSED);
            case LeaseException _ -> world.tally().count(Happening.LEASE_REFUSED);
            default -> world.tally().count(Happening.ALARM_REFUSED);
        }
    }

    @Override
    public void outOfSpace(long requestId, ApplyResult result) {
        throw new AssertionError(member.id() + " is out of space, but has no quota");
    }

    @Override
    public void termBegun() {
        // Leases don't expire here; the administrator revokes them.
    }

    @Override
    public void memberChanged(
            long id, io.jarnetes.etcd.storage.membership.@Nullable Member changed) {
        // The simulated network connects all members from their start.
    }

    @Override
    public void compactionScheduled() {
        // Machine.settle looks for compactions by itself.
    }
}
