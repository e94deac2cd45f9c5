package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeSingle;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfChangeV2;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import java.util.List;
import java.util.stream.Stream;

/** Membership changes, in the form in which a real member proposes them. */
final class ConfChanges {
    /** No client waits for a change, and no command has this number. */
    static final long REQUEST_ID = 0;

    private ConfChanges() {}

    static ConfChange add(long id, boolean learner) {
        return add(id, learner, id);
    }

    /** Adds a member with the URL that another id usually has. */
    static ConfChange add(long id, boolean learner, long urlOf) {
        ConfChangeType type = learner ? ConfChangeType.ADD_LEARNER_NODE : ConfChangeType.ADD_NODE;
        return new ConfChange(REQUEST_ID, type, id, MemberJson.encode(member(id, learner, urlOf)));
    }

    static ConfChange promote(long id) {
        byte[] context = MemberJson.encodeContext(new Member(id), true);
        return new ConfChange(REQUEST_ID, ConfChangeType.ADD_NODE, id, context);
    }

    static ConfChange update(long id, long urlOf) {
        byte[] context = MemberJson.encode(member(id, false, urlOf));
        return new ConfChange(REQUEST_ID, ConfChangeType.UPDATE_NODE, id, context);
    }

    static ConfChange remove(long id) {
        return new ConfChange(REQUEST_ID, ConfChangeType.REMOVE_NODE, id, Entry.NO_DATA);
    }

    /** Stores the members after a joint change, so that the applier can judge later changes. */
    static void store(ConfChangeV2 joint, RaftCluster cluster) {
        for (ConfChangeSingle change : joint.changes()) {
            if (change.type() == ConfChangeType.REMOVE_NODE) {
                cluster.removeMember(change.nodeId());
            } else if (cluster.member(change.nodeId()) == null) {
                cluster.addMember(member(change.nodeId(), false, change.nodeId()));
            } else {
                cluster.promoteMember(change.nodeId());
            }
        }
    }

    /** The entry itself, or for a joint change the single ones that do what {@link #store} does. */
    static Stream<Entry> singles(Entry entry) {
        if (entry.type() != EntryType.CONF_CHANGE_V2) {
            return Stream.of(entry);
        }
        return ConfChangeV2.of(entry).changes().stream()
                .flatMap(change ->
                        change.type() == ConfChangeType.REMOVE_NODE
                                ? Stream.of(remove(change.nodeId()))
                                : Stream.of(add(change.nodeId(), false), promote(change.nodeId())))
                .map(change -> change.toEntry().at(entry.term(), entry.index()));
    }

    private static Member member(long id, boolean learner, long urlOf) {
        return new Member(id, "", List.of("http://member-" + urlOf), List.of(), learner);
    }
}
