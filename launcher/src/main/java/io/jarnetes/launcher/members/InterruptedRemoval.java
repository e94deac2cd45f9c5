package io.jarnetes.launcher.members;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalContents;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.MemberSlot;
import java.nio.file.Path;
import java.util.List;

/**
 * Finishes the removal of one of two voters after a crash.
 *
 * <p>A leader that removes itself may be killed before it has told the other voter that the removal
 * is committed. It never runs again, so the other one would wait for its vote for ever. With two
 * voters, both have every committed entry, so the remaining one lacks only the commit index.
 */
record InterruptedRemoval(CommandLines lines) {

    /** Returns whether this member's WAL was changed. No member may be running. */
    boolean finish(MemberData remaining) {
        if (remaining.list().voters().size() != 2 || !lines.voters().contains(remaining.name())) {
            return false;
        }
        Path wal = MemberData.wal(folder(lines.slot(remaining.name()).orElseThrow()));
        try {
            WalContents log = Wal.readAfter(Disk.real(), wal, remaining.list().index());
            HardState state = log.hardState();
            for (Entry entry : log.entries()) {
                if (entry.index() > state.commit() && isCommittedRemoval(entry, remaining)) {
                    save(wal, new HardState(state.term(), state.vote(), entry.index()));
                    return true;
                }
            }
        } catch (DiskException e) {
            // A member reports a damaged or unwritable WAL itself when it starts.
        }
        return false;
    }

    private boolean isCommittedRemoval(Entry entry, MemberData remaining) {
        if (entry.type() != EntryType.CONF_CHANGE) {
            return false;
        }
        ConfChange change = ConfChange.unmarshal(entry.data());
        return change.type() == ConfChangeType.REMOVE_NODE
                && remaining
                        .list()
                        .withId(change.nodeId())
                        .filter(leaving -> !leaving.learner())
                        .map(Member::name)
                        .flatMap(lines::slot)
                        .filter(slot -> !slot.isMember() || commitIndex(slot) >= entry.index())
                        .isPresent();
    }

    private long commitIndex(MemberSlot slot) {
        Path folder = folder(slot);
        return Wal.readAfter(Disk.real(), MemberData.wal(folder), MemberData.appliedIndex(folder))
                .hardState()
                .commit();
    }

    private Path folder(MemberSlot slot) {
        return lines.member(slot).folder();
    }

    private static void save(Path folder, HardState state) {
        WalSnapshot start = Wal.validSnapshots(Disk.real(), folder).getLast();
        try (Wal wal = Wal.open(Disk.real(), folder, start, WalOptions.DEFAULTS).wal()) {
            wal.save(state, List.of());
            wal.sync();
        }
    }
}
