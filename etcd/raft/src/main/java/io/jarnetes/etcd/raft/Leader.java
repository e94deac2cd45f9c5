package io.jarnetes.etcd.raft;

import io.jarnetes.etcd.raft.log.Entries;
import io.jarnetes.etcd.raft.message.ConfChangeV2;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.raft.tracker.Progress;
import io.jarnetes.etcd.raft.tracker.ProgressState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What a leader does with messages of its term, and what only a leader has to remember. */
final class Leader {
    private final Raft raft;
    private final LeaderReads reads;
    private final LeaderTransfer transfer;

    /**
     * The log may have an unapplied conf change up to this index; until it is applied, no other
     * conf change may be appended.
     */
    private long pendingConfIndex;

    private long uncommittedBytes;

    Leader(Raft raft) {
        this.raft = raft;
        this.reads = new LeaderReads(raft);
        this.transfer = new LeaderTransfer(raft);
    }

    long transferee() {
        return transfer.transferee();
    }

    void abortTransfer() {
        transfer.abort();
    }

    /** Forgets the old leadership; called at every change of term or role. */
    void reset() {
        transfer.abort();
        pendingConfIndex = 0;
        uncommittedBytes = 0;
        reads.reset();
    }

    /**
     * Begins a leadership with an empty entry. A leader can't commit entries of earlier terms
     * directly; they are committed together with this one (Raft §5.4.2).
     */
    void begin() {
        Progress self = self();
        if (self == null) {
            throw new IllegalStateException("leader " + raft.me() + " is not in its configuration");
        }
        self.becomeReplicate();
        self.setRecentActive(true);
        // The uncommitted tail may hold a conf change. Searching for it would cost more than
        // waiting until the tail is applied.
        pendingConfIndex = raft.log.lastIndex();
        append(List.of(Entry.proposal(EntryType.NORMAL, Entry.NO_DATA)));
    }

    private @Nullable Progress self() {
        return raft.tracker.progress(raft.id);
    }

    void step(Message m) {
        switch (m.type()) {
            case MSG_BEAT -> raft.replication.broadcastHeartbeat(reads.heartbeatContext());
            case MSG_CHECK_QUORUM -> checkQuorum();
            case MSG_PROP -> propose(m);
            case MSG_READ_INDEX -> reads.request(m);
            default -> {
                Progress p = raft.tracker.progress(m.from());
                if (p == null) {
                    raft.trace.debug(raft.me() + " no progress available for " + Ids.hex(m.from()));
                } else {
                    stepMember(m, p);
                }
            }
        }
    }

    private void stepMember(Message m, Progress p) {
        switch (m.type()) {
            case MSG_APP_RESP -> {
                p.setRecentActive(true);
                if (m.reject()) {
                    rejected(m, p);
                } else {
                    acknowledged(m, p);
                }
            }
            case MSG_HEARTBEAT_RESP -> heartbeatAnswered(m, p);
            case MSG_SNAP_STATUS -> snapshotSent(m, p);
            case MSG_UNREACHABLE -> {
                // One of the pipelined appends was probably lost.
                if (p.state() == ProgressState.REPLICATE) {
                    p.becomeProbe();
                }
                raft.trace.debug(
                        raft.me()
                                + " failed to send message to "
                                + Ids.hex(m.from())
                                + " because it is unreachable ["
                                + p
                                + "]");
            }
            case MSG_TRANSFER_LEADER -> transfer.begin(m.from(), p);
            default -> {
                // Nothing else concerns a leader.
            }
        }
    }

    private void checkQuorum() {
        boolean active = raft.tracker.isQuorumActive();
        if (!active) {
            raft.trace.warn(raft.me() + " stepped down to follower since quorum is not active");
            raft.becomeFollower(raft.term, Ids.NONE);
        }
        raft.tracker
                .progress()
                .forEach((id, p) -> {
                    if (id != raft.id) {
                        p.setRecentActive(false);
                    }
                });
    }

    // ---- proposals

