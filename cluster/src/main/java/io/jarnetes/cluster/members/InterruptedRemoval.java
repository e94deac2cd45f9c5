package io.jarnetes.cluster.members;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.state.MemberSlot;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finishes the removal of one of two voters after a crash.
 *
 * <p>A leader that removes itself may be killed before it has told the other voter that the removal
 * is committed. That voter would then wait for a second vote for ever. With two voters, both have
 * every committed entry, so it is safe to commit the removal here, provided that the removed member
 * never runs again.
 */
final class InterruptedRemoval {

    private InterruptedRemoval() {}

    /** Returns the slot of the removed member, if there is one. No member may be running. */
    static Optional<MemberSlot> finish(CommandLines lines) {
        if (lines.voters().size() > 2 || lines.ports().members().size() < 2) {
            return Optional.empty();
        }
        for (CommandLines.Member member : lines.members()) {
            Optional<MemberSlot> removed =
                    MemberData.read(member.folder()).flatMap(data -> finish(lines, member, data));
            if (removed.isPresent()) {
                return removed;
            }
        }
        return Optional.empty();
    }

    private static Optional<MemberSlot> finish(
            CommandLines lines, CommandLines.Member member, MemberData data) {
        List<Member> others = new ArrayList<>(data.list().voters());
        if (!others.removeIf(voter -> voter.id() == data.memberId()) || others.size() != 1) {
            return Optional.empty();
        }
        Member other = others.getFirst();
        return lines.slot(other.name())
                .filter(slot -> !hasOtherData(lines.member(slot).folder(), other, data))
                .filter(_ -> commit(MemberData.wal(member.folder()), data.list().index(), other));
    }

    /** Retiring a folder that the user has restored or reused would silently ignore its data. */
    private static boolean hasOtherData(Path folder, Member removed, MemberData survivor) {
        return MemberData.read(folder).stream()
                .anyMatch(
                        data -> data.memberId() != removed.id() || !data.isSameClusterAs(survivor));
    }

    /** Returns false unless the next change of members in the WAL removes {@code other}. */
    private static boolean commit(Path wal, long applied, Member other) {
        try {
            WalContents log = Wal.readAfter(Disk.real(), wal, applied);
            Optional<Entry> removal =
                    log.entries().stream()
                            .filter(entry -> entry.type() == EntryType.CONF_CHANGE)
                            .findFirst()
                            .filter(entry -> removes(ConfChange.unmarshal(entry.data()), other));
            HardState state = log.hardState();
            if (removal.isPresent() && removal.get().index() > state.commit()) {
                save(wal, new HardState(state.term(), state.vote(), removal.get().index()));
            }
            return removal.isPresent();
        } catch (DiskException e) {
            // A member reports a damaged or unwritable WAL itself when it starts.
            return false;
        }
    }

    private static boolean removes(ConfChange change, Member member) {
        return change.type() == ConfChangeType.REMOVE_NODE && change.nodeId() == member.id();
    }

    private static void save(Path folder, HardState state) {
        WalSnapshot start = Wal.validSnapshots(Disk.real(), folder).getLast();
        try (Wal wal = Wal.open(Disk.real(), folder, start, WalOptions.DEFAULTS).wal()) {
            wal.save(state, List.of());
            wal.sync();
        }
    }
}
