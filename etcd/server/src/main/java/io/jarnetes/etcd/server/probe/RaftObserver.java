package io.jarnetes.etcd.server.probe;

import io.jarnetes.base.probe.ProbeEvent;
import io.jarnetes.base.probe.RaftView;
import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Message;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Turns what the raft thread does into events. For that thread. */
public final class RaftObserver {
    private static final int SHOWN_ENTRIES = 16;

    private final MemberProbe probe;
    private final RawNode node;
    private final MemoryStorage log;
    private final LongSupplier applied;

    // The state at the last look; there is none before somebody listens.
    private @Nullable SoftState lastSoft;
    private HardState lastHard = HardState.EMPTY;

    public RaftObserver(
            MemberProbe probe,
            long memberId,
            RawNode node,
            MemoryStorage log,
            LongSupplier applied) {
        this.probe = probe;
        this.node = node;
        this.log = log;
        this.applied = applied;
        probe.started(memberId);
    }

    public void sending(List<Message> messages) {
        if (probe.isObserved()) {
            look();
            messages.forEach(message -> report(message, true));
        }
    }

    public void received(Message message) {
        if (probe.isObserved()) {
            report(message, false);
        }
    }

    private void report(Message message, boolean sent) {
        probe.emit(
                new ProbeEvent.Message(
                        System.nanoTime(),
                        probe.name(),
                        sent,
                        sent ? message.from() : message.to(),
                        sent ? message.to() : message.from(),
                        message.type().toString(),
                        message.term(),
                        message.index(),
                        message.entries().size(),
                        message.reject()));
    }

    public void appended(List<Entry> entries) {
        if (probe.isObserved() && !entries.isEmpty()) {
            Entry last = entries.getLast();
            probe.emit(
                    new ProbeEvent.Appended(
                            System.nanoTime(),
                            probe.name(),
                            entries.getFirst().index(),
                            last.index(),
                            last.term()));
        }
    }

    /** Reports how role, term, vote and commit index have changed since the last call. */
    public void look() {
        if (!probe.isObserved()) {
            return;
        }
        SoftState soft = node.softState();
        HardState hard = node.hardState();

        long now = System.nanoTime();
        boolean newTerm = hard.term() != lastHard.term();
        if (newTerm || !soft.equals(lastSoft)) {
            probe.emit(
                    new ProbeEvent.RoleChanged(
                            now, probe.name(), role(soft), hard.term(), soft.lead()));
        }
        // The first look reports only the role, from which a replay starts.
        if (lastSoft != null) {
            if (hard.vote() != 0 && (newTerm || hard.vote() != lastHard.vote())) {
                probe.emit(new ProbeEvent.Voted(now, probe.name(), hard.term(), hard.vote()));
            }
            if (hard.commit() != lastHard.commit()) {
                probe.emit(new ProbeEvent.Committed(now, probe.name(), hard.commit()));
            }
        }
        lastSoft = soft;
        lastHard = hard;
    }

    /** Publishes the member's state, and blocks for as long as the member is paused. */
    public void ticked() {
        if (probe.isObserved() || probe.isPaused()) {
            look();
            probe.publish(view());
            probe.awaitUnpaused();
        }
    }

    private RaftView view() {
        SoftState soft = node.softState();
        HardState hard = node.hardState();
        long last = log.lastIndex();
        long first = Math.max(log.firstIndex(), last - SHOWN_ENTRIES + 1);
        List<Long> terms = LongStream.rangeClosed(first, last).mapToObj(log::term).toList();
        return new RaftView(
                role(soft),
                hard.term(),
                soft.lead(),
                hard.vote(),
                last,
                Math.min(last, hard.commit()),
                applied.getAsLong(),
                terms);
    }

    private static RaftView.Role role(SoftState state) {
        return switch (state.raftState()) {
            case FOLLOWER -> RaftView.Role.FOLLOWER;
            case PRE_CANDIDATE -> RaftView.Role.PRE_CANDIDATE;
            case CANDIDATE -> RaftView.Role.CANDIDATE;
            case LEADER -> RaftView.Role.LEADER;
        };
    }
}
