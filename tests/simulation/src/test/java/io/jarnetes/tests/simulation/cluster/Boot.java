package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.etcd.raft.Config;
import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.StartMembership;
import io.jarnetes.etcd.server.boot.MembershipRecovery;
import io.jarnetes.etcd.server.driver.WalLog;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import io.jarnetes.tests.simulation.cluster.checks.Happening;
import io.jarnetes.tests.simulation.cluster.checks.Tally;
import io.jarnetes.tests.simulation.cluster.storage.Durable;
import io.jarnetes.tests.simulation.cluster.storage.Machine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a member reads at its start: the newest snapshot, the log after it, and the
 * database.
 *
 * @param log the log that is read here, open for writing
 */
record Boot(
        RawNode node,
        MemoryStorage storage,
        WalLog log,
        Machine machine,
        StartMembership membership) {
    static final int ELECTION_TICKS = 10;

    private static final Path WAL = Path.of("/member/wal");
    private static final Path SNAP = Path.of("/member/snap");
    private static final WalOptions OPTIONS = new WalOptions(16 * 1024, false);
    private static final int KEPT_FILES = 3;

    /**
     * @param founders the initial members if this is one of them, otherwise empty
     */
    static Boot read(long id, Durable durable, World world, List<RawNode.Peer> founders) {
        Disk disk = world.sabotage().disk(durable.disk());
        disk.createDirectories(SNAP);
        disk.syncDirectory(Path.of("/"));
        disk.syncDirectory(Path.of("/member"));
        Snapshotter snapshotter = new Snapshotter(disk, SNAP);
        MemoryStorage storage = new MemoryStorage();
        Wal wal =
                Wal.exists(disk, WAL)
                        ? open(disk, snapshotter, storage, world.tally())
                        : Wal.create(disk, WAL, new byte[0], OPTIONS);
        long from = storage.snapshot().metadata().index();
        // The crash may have happened after the snapshot's record was written and before its
        // database was renamed.
        durable.takeReceived(from);
        Machine machine = new Machine(id, durable.database(), storage::lastIndex);
        StartMembership membership = membership(id, machine, storage, world);
        storage.setConfState(membership.confState());
        RawNode node =
                new RawNode(
                        Config.builder(id, storage, world.random())
                                .electionTicks(ELECTION_TICKS)
                                .applied(from)
                                .maxSizePerMsgBytes(world.profile().messageBytes())
                                .preVote(world.profile().preVote())
                                .build());
        if (!founders.isEmpty() && storage.lastIndex() == 0 && storage.hardState().isEmpty()) {
            node.bootstrap(founders);
        }
        WalLog log =
                new WalLog(
                        wal,
                        snapshotter,
                        KEPT_FILES,
                        KEPT_FILES,
                        new Metrics().histogram("h", "help", 1.0));
        return new Boot(node, storage, log, machine, membership);
    }

    private static StartMembership membership(
            long id, Machine machine, MemoryStorage storage, World world) {
        Snapshot snapshot = storage.snapshot();
        long from = snapshot.metadata().index();
        long to = machine.index();
        if (to < from || to > storage.lastIndex()) {
            throw new AssertionError(
                    "%d has a database at %d, and a log from its snapshot at %d to %d"
                            .formatted(id, to, from, storage.lastIndex()));
        }
        List<Entry> replayed =
                storage.entries(from + 1, to + 1, Long.MAX_VALUE).stream()
                        .flatMap(ConfChanges::singles)
                        .toList();
        StartMembership found =
                MembershipRecovery.recover(
                        machine.stores().cluster(), snapshot, replayed, Log.none());
        if (replayed.stream()
                .filter(entry -> entry.type() == EntryType.CONF_CHANGE)
                .anyMatch(entry -> !found.madeChanges().contains(entry.index()))) {
            world.tally().count(Happening.REFUSED_CHANGE_REPLAYED);
        }
        // A real database never has a joint configuration, so the simulation has to remember it.
        ConfState then = world.invariants().configuration(to);
        ConfState conf =
                then == null || then.votersOutgoing().isEmpty()
                        ? world.sabotage().startsWith(found.confState(), replayed)
                        : then;
        return new StartMembership(conf, found.madeChanges());
    }

    private static Wal open(
            Disk disk, Snapshotter snapshotter, MemoryStorage storage, Tally tally) {
        WalSnapshot expected = WalSnapshot.of(snapshotter.load().orElse(Snapshot.EMPTY));
        Optional<Snapshot> snapshot =
                snapshotter.loadNewestAvailable(Wal.validSnapshots(disk, WAL, expected));
        WalSnapshot begin = WalSnapshot.of(snapshot.orElse(Snapshot.EMPTY));
        Wal.Opened opened = Wal.open(disk, WAL, begin, OPTIONS);
        if (opened.contents().repaired() != null) {
            tally.count(Happening.TAIL_TORN);
        }
        snapshot.ifPresent(storage::applySnapshot);
        HardState state = opened.contents().hardState();
        storage.setHardState(state);
        storage.append(opened.contents().entries());
        return opened.wal();
    }
}
