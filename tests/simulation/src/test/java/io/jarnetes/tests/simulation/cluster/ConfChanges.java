package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeSingle;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfChangeV2;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import java.util.List;

/** Membership changes, in the form in which a real member proposes them. */
final class ConfChanges {
    /** No client waits for a change, and no command has this number. */
    static final long REQUEST_ID = 0;

    private ConfChanges() {}

    static ConfChange add(long id, boolean learner) {
        ConfChangeType type = learner ? ConfChangeType.ADD_LEARNER_NODE : ConfChangeType.ADD_NODE;
        return new ConfChange(REQUEST_ID, type, id, MemberJson.encode(member(id, learner)));
    }

    static ConfChange promote(long id) {
        byte[] context = MemberJson.encodeContext(new Member(id), true);
        return new ConfChange(REQUEST_ID, ConfChangeType.ADD_NODE, id, context);
    }

    static ConfChange remove(long id) {
        return new ConfChange(REQUEST_ID, ConfChangeType.REMOVE_NODE, id, Entry.NO_DATA);
    }

    /** Stores the members after a joint change, so that the applier can judge later changes. */
    static void store(ConfChangeV2 joint, RaftCluster cluster) {
        for (ConfChangeSingle change : joint.changes()) {
            if (change.type() == ConfChangeType.REMOVE_NODE) {
                cluster.removeMember(change.nodeId());
            } else {
                cluster.addMember(member(change.nodeId(), false));
            }
        }
    }

    private static Member member(long id, boolean learner) {
        return new Member(id, "", List.of("http://member-" + id), List.of(), learner);
    }
}
