package io.jarnetes.etcd.server.boot;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.apply.StartMembership;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.membership.Roster;
import io.jarnetes.etcd.storage.membership.V2Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Finds the membership that a member starts with.
 *
 * <p>The log doesn't say which conf changes were refused, but the database has the result of all up
 * to its consistent index. So raft starts with the database's members, and doesn't get these
 * changes again. The snapshot and the log only correct what older programs have stored wrongly.
 */
public final class MembershipRecovery {
    private record Change(long index, ConfChange change) {
        boolean isAddition() {
            return isAddOrPromote() && !MemberJson.isPromote(change.context());
        }

        boolean isPromotion() {
            return isAddOrPromote() && MemberJson.isPromote(change.context());
        }

        private boolean isAddOrPromote() {
            return change.type() == ConfChangeType.ADD_NODE
                    || change.type() == ConfChangeType.ADD_LEARNER_NODE;
        }

        long id() {
            return change.nodeId();
        }
    }

    private final RaftCluster cluster;
    private final ConfState atSnapshot;
    private final List<Change> changes;
    private final Log log;

    private MembershipRecovery(
            RaftCluster cluster, ConfState atSnapshot, List<Change> changes, Log log) {
        this.cluster = cluster;
        this.atSnapshot = atSnapshot;
        this.changes = changes;
        this.log = log;
    }

    /**
     * Also repairs the members in {@code cluster}.
     *
     * @param snapshot without data if its file is missing
     * @param applied the entries after the snapshot that the database already includes
     */
    public static StartMembership recover(
            RaftCluster cluster, Snapshot snapshot, List<Entry> applied, Log log) {
        List<Change> changes =
                applied.stream()
                        .filter(entry -> entry.type() == EntryType.CONF_CHANGE)
                        .map(entry -> new Change(entry.index(), ConfChange.unmarshal(entry.data())))
                        .toList();
        return new MembershipRecovery(cluster, snapshot.metadata().confState(), changes, log)
                .recover(snapshot);
    }

    /** For a database that the log doesn't lead up to. */
    static StartMembership ofDatabase(RaftCluster cluster) {
        return new StartMembership(confState(learners(cluster, _ -> true)), Set.of());
    }

    private StartMembership recover(Snapshot snapshot) {
        Set<Long> made = new HashSet<>();
        // Without the snapshot's file, the v2 store begins with the database's members, and needs
        // none of the changes.
        if (snapshot.isEmpty() || snapshot.data().length > 0) {
            Roster before = roster(snapshot);
            List<Change> accepted = accepted(before);
            repairVotes(before, accepted);
            accepted.forEach(change -> made.add(change.index()));
        }
        // Databases of 3.4 and 3.5 may have members that the cluster never had, or lack some.
        Map<Long, Boolean> learners = learners(cluster, this::isNamed);
        atSnapshot.voters().forEach(id -> keepUnknown(learners, id, false));
        atSnapshot.learners().forEach(id -> keepUnknown(learners, id, true));
        return new StartMembership(confState(learners), made);
    }

    private void keepUnknown(Map<Long, Boolean> learners, long id, boolean learner) {
        if (!cluster.roster().knows(id)) {
            learners.put(id, learner);
        }
    }

    private boolean isNamed(long id) {
        return id == cluster.localId()
                || isInSnapshot(id)
                || changes.stream().anyMatch(change -> change.id() == id && change.isAddition());
    }

    private boolean isInSnapshot(long id) {
        return atSnapshot.voters().contains(id) || atSnapshot.learners().contains(id);
    }

    /** The members at the snapshot. */
    private Roster roster(Snapshot snapshot) {
        if (snapshot.isEmpty()) {
            return new Roster(Map.of(), Set.of(), Integer.MAX_VALUE);
        }
        V2Snapshot saved = V2Snapshot.decode(snapshot.data());
        Map<Long, Member> members = new HashMap<>();
        for (Member member : saved.members()) {
            // A member that was still catching up may have saved members that were added later.
            if (isInSnapshot(member.id())) {
                members.put(member.id(), member);
            }
        }
        return new Roster(members, saved.removed(), Integer.MAX_VALUE);
    }

    /** Judges the changes again, each by the members that there were before it. */
    private List<Change> accepted(Roster start) {
        List<Change> accepted = new ArrayList<>();
        Roster roster = start;
        for (Change change : changes) {
            if (roster.allows(change.change()) && (!change.isAddition() || added(change, roster))) {
                roster = roster.after(change.change());
                accepted.add(change);
            }
        }
        return accepted;
    }

    /**
     * Whether an addition passed the limit for learners, which may have been another one then. The
     * database shows that, unless the same id was proposed again.
     */
    private boolean added(Change addition, Roster before) {
        Roster stored = cluster.roster();
        boolean repeated =
                changes.stream()
                        .filter(later -> later.index() > addition.index())
                        .anyMatch(later -> later.id() == addition.id() && later.isAddition());
        return stored.knows(addition.id())
                && (!repeated
                        || before.withMaxLearners(stored.maxLearners()).allows(addition.change()));
    }

    /**
     * Before 3.5.20, etcd didn't write promotions to the database. An earlier version of this
     * program could give a learner a vote after a refused addition of the same id; a snapshot then
     * has it as a voter in its configuration, but as a learner among its members.
     */
    private void repairVotes(Roster before, List<Change> accepted) {
        for (Member member : cluster.members()) {
            long id = member.id();
            Member saved = before.members().get(id);
            if (accepted.stream().anyMatch(change -> change.id() == id && change.isPromotion())) {
                repeatPromotion(member);
            } else if (saved != null
                    && saved.learner() != member.learner()
                    && atSnapshot.voters().contains(id)) {
                log.warn("Syncing member in v3store", "member", Ids.hex(id));
                cluster.addMember(
                        new Member(
                                id,
                                member.name(),
                                member.peerUrls(),
                                member.clientUrls(),
                                saved.learner()));
            }
        }
    }

    private void repeatPromotion(Member member) {
        String id = Ids.hex(member.id());
        if (member.learner()) {
            log.info("Forcibly apply member promotion request in v3store", "member", id);
            cluster.promoteMember(member.id());
        } else {
            log.info("ignore already promoted member in v3store", "promoted-member-id", id);
        }
    }

    /** The ids of the wanted members, in raft's order, and whether each is a learner. */
    private static Map<Long, Boolean> learners(RaftCluster cluster, LongPredicate wanted) {
        Map<Long, Boolean> learners = new TreeMap<>(Long::compareUnsigned);
        for (Member member : cluster.roster().members().values()) {
            if (wanted.test(member.id())) {
                learners.put(member.id(), member.learner());
            }
        }
        return learners;
    }

    private static ConfState confState(Map<Long, Boolean> learners) {
        return new ConfState(
                ids(learners, false), ids(learners, true), List.of(), List.of(), false);
    }

    private static List<Long> ids(Map<Long, Boolean> learners, boolean learner) {
        return learners.entrySet().stream()
                .filter(each -> each.getValue() == learner)
                .map(Map.Entry::getKey)
                .toList();
    }
}
