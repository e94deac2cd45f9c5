package io.jarnetes.etcd.storage.bbolt;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The pages that may be reused, as one bit for each page, and those that may be reused once older
 * readers are gone.
 *
 * <p>A page that transaction {@code a} wrote and transaction {@code f} freed belongs to the
 * versions {@code a} to {@code f - 1}. It can be reused as soon as no reader holds one of these
 * versions, even if there are older readers. So a long-running snapshot doesn't block the pages
 * that are written and freed after it began.
 *
 * <p>Threads: only the writer uses it.
 */
final class Freelist {
    private static final int LONGEST_RUN_SEARCH = 4096;

    private final BitSet free = new BitSet();
    private int freeCount;
    private int pendingCount;
    private int cursor;

    // No free run has this many pages. A compaction leaves many short runs, and without this limit
    // each large node of a commit would search them all.
    private int missingRun = Integer.MAX_VALUE;

    private final ArrayDeque<Freed> pending = new ArrayDeque<>();
    // The transaction that wrote each run of pages, by the run's first page. A run that isn't
    // listed is older than every reader.
    private final Map<Long, Long> writers = new HashMap<>();
    private final ArrayDeque<Written> written = new ArrayDeque<>();
    private List<long[]> allocated = new ArrayList<>();
    private Freed freed = new Freed(0, new ArrayList<>(), Integer.MAX_VALUE);

    /** Runs {first page, pages, writer} that one transaction freed. */
    private record Freed(long txid, List<long[]> runs, int readersBefore) {}

    /** First pages of the runs that one transaction wrote. */
    private record Written(long txid, List<long[]> runs) {}

    void addFree(long page) {
        free.set(Math.toIntExact(page));
        freeCount++;
    }

    int freeCount() {
        return freeCount;
    }

    int pendingCount() {
        return pendingCount;
    }

    /**
     * Starts a transaction: frees the pages that no reader can reach, and begins allocating in the
     * longest free run found.
     */
    void begin(long txid, long[] readers) {
        release(readers);
        // No reader is older than these transactions any more, so reachable() gives the same result
        // without knowing who wrote their pages.
        long oldest = readers.length == 0 ? txid - 1 : readers[0];
        while (!written.isEmpty() && written.getFirst().txid() <= oldest) {
            Written group = written.removeFirst();
            for (long[] run : group.runs()) {
                writers.remove(run[0], group.txid());
            }
        }
        allocated = new ArrayList<>();
        freed = new Freed(txid, new ArrayList<>(), Integer.MAX_VALUE);
        cursor = startOfLongestRun();
        missingRun = Integer.MAX_VALUE;
    }

    private void release(long[] readers) {
        List<Freed> kept = new ArrayList<>();
        for (Iterator<Freed> i = pending.iterator(); i.hasNext(); ) {
            Freed group = i.next();
            int before = countBefore(readers, group.txid());
            // No new reader can begin on an old version, so nothing has changed for this group
            // while the number of older readers is the same.
            if (before < group.readersBefore()) {
                i.remove();
                List<long[]> blocked = new ArrayList<>();
                for (long[] run : group.runs()) {
                    if (before > 0 && reachable(readers, run[2], group.txid())) {
                        blocked.add(run);
                    } else {
                        giveBack(run);
                        pendingCount -= (int) run[1];
                    }
                }
                if (!blocked.isEmpty()) {
                    kept.add(new Freed(group.txid(), blocked, before));
                }
            } else {
                i.remove();
                kept.add(group);
            }
        }
        pending.addAll(kept);
    }

    private static int countBefore(long[] readers, long txid) {
        int count = 0;
        while (count < readers.length && readers[count] < txid) {
            count++;
        }
        return count;
    }

    /** Whether a reader holds one of the versions {@code writer} to {@code freedBy - 1}. */
    static boolean reachable(long[] readers, long writer, long freedBy) {
        for (long reader : readers) {
            if (reader >= writer && reader < freedBy) {
                return true;
            }
        }
        return false;
    }

    private void giveBack(long[] run) {
        free.set((int) run[0], (int) (run[0] + run[1]));
        freeCount += (int) run[1];
    }

    private int startOfLongestRun() {
        int best = 0;
        int longest = 0;
        int at = free.nextSetBit(0);
        for (int seen = 0; at >= 0 && seen < LONGEST_RUN_SEARCH; seen++) {
            int end = free.nextClearBit(at);
            if (end - at > longest) {
                longest = end - at;
                best = at;
            }
            at = free.nextSetBit(end);
        }
        return best;
    }

    /** Allocates consecutive free pages and returns the first; 0 if there is no such run. */
    long allocate(int pages) {
        if (pages >= missingRun) {
            return 0;
        }
        int start = find(pages, cursor);
        if (start < 0) {
            start = find(pages, 0);
        }
        if (start < 0) {
            missingRun = pages;
            return 0;
        }
        free.clear(start, start + pages);
        freeCount -= pages;
        cursor = start + pages;
        allocated.add(new long[] {start, pages});
        return start;
    }

    private int find(int pages, int from) {
        int start = free.nextSetBit(from);
        while (start >= 0) {
            int end = free.nextClearBit(start);
            if (end - start >= pages) {
                return start;
            }
            start = free.nextSetBit(end);
        }
        return -1;
    }

    /** Notes pages that were allocated above the high-water mark. */
    void grew(long first, int pages) {
        allocated.add(new long[] {first, pages, 1});
    }

    /** Frees a run of pages. It isn't reused while a version that contains it is being read. */
    void free(long first, int pages) {
        freed.runs().add(new long[] {first, pages, writers.getOrDefault(first, 0L)});
    }

    /** Called when the transaction is durable. */
    void commit() {
        for (long[] run : allocated) {
            writers.put(run[0], freed.txid());
        }
        written.add(new Written(freed.txid(), allocated));
        for (long[] run : freed.runs()) {
            pendingCount += (int) run[1];
        }
        pending.add(freed);
    }

    /** Called when the transaction is rolled back. */
    void rollback() {
        for (long[] run : allocated) {
            if (run.length == 2) {
                giveBack(run);
            }
        }
        allocated = new ArrayList<>();
    }

    /** The pages that are free or will be once all readers are gone. */
    BitSet freeAndPending(boolean withPresent) {
        BitSet all = (BitSet) free.clone();
        pending.forEach(group -> group.runs().forEach(run -> mark(all, run)));
        if (withPresent) {
            freed.runs().forEach(run -> mark(all, run));
        }
        return all;
    }

    private static void mark(BitSet all, long[] run) {
        all.set((int) run[0], (int) (run[0] + run[1]));
    }
}
