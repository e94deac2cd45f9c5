package io.jarnetes.etcd.raft;

import io.jarnetes.etcd.raft.log.Entries;
import io.jarnetes.etcd.raft.log.StorageException;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import io.jarnetes.etcd.raft.tracker.Progress;
import io.jarnetes.etcd.raft.tracker.ProgressState;
import java.util.List;

/** Sends the leader's appends, snapshots and heartbeats, and advances its commit index. */
final class Replication {
    private final Raft raft;

    Replication(Raft raft) {
        this.raft = raft;
    }

    /** Sends every member the entries that it lacks, or just the commit index. */
    void broadcastAppend() {
        for (long id : raft.tracker.progress().keySet()) {
            if (id != raft.id) {
                sendAppend(id);
            }
        }
    }

    /** Sends a member the entries that it lacks, or just the commit index. */
    void sendAppend(long to) {
        maybeSendAppend(to, true);
    }

    /**
     * Sends a member the entries that it lacks, or a snapshot, if flow control allows it.
     *
     * @param evenIfEmpty whether a message without entries is worth sending
     * @return whether a message was sent
     */
    boolean maybeSendAppend(long to, boolean evenIfEmpty) {
        Progress p = raft.tracker.progress(to);
        if (p == null || p.isPaused()) {
            return false;
        }
        long prevIndex = p.next() - 1;
        long prevTerm = raft.log.termOrNegative(prevIndex);
        if (prevTerm < 0) {
            return maybeSendSnapshot(to, p);
        }
        List<Entry> entries = List.of();
        // With a full window an empty append is still sent: if all appends in the window were lost,
        // only the answer to this one can empty it.
        if (p.state() != ProgressState.REPLICATE || !p.isWindowFull()) {
            try {
                entries = raft.log.entries(p.next(), raft.config.maxSizePerMsgBytes());
            } catch (StorageException.Compacted e) {
                return maybeSendSnapshot(to, p);
            }
        }
        if (entries.isEmpty() && !evenIfEmpty) {
            return false;
        }
        raft.outbox.send(
                Message.of(MessageType.MSG_APP)
                        .to(to)
                        .index(prevIndex)
                        .logTerm(prevTerm)
                        .entries(entries)
                        .commit(raft.log.committed()));
        p.sentEntries(entries.size(), Entries.payloadBytes(entries));
        p.sentCommit(raft.log.committed());
        return true;
    }

    private boolean maybeSendSnapshot(long to, Progress p) {
        if (!p.isRecentActive()) {
            raft.trace.debug(
                    "ignore sending snapshot to "
                            + Ids.hex(to)
                            + " since it is not recently active");
            return false;
        }
        Snapshot snapshot = raft.log.snapshot();
        if (snapshot.isEmpty()) {
            throw new IllegalStateException(
                    "log begins at " + raft.log.firstIndex() + " but there is no snapshot");
        }
        SnapshotMetadata at = snapshot.metadata();
        raft.trace.debug(
                raft.me()
                        + " [firstindex: "
                        + raft.log.firstIndex()
                        + ", commit: "
                        + raft.log.committed()
                        + "] sent snapshot[index: "
                        + at.index()
                        + ", term: "
                        + at.term()
                        + "] to "
                        + Ids.hex(to)
                        + " ["
                        + p
                        + "]");
        p.becomeSnapshot(at.index());
        raft.outbox.send(Message.of(MessageType.MSG_SNAP).to(to).snapshot(snapshot));
        return true;
    }

    /** Sends heartbeats to all members, with the number of the last waiting read. */
    void broadcastHeartbeat(byte[] context) {
        raft.tracker
                .progress()
                .forEach((id, p) -> {
                    if (id != raft.id) {
                        sendHeartbeat(id, p, context);
                    }
                });
    }

    private void sendHeartbeat(long to, Progress p, byte[] context) {
        // Never higher than the member's match index: its log may differ after that, and it would
        // commit wrong entries.
        long commit = Math.min(p.match(), raft.log.committed());
        raft.outbox.send(
                Message.of(MessageType.MSG_HEARTBEAT).to(to).commit(commit).context(context));
        p.sentCommit(commit);
    }

    /**
     * Commits up to the last entry that a quorum has, if that entry is of the leader's term (Raft
     * §5.4.2). Returns whether the commit index moved.
     */
    boolean maybeCommit() {
        long index = raft.tracker.committed();
        if (index > raft.log.committed() && raft.log.matches(index, raft.term)) {
            raft.log.commitTo(index);
            return true;
        }
        return false;
    }
}
