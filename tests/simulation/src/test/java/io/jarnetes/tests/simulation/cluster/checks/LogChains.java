package io.jarnetes.tests.simulation.cluster.checks;

import io.jarnetes.etcd.raft.log.Storage;
import io.jarnetes.etcd.raft.message.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks log matching with only one hash for each entry: the hash covers the entry and the previous
 * hash, so equal hashes mean equal logs up to that entry. All entries with the same index and term
 * must have the same hash.
 */
public final class LogChains {
    private record Place(long index, long term) {}

    /**
     * The term of the first entry that any member had at each index; the next field has its hash.
     */
    private final Longs firstTerms = new Longs();

    private final Longs firstHashes = new Longs();

    /** Hashes of entries of other terms. */
    private final Map<Place, Long> others = new HashMap<>();

    private final List<Log> logs = new ArrayList<>();
    private final Tally tally;

    LogChains(Tally tally) {
        this.tally = tally;
    }

    /** The log of one member during one of its lives. */
    public final class Log {
        private final long member;
        private final Longs chain = new Longs();
        private final Longs terms = new Longs();
        private long last;

        private Log(long member) {
            this.member = member;
        }

        /** The hash of the log up to {@code index}, 0 if it isn't there or was compacted. */
        long chainAt(long index) {
            return index > last ? 0 : chain.get(index);
        }

        /** The term of the entry at an index, which must be in the log. */
        public long termAt(long index) {
            return terms.get(index);
        }

        /** Whether this member would vote for a candidate with the other log (Raft §5.4.1). */
        boolean grants(Log other) {
            long mine = termAt(last);
            long others = other.termAt(other.last);
            return others > mine || (others == mine && other.last >= last);
        }

        long member() {
            return member;
        }

        public long last() {
            return last;
        }

        /** Restarts the log after a snapshot. */
        public void reset(long index, long term) {
            long at = index == 0 ? 1 : known(index, term);
            if (at == 0) {
                throw new AssertionError(
                        member
                                + " has a snapshot at "
                                + index
                                + ", term "
                                + term
                                + ", which no log contains");
            }
            // If the log had the snapshot's last entry, the entries after it stay.
            if (chainAt(index) != at) {
                last = index;
            }
            chain.set(index, at);
            terms.set(index, term);
        }

        public void append(List<Entry> entries) {
            for (Entry e : entries) {
                long index = e.index();
                long before = chain.get(index - 1);
                if (index > last + 1 || before == 0 || e.term() < terms.get(index - 1)) {
                    throw new AssertionError(
                            member + " appends " + e + " to a log that ends at " + last);
                }
                long hash = Trace.mix(before, Trace.of(e)) | 1;
                if (putIfAbsent(index, e.term(), hash) != hash) {
                    throw new AssertionError(
                            member
                                    + " has "
                                    + e
                                    + ", but another member's log differs there or before");
                }
                if (index <= last && chain.get(index) != hash) {
                    tally.count(Happening.ENTRIES_REPLACED);
                }
                chain.set(index, hash);
                terms.set(index, e.term());
                last = index;
            }
        }
    }

    /** The known hash for an index and term, 0 if no member has had such an entry. */
    private long known(long index, long term) {
        return firstTerms.get(index) == term
                ? firstHashes.get(index)
                : others.getOrDefault(new Place(index, term), 0L);
    }

    /** The known hash for an index and term; stores this one if there was none. */
    private long putIfAbsent(long index, long term, long hash) {
        if (firstHashes.get(index) == 0) {
            firstTerms.set(index, term);
            firstHashes.set(index, hash);
        }
        if (firstTerms.get(index) == term) {
            return firstHashes.get(index);
        }
        Long first = others.putIfAbsent(new Place(index, term), hash);
        return first == null ? hash : first;
    }

    /** The logs that all members certainly have on disk, including members that are down. */
    List<Log> logs() {
        return logs;
    }

    /** The log of a member, null if it never started. */
    @Nullable Log of(long member) {
        for (Log log : logs) {
            if (log.member == member) {
                return log;
            }
        }
        return null;
    }

    /** Opens the log that a member reads at its start. */
    public Log open(long member, Storage storage) {
        Log log = new Log(member);
        long before = storage.firstIndex() - 1;
        logs.removeIf(old -> old.member == member);
        logs.add(log);
        log.reset(before, before == 0 ? 0 : storage.term(before));
        if (storage.lastIndex() > before) {
            log.append(storage.entries(before + 1, storage.lastIndex() + 1, Long.MAX_VALUE));
        }
        return log;
    }
}
