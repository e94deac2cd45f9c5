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
import io.jarnetes.etcd.storage.membership.RaftCluster;
import java.util.List;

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
        RaftCluster cluster = stores.cluster();
        for (Member member : cluster.members()) {
            if (member.learner()
                    && snapshot.metadata().confState().voters().contains(member.id())) {
                log.warn("Syncing member in v3store", "member", Ids.hex(member.id()));
                cluster.promoteMember(member.id());
            }
        }
        for (Entry entry : entries) {
            if (entry.type() == EntryType.CONF_CHANGE
                    && entry.index() <= stores.backend().consistentIndex()) {
                ConfChange change = ConfChange.unmarshal(entry.data());
                if (change.type() == ConfChangeType.ADD_NODE
                        && MemberJson.isPromote(change.context())) {
                    repeatPromotion(cluster, change.nodeId(), log);
                }
            }
        }
    }

    private static void repeatPromotion(RaftCluster cluster, long id, Log log) {
        Member member = cluster.member(id);
        if (member == null) {
            return;
        }
        if (member.learner()) {
            log.info("Forcibly apply member promotion request in v3store", "member", Ids.hex(id));
            cluster.promoteMember(id);
        } else {
            log.info(
                    "ignore already promoted member in v3store", "promoted-member-id", Ids.hex(id));
        }
    }
}
