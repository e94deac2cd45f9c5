package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.ProposalDroppedException;
import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.Ready;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.Status;
import io.jarnetes.etcd.raft.StepException;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.tracker.ProgressState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of a member's raft loop. {@link #tick}, {@link #step} and the proposing methods are the
 * input; {@link #process} carries out the results. Many proposals before one {@code process} share
 * one write and one sync.
 */
public final class RaftDriver {
    private static final int SMALL_ENTRY_BYTES = 16 << 10;

    private static final int MAX_EARLY_CHANGES = 16;

    private final RawNode node;
    private final MemoryStorage storage;
    private final DurableLog log;
    private final PeerSender peers;
    private final DriverEvents events;
    private final int proposalTicks;
    private final LogLimits limits;
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private final ArrayDeque<Held> earlyChanges = new ArrayDeque<>();
    private long now;

    /** A proposal that can't be taken yet. */
    private record Held(Runnable proposal, long expiresAtTick) {}

    /**
     * @param node a node on {@code storage}
     * @param proposalTicks how long a proposal is held while nobody can take it
     */
    public RaftDriver(
            RawNode node,
            MemoryStorage storage,
            DurableLog log,
            PeerSender peers,
            DriverEvents events,
            int proposalTicks,
            LogLimits limits) {
        this.node = node;
        this.storage = storage;
        this.log = log;
        this.peers = peers;
        this.events = events;
        this.proposalTicks = proposalTicks;
        this.limits = limits;
    }

    public RawNode node() {
        return node;
    }

    /** Lets one unit of time pass. */
    public void tick() {
        now++;
        node.tick();
        retryHeld();
        retryEarlyChanges();
    }

    /**
     * Takes a message from a peer. Messages that raft refuses are dropped, just as the network may
     * lose them.
     */
    public void step(Message message) {
        if (addsToFullBacklog(message)) {
            return;
        }
        if (message.type() == MessageType.MSG_PROP && hasConfChange(message)) {
            afterEarlierChange(() -> stepNow(message));
        } else {
            stepNow(message);
        }
    }

    /** Peers don't wait for this member's apply thread, so they could fill its heap. */
    private boolean addsToFullBacklog(Message message) {
        boolean proposal = message.type() == MessageType.MSG_PROP;
        if (!proposal && message.type() != MessageType.MSG_APP) {
            return false;
        }
        long excess =
                storage.bytes(node.applied(), storage.hardState().commit()) - limits.backlogBytes();
        // Raft doesn't resend a proposal, so small ones, such as a Lease's update, get more room.
        return excess > 0 && !(proposal && isSmall(message) && excess <= limits.backlogBytes());
    }

    private static boolean isSmall(Message message) {
        return message.entries().stream().allMatch(entry -> entry.sizeBytes() <= SMALL_ENTRY_BYTES);
    }

    private static boolean hasConfChange(Message message) {
        for (Entry entry : message.entries()) {
            if (entry.type() == EntryType.CONF_CHANGE) {
                return true;
            }
        }
        return false;
    }

    private void stepNow(Message message) {
        try {
            node.step(message);
        } catch (StepException | ProposalDroppedException e) {
            // This is a late answer of a removed member, or a forwarded proposal while there is no
            // leader. The sender will notice by its time-out.
        }
    }

    /** Proposes data; held back while there is no leader. */
    public void propose(byte[] data) {
        propose(() -> node.propose(data));
    }

    /** Proposes a change of the configuration; held back while there is no leader. */
    public void proposeConfChange(ConfChange change) {
        afterEarlierChange(() -> propose(() -> node.proposeConfChange(change)));
    }

    /**
     * A follower may apply a change, and answer its client, before the leader has applied it. The
     * leader would silently drop the client's next change, so that one waits. A change that
     * overlaps an uncommitted one is still dropped, because it was checked against members that are
     * about to change.
     */
    private void afterEarlierChange(Runnable change) {
        if (isEarly() && earlyChanges.size() < MAX_EARLY_CHANGES) {
            earlyChanges.add(new Held(change, now + proposalTicks));
        } else {
            change.run();
        }
    }

    /** A member without a leader may become the leader, and then has to apply its log first. */
    private boolean isEarly() {
        return node.softState().lead() == 0 || node.isConfChangeEarly();
    }

    private void retryEarlyChanges() {
        while (!earlyChanges.isEmpty()) {
            Held first = earlyChanges.getFirst();
            if (first.expiresAtTick() > now) {
                if (isEarly()) {
                    return;
                }
                first.proposal().run();
            }
            earlyChanges.removeFirst();
        }
    }

    private void propose(Runnable proposal) {
        if (!held.isEmpty() || !tryPropose(proposal)) {
            held.add(new Held(proposal, now + proposalTicks));
        }
    }

    private boolean tryPropose(Runnable proposal) {
        if (node.softState().lead() == 0) {
            return false;
        }
        try {
            proposal.run();
            return true;
        } catch (ProposalDroppedException e) {
            return false;
        }
    }

    private void retryHeld() {
        while (!held.isEmpty()) {
            Held first = held.getFirst();
            if (first.expiresAtTick() > now && !tryPropose(first.proposal())) {
                return;
            }
            held.removeFirst();
        }
    }

    /** Applies a conf change for the applier. */
    public ConfState applyConfChange(ConfChange change) {
        return node.applyConfChange(change);
    }

    /** Tells the core what is applied. Ignores an index that the core has passed already. */
    public void appliedTo(long index) {
        node.appliedTo(Math.max(index, node.applied()));
        retryEarlyChanges();
    }

    /** Carries out all ready work. */
    public void process() {
        while (node.hasReady()) {
            process(node.ready());
        }
    }

    private void process(Ready ready) {
        SoftState soft = ready.softState();
        if (soft != null) {
            events.softState(soft);
        }
        if (!ready.readStates().isEmpty()) {
            events.readStates(ready.readStates());
        }
        send(ready.messagesBeforeSync());
        // Committed entries are already synced, so they can be applied during this sync. Entries
        // after a snapshot in the same Ready have to wait until the snapshot is saved.
        boolean overlaps = ready.snapshot().isEmpty();
        if (overlaps) {
            commit(ready);
        }
        save(ready);
        if (!overlaps) {
            commit(ready);
        }
        send(ready.messagesAfterSync());
        node.advance(ready);
        if (soft != null && soft.lead() != 0) {
            retryHeld();
            retryEarlyChanges();
        }
    }

    private void commit(Ready ready) {
        if (!ready.committedEntries().isEmpty()) {
            events.committed(ready.committedEntries());
        }
    }

    private void save(Ready ready) {
        Snapshot snapshot = ready.snapshot();
        if (!snapshot.isEmpty()) {
            log.saveSnapshot(snapshot);
        }
        log.save(ready.hardState(), ready.entries());
        if (!snapshot.isEmpty()) {
            // After a restart, a snapshot is used only if the saved commit index covers it. Since
            // the entries before the snapshot are released here, that commit index must be on disk
            // first.
            log.sync();
            storage.applySnapshot(snapshot);
            log.release(snapshot.metadata().index());
            events.snapshotSaved(snapshot);
        }
        storage.append(ready.entries());
        events.appended(ready.entries());
        if (!ready.hardState().isEmpty()) {
            storage.setHardState(ready.hardState());
        }
    }

    private void send(List<Message> messages) {
        if (messages.isEmpty()) {
            return;
        }
        List<Message> plain = messages;
        if (hasSnapshot(messages)) {
            plain = new ArrayList<>();
            for (Message message : messages) {
                if (message.type() == MessageType.MSG_SNAP) {
                    events.snapshotWanted(message);
                } else {
                    plain.add(message);
                }
            }
        }
        peers.send(MessageMerger.merge(plain, node.maxSizePerMsgBytes()));
    }

    private static boolean hasSnapshot(List<Message> messages) {
        for (Message message : messages) {
            if (message.type() == MessageType.MSG_SNAP) {
                return true;
            }
        }
        return false;
    }

    /**
     * Makes a snapshot of the log at an applied index, and drops entries that no follower should
     * need.
     *
     * @param catchUpEntries how many entries before it are kept for slow followers
     */
    public void snapshot(long index, ConfState confState, byte[] data, long catchUpEntries) {
        if (index <= storage.snapshot().metadata().index()) {
            return;
        }
        Snapshot snapshot = storage.createSnapshot(index, confState, data);
        log.saveSnapshot(snapshot);
        log.release(index);
        compact(index, catchUpEntries);
    }

    /**
     * Drops entries from memory that no follower should need. They stay on disk until the next
     * {@link #snapshot}, which comes much less often. A follower that needs older entries gets the
     * database instead; the data of this snapshot is filled in when it is sent. Does nothing if
     * this log doesn't have the entry yet.
     *
     * @param index an applied index
     * @param catchUpEntries how many entries before it are kept for slow followers
     */
    public void forget(long index, ConfState confState, long catchUpEntries) {
        if (index > storage.snapshot().metadata().index() && index <= storage.lastIndex()) {
            storage.createSnapshot(index, confState, new byte[0]);
            compact(index, catchUpEntries);
        }
    }

    private void compact(long index, long catchUpEntries) {
        // The raft core may read these entries until it is told that they are applied.
        appliedTo(index);
        long byCount = index - catchUpEntries;
        long compactTo = Math.max(byCount, leaving(limits.catchUpBytes(), index));
        for (Status.Peer peer : node.status().progress().values()) {
            compactTo = Math.min(compactTo, neededAfter(peer, byCount));
        }
        compactTo = Math.max(compactTo, leaving(limits.backlogBytes(), index));
        if (compactTo >= storage.firstIndex()) {
            storage.compact(compactTo);
        }
    }

    /** The lowest index after which the entries up to {@code last} have at most this size. */
    private long leaving(long bytes, long last) {
        long index = storage.firstIndex() - 1;
        while (storage.bytes(index, last) > bytes) {
            index++;
        }
        return index;
    }

    /**
     * The index after which entries are kept for a follower. One that is getting a snapshot will
     * need the entries after it. Nor should a few large entries cost a live follower a snapshot.
     * The backlog's limit overrides both, so that a slow follower can't fill the leader's heap.
     */
    private static long neededAfter(Status.Peer peer, long byCount) {
        if (peer.state() == ProgressState.SNAPSHOT) {
            return peer.pendingSnapshot();
        }
        boolean live = peer.state() == ProgressState.REPLICATE || peer.recentActive();
        return live ? Math.max(byCount, peer.match()) : Long.MAX_VALUE;
    }

    public HardState hardState() {
        return node.hardState();
    }

    /** The last index that this member has on its disk. */
    public long syncedIndex() {
        return storage.lastIndex();
    }
}