    private void propose(Message m) {
        if (m.entries().isEmpty()) {
            throw new IllegalArgumentException(raft.me() + " stepped empty MsgProp");
        }
        if (self() == null) {
            throw new ProposalDroppedException("the leader was removed");
        }
        if (transferee() != Ids.NONE) {
            throw new ProposalDroppedException(
                    "transfer of leadership to " + Ids.hex(transferee()) + " is in progress");
        }
        List<Entry> entries = new ArrayList<>(m.entries().size());
        for (Entry e : m.entries()) {
            long index = raft.log.lastIndex() + entries.size() + 1;
            entries.add(e.type() == EntryType.NORMAL ? e : admitConfChange(e, index));
        }
        if (!append(entries)) {
            raft.trace.warn(
                    raft.me()
                            + " appending new entries to log would exceed uncommitted entry size"
                            + " limit; dropping proposal");
            throw new ProposalDroppedException("too much is uncommitted");
        }
        raft.replication.broadcastAppend();
    }

    /**
     * Allows one membership change at a time (thesis §4.1); any other is replaced by an empty
     * entry.
     */
    private Entry admitConfChange(Entry e, long index) {
        ConfChangeV2 change = ConfChangeV2.of(e);
        boolean joint = raft.tracker.voters().isJoint();
        boolean wantsLeave = change.changes().isEmpty();
        String refused = null;
        if (pendingConfIndex > raft.log.applied()) {
            refused =
                    "possible unapplied conf change at index "
                            + pendingConfIndex
                            + " (applied to "
                            + raft.log.applied()
                            + ")";
        } else if (joint && !wantsLeave) {
            refused = "must transition out of joint config first";
        } else if (!joint && wantsLeave) {
            refused = "not in joint state; refusing empty conf change";
        }
        if (refused == null) {
            pendingConfIndex = index;
            return e;
        }
        raft.trace.info(
                raft.me()
                        + " ignoring conf change "
                        + change.changes()
                        + " at config "
                        + raft.tracker.membership()
                        + ": "
                        + refused);
        return Entry.proposal(EntryType.NORMAL, Entry.NO_DATA);
    }

    OptionalLong readIndexWith(long follower, long term) {
        return reads.indexWith(follower, term);
    }

    /** See {@link RawNode#isConfChangeEarly}. */
    boolean isApplyingEarlierChange() {
        return pendingConfIndex > raft.log.applied()
                && (pendingConfIndex <= raft.log.committed()
                        || !raft.log.matches(pendingConfIndex, raft.term));
    }

    /** Appends the proposals at the leader's term; returns false if too much is uncommitted. */
    private boolean append(List<Entry> proposals) {
        long bytes = Entries.payloadBytes(proposals);
        // Empty entries are always accepted, and so are entries of any size while nothing is
        // uncommitted.
        if (uncommittedBytes > 0
                && bytes > 0
                && uncommittedBytes + bytes > raft.config.maxUncommittedSizeBytes()) {
            return false;
        }
        uncommittedBytes += bytes;
        long index = raft.log.lastIndex();
        List<Entry> entries = new ArrayList<>(proposals.size());
        for (Entry e : proposals) {
            entries.add(e.at(raft.term, ++index));
        }
        long last = raft.log.append(entries);
        // The leader counts itself only once the entries are on its own disk, like a follower.
        raft.outbox.send(Message.of(MessageType.MSG_APP_RESP).to(raft.id).index(last));
        return true;
    }

    /**
     * Stops counting these entries as uncommitted; called when they are handed out for applying.
     */
    void committed(List<Entry> entries) {
        uncommittedBytes = Math.max(0, uncommittedBytes - Entries.payloadBytes(entries));
    }

    // ---- answers of members

    private void rejected(Message m, Progress p) {
        raft.trace.debug(
                raft.me()
                        + " received MsgAppResp(rejected, hint: (index "
                        + m.rejectHint()
                        + ", term "
                        + m.logTerm()
                        + ")) from "
                        + Ids.hex(m.from())
                        + " for index "
                        + m.index());
        long nextProbe = m.rejectHint();
        if (m.logTerm() > 0) {
            // The member's log has no term above logTerm up to the hint, so nothing of this log
            // above that term can match there.
            nextProbe = raft.log.findConflictByTerm(m.rejectHint(), m.logTerm()).index();
        }
        if (p.maybeDecrTo(m.index(), nextProbe)) {
            raft.trace.debug(
                    raft.me() + " decreased progress of " + Ids.hex(m.from()) + " to [" + p + "]");
            if (p.state() == ProgressState.REPLICATE) {
                p.becomeProbe();
            }
            raft.replication.sendAppend(m.from());
        }
    }

