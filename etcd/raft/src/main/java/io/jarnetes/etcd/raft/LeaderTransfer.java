package io.jarnetes.etcd.raft;

import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.raft.tracker.Progress;

/** Hands the leadership to another member, once that has the whole log (thesis §3.10). */
final class LeaderTransfer {
    private final Raft raft;
    private long transferee;

    LeaderTransfer(Raft raft) {
        this.raft = raft;
    }

    /** The member that leadership is being transferred to, 0 for none. */
    long transferee() {
        return transferee;
    }

    void begin(long to, Progress p) {
        if (p.isLearner()) {
            raft.trace.debug(
                    raft.me() + " is learner. Ignored transferring leadership to " + Ids.hex(to));
            return;
        }
        if (transferee == to) {
            raft.trace.info(
                    raft.me()
                            + " [term "
                            + raft.term
                            + "] transfer leadership to "
                            + Ids.hex(to)
                            + " is in progress, ignores request to same node "
                            + Ids.hex(to));
            return;
        }
        if (transferee != Ids.NONE) {
            raft.trace.info(
                    raft.me()
                            + " [term "
                            + raft.term
                            + "] abort previous transferring leadership"
                            + " to "
                            + Ids.hex(transferee));
            transferee = Ids.NONE;
        }
        if (to == raft.id) {
            raft.trace.debug(
                    raft.me() + " is already leader. Ignored transferring leadership to self");
            return;
        }
        raft.trace.info(
                raft.me()
                        + " [term "
                        + raft.term
                        + "] starts to transfer leadership to "
                        + Ids.hex(to));
        raft.electionElapsed = 0;
        transferee = to;
        if (!finish(to, p)) {
            raft.replication.sendAppend(to);
        }
    }

    /** Tells the transferee to campaign once it has the whole log. */
    boolean finish(long from, Progress p) {
        if (from != transferee || p.match() != raft.log.lastIndex()) {
            return false;
        }
        raft.trace.info(
                raft.me()
                        + " sends MsgTimeoutNow to "
                        + Ids.hex(from)
                        + " as it has up-to-date log");
        raft.outbox.send(Message.of(MessageType.MSG_TIMEOUT_NOW).to(from));
        return true;
    }

    void abort() {
        transferee = Ids.NONE;
    }
}
