package io.jarnetes.tests.simulation.cluster.checks;

import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The properties that must hold after every step (Raft, figure 3). They are checked incrementally:
 * logs are compared by chained hashes ({@link LogChains}), states with the {@link Model}'s state at
 * the same index.
 */
public final class Invariants {
    private record Vote(long member, long term) {}

    private final Trace trace;
    private final Model model = new Model();
    private final Ledger ledger = new Ledger();
    private final LogChains chains;

    /** The committed command at each index from 1, null for none; the next list has its outcome. */
    private final List<@Nullable Command> log = new ArrayList<>();

    private final List<Outcome> outcomes = new ArrayList<>();

    /**
     * The hash of the committed log up to each index; the next field has the hash of the state
     * after it.
     */
    private final Longs committed = new Longs();

    private final Longs states = new Longs();

    /**
     * For each index, a term in which it was known to be committed. It never decreases from one
     * index to the next.
     */
    private final Longs knownIn = new Longs();

    private final BitSet commands = new BitSet();
    private final TreeMap<Long, ConfState> configurations = new TreeMap<>();

    /** The latest configuration that any member has applied. */
    private ConfState newest;

    /** The index of the last entry with which every initial member begins. */
    private final long founding;

    private final Map<Long, Long> leaders = new HashMap<>();
    private final Map<Vote, Long> votes = new HashMap<>();

    /** The highest index that any member knew to be committed. */
    private long highest;

    /**
     * @param founders the first voters
     */
    public Invariants(Trace trace, Tally tally, ConfState founders) {
        this.trace = trace;
        this.newest = founders;
        this.founding = founders.voters().size();
        chains = new LogChains(tally);
    }

    public LogChains chains() {
        return chains;
    }

    public Model model() {
        return model;
    }

    public Ledger ledger() {
        return ledger;
    }

    public int leaderCount() {
        return leaders.size();
    }

    /** A member votes only once in each term, even if it crashes in between. */
    public void sent(Message m) {
        trace.add(Trace.mix(m.type().ordinal(), m.from() << 32 | m.to()));
        trace.add(Trace.mix(m.term(), m.index() << 20 | m.commit()));
        if (m.type() == MessageType.MSG_VOTE_RESP && !m.reject()) {
            Long first = votes.putIfAbsent(new Vote(m.from(), m.term()), m.to());
            if (first != null && first != m.to()) {
                throw new AssertionError(
                        m.from()
                                + " voted for "
                                + first
                                + " and "
                                + m.to()
                                + " in term "
                                + m.term());
            }
        }
    }

    /** Election safety and leader completeness. */
    public void leads(long member, long term, LogChains.Log log) {
        Long first = leaders.putIfAbsent(term, member);
        if (first != null && first != member) {
            throw new AssertionError("term " + term + " has leaders " + first + " and " + member);
        }
        if (first != null) {
            return;
        }
        // A member may win an election of an old term late. It then needn't have entries that were
        // committed in later terms.
        long upTo = highest;
        while (upTo > 0 && knownIn.get(upTo) >= term) {
            upTo--;
        }
        // Equal hashes at an index mean equal logs up to that index.
        if (upTo > 0 && log.chainAt(upTo) != committed.get(upTo)) {
            throw new AssertionError(
                    "the leader of term "
                            + term
                            + ", "
                            + member
                            + ", lacks entries that were committed up to "
                            + upTo
                            + "; its log ends at "
                            + log.last());
        }
    }

    /**
     * State-machine safety: a member that knows that an entry is committed must have the same log
     * up to it as all others, and every command is in the log only once.
     *
     * @param term the member's term
     */
    public void commits(long member, long term, Entry e, LogChains.Log chain) {
        long index = e.index();
        long hash = chain.chainAt(index);
        if (index > highest + 1 || hash == 0) {
            throw new AssertionError(
                    member
                            + " commits "
                            + e
                            + " after "
                            + highest
                            + ", but its log ends at "
                            + chain.last());
        }
        if (index == highest + 1) {
            highest = index;
            committed.set(index, hash);
            knownIn.set(index, Math.max(term, knownIn.get(index - 1)));
            Command command = Command.of(e);
            log.add(command);
            outcomes.add(first(index, command));
            states.set(index, model.stateHash());
            trace.add(model.stateHash());
        } else if (committed.get(index) != hash) {
            throw new AssertionError(
                    member + " commits " + e + ", but another member committed a different entry");
        }
    }

    /**
     * Leader completeness, checked even before there is a leader: with the logs that all members
     * have on disk now, no member that lacks a committed entry could win an election. To be called
     * when more entries are committed, and when a member has lost entries from its disk.
     */
    public void nobodyElectableLacksAnything() {
        if (highest <= founding) {
            return; // initial members begin with these entries
        }
        long hash = committed.get(highest);
        for (LogChains.Log candidate : chains.logs()) {
            if (candidate.chainAt(highest) != hash
                    && wins(candidate, newest.voters())
                    && wins(candidate, newest.votersOutgoing())) {
                throw new AssertionError(
                        candidate.member()
                                + " could be elected with the current logs, but lacks entries that"
                                + " are committed up to "
                                + highest
                                + "; its log ends at "
                                + candidate.last());
            }
        }
    }

    private boolean wins(LogChains.Log candidate, List<Long> voters) {
        int granted = 0;
        for (int i = 0; i < voters.size(); i++) {
            LogChains.Log voter = chains.of(voters.get(i));
            granted += voter == null || voter.grants(candidate) ? 1 : 0;
        }
        return voters.isEmpty() || granted > voters.size() / 2;
    }

    /** The committed command at an index, null if the entry has none. */
    public @Nullable Command command(long index) {
        return log.get((int) index - 1);
    }

    /** The outcome of the committed command at an index. */
    public Outcome outcome(long index) {
        return outcomes.get((int) index - 1);
    }

    private Outcome first(long index, @Nullable Command command) {
        if (command == null) {
            return new Outcome(model.revision(), false, false);
        }
        if (commands.get(command.id())) {
            throw new AssertionError("command " + command + " is committed again at " + index);
        }
        commands.set(command.id());
        return model.apply(command);
    }

    /** Checks that all members have the same state at the same index. */
    public void reaches(long member, long index, long state) {
        if (states.get(index) != state) {
            throw new AssertionError(
                    member + " has a state that differs from the model's at " + index);
        }
    }

    /**
     * Checks that all members have the same configuration at the same index; returns true for the
     * first member that has it.
     */
    public boolean configures(long member, long index, ConfState conf) {
        ConfState first = configurations.putIfAbsent(index, conf);
        if (first != null && !first.equals(conf)) {
            throw new AssertionError(
                    member + " has " + conf + " at " + index + ", another member " + first);
        }
        if (first == null && configurations.lastKey() == index) {
            newest = conf;
        }
        return first == null;
    }

    /** The configuration at an index; null if it is still that of the initial members. */
    public @Nullable ConfState configuration(long index) {
        Map.Entry<Long, ConfState> last = configurations.floorEntry(index);
        return last == null ? null : last.getValue();
    }

    /** Checks that a snapshot, or a member that starts, has the configuration of its index. */
    public void configuredBy(long member, long index, ConfState conf) {
        Map.Entry<Long, ConfState> last = configurations.floorEntry(index);
        if (last != null && !last.getValue().equals(conf)) {
            throw new AssertionError(
                    member
                            + " continues from "
                            + index
                            + " with "
                            + conf
                            + "; at "
                            + last.getKey()
                            + " it became "
                            + last.getValue());
        }
    }
}