    private void acknowledged(Message m, Progress p) {
        boolean news =
                p.maybeUpdate(m.index())
                        || (p.match() == m.index() && p.state() == ProgressState.PROBE);
        if (!news) {
            return;
        }
        switch (p.state()) {
            case PROBE -> p.becomeReplicate();
            case SNAPSHOT -> {
                // The member may have restored another snapshot than the pending one. Appends can
                // go on if this log still has the entry that the member needs next.
                if (p.match() + 1 >= raft.log.firstIndex()) {
                    p.becomeProbe();
                    p.becomeReplicate();
                }
            }
            case REPLICATE -> p.freeInflights(m.index());
        }
        boolean self = m.from() == raft.id;
        if (raft.replication.maybeCommit()) {
            reads.firstCommitMayBeDone();
            raft.replication.broadcastAppend();
        } else if (!self && p.canBumpCommit(raft.log.committed())) {
            raft.replication.sendAppend(m.from());
        }
        if (!self) {
            boolean sent;
            do {
                sent = raft.replication.maybeSendAppend(m.from(), false);
            } while (sent);
            transfer.finish(m.from(), p);
        }
    }

    private void heartbeatAnswered(Message m, Progress p) {
        p.setRecentActive(true);
        p.resume();
        // A member in probe state gets an append even if it has all entries, because its answer
        // ends the probe state.
        if (p.match() < raft.log.lastIndex() || p.state() == ProgressState.PROBE) {
            raft.replication.sendAppend(m.from());
        }
        reads.heartbeatAnswered(m);
    }

    private void snapshotSent(Message m, Progress p) {
        if (p.state() != ProgressState.SNAPSHOT) {
            return;
        }
        if (m.reject()) {
            p.becomeProbeAfterFailedSnapshot();
        } else {
            p.becomeProbe();
        }
        raft.trace.debug(
                raft.me()
                        + " snapshot "
                        + (m.reject() ? "failed" : "succeeded")
                        + ", resumed sending replication messages to "
                        + Ids.hex(m.from())
                        + " ["
                        + p
                        + "]");
        // Appends go on when the member answers the snapshot or the next heartbeat.
        p.pause();
    }

    // ---- configuration

    /**
     * Called after a conf change: a smaller quorum may commit more entries, and new members need
     * the log.
     */
    void configurationChanged() {
        Progress self = self();
        if (self == null || self.isLearner()) {
            if (raft.config.stepDownOnRemoval()) {
                raft.becomeFollower(raft.term, Ids.NONE);
            }
            return;
        }
        if (raft.replication.maybeCommit()) {
            reads.firstCommitMayBeDone();
            raft.replication.broadcastAppend();
        } else {
            for (long id : raft.tracker.progress().keySet()) {
                if (id != raft.id) {
                    raft.replication.maybeSendAppend(id, false);
                }
            }
        }
        if (!raft.tracker.voters().contains(transferee())) {
            transfer.abort();
        }
    }

    /**
     * Called when entries were applied. If the configuration is a joint one that the leader has to
     * leave automatically, proposes the change that leaves it.
     */
    void applied() {
        if (!raft.tracker.membership().autoLeave() || raft.log.applied() < pendingConfIndex) {
            return;
        }
        if (transferee() != Ids.NONE || self() == null) {
            return; // the next applied entry, or the next leader, tries again
        }
        raft.trace.info(
                "initiating automatic transition out of joint configuration "
                        + raft.tracker.membership());
        Entry leave = Entry.proposal(EntryType.CONF_CHANGE_V2, Entry.NO_DATA);
        propose(Message.of(MessageType.MSG_PROP).from(raft.id).entries(List.of(leave)).build());
    }
}
