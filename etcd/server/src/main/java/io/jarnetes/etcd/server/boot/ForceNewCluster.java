package io.jarnetes.etcd.server.boot;

import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.Roster;
import io.jarnetes.etcd.storage.wal.Wal;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code --force-new-cluster}: drops uncommitted entries, and appends committed entries that remove
 * all other members, so that this member is a cluster of one.
 */
final class ForceNewCluster {
    /**
     * The peer URLs that upstream gives a member that its own log doesn't name. `etcdctl backup` of
     * API v2 makes such logs. Before another member can be added, `etcdctl member update` has to
     * set the real ones.
     */
    private static final List<String> UNKNOWN_PEER_URLS =
            List.of("http://localhost:2380", "http://localhost:7001");

    private ForceNewCluster() {}

    /**
     * @param stored the members in the database
     * @param applied the database's last entry. The log may have a lower commit index, because a
     *     change of only the commit index isn't synced
     * @return the new commit index
     */
    static long rewrite(MemoryStorage storage, Wal wal, long self, Roster stored, long applied) {
        HardState state = storage.hardState();
        long commit = Math.max(state.commit(), applied);
        Roster roster = stored;
        if (commit > applied) {
            roster = after(stored, storage.entries(applied + 1, commit + 1, Long.MAX_VALUE));
        }
        Member own = roster.members().get(self);
        if (roster.removed().contains(self)) {
            throw new BootException(
                    "--force-new-cluster: member "
                            + Ids.hex(self)
                            + " is not in the cluster that its log describes, because it was"
                            + " removed; restore from a snapshot instead (etcdutl snapshot"
                            + " restore)");
        }
        List<Entry> added = new ArrayList<>();
        if (own == null) {
            Member first = new Member(self, "", UNKNOWN_PEER_URLS, List.of(), false);
            byte[] context = MemberJson.encodeContext(first, false);
            added.add(change(ConfChangeType.ADD_NODE, self, context, state.term(), commit + 1));
        } else if (own.learner()) {
            // If this member were a learner, the cluster would have no voter left.
            Member promoted = new Member(self, "", List.of(), List.of(), false);
            byte[] context = MemberJson.encodeContext(promoted, true);
            added.add(change(ConfChangeType.ADD_NODE, self, context, state.term(), commit + 1));
        }
        for (long id : roster.members().keySet()) {
            if (id == self) {
                continue;
            }
            long index = commit + 1 + added.size();
            added.add(change(ConfChangeType.REMOVE_NODE, id, new byte[0], state.term(), index));
        }
        long end = commit + added.size();
        HardState rewritten = state.withCommit(end);
        wal.save(rewritten, added);
        storage.append(added);
        storage.setHardState(rewritten);
        return end;
    }

    private static Entry change(
            ConfChangeType type, long id, byte[] context, long term, long index) {
        byte[] data = new ConfChange(0, type, id, context).marshal();
        return new Entry(EntryType.CONF_CHANGE, term, index, data);
    }

    /** The members once the applier has judged these entries. */
    static Roster after(Roster stored, List<Entry> entries) {
        Roster roster = stored;
        for (Entry entry : entries) {
            if (entry.type() == EntryType.CONF_CHANGE) {
                ConfChange change = ConfChange.unmarshal(entry.data());
                roster = roster.allows(change) ? roster.after(change) : roster;
            }
        }
        return roster;
    }
}
