package io.jarnetes.etcd.server.boot;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The checks of learners at a start. */
final class Learners {
    private Learners() {}

    /** A member with a lower limit than the others would refuse additions that they apply. */
    static void requireAtMost(int limit, List<Member> members) {
        if (members.stream().filter(Member::learner).count() > limit) {
            throw new BootException("membership: too many learner members in cluster");
        }
    }

    /**
     * Gives learners the votes that they have in the log. Before 3.5.20, etcd didn't write
     * promotions to the database.
     *
     * @param entries those after the snapshot
     */
    static void repair(Stores stores, Snapshot snapshot, List<Entry> entries, Log log) {
        Set<Long> voters = new HashSet<>(snapshot.metadata().confState().voters());
        for (Entry entry : entries) {
            if (entry.type() == EntryType.CONF_CHANGE
                    && entry.index() <= stores.backend().consistentIndex()) {
                ConfChange change = ConfChange.unmarshal(entry.data());
                if (change.type() == ConfChangeType.ADD_NODE
                        && MemberJson.isPromote(change.context())) {
                    voters.add(change.nodeId());
                }
            }
        }
        for (Member member : stores.cluster().members()) {
            if (member.learner() && voters.contains(member.id())) {
                log.warn("Syncing member in v3store", "member", Ids.hex(member.id()));
                stores.cluster().promoteMember(member.id());
            }
        }
    }
}
