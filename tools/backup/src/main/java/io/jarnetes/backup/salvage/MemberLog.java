package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.wal.WalSalvage;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/** The entries of one member's WAL, by rising index, without those that a later term replaced. */
final class MemberLog implements WalSalvage.Visitor {
    private final Column indexes = new Column();
    private final Column terms = new Column();
    private final Slices requests;
    private final Runnable onEntry;

    /** Entries that lost records may have replaced. */
    private final BitSet doubtful = new BitSet();

    private int size;
    private long commit;
    private long unreadableBytes;
    private long requestBytes;

    /** If records were lost since the last entry, the commit index before that loss; else -1. */
    private long commitAtLoss = -1;

    private boolean restored;

    /** Whether the record of a restore may be among the lost ones. */
    private boolean maybeRestored;

    /** 0 if it isn't known. */
    private long clusterId;

    private MemberLog(MappedFiles files, Runnable onEntry) {
        this.requests = new Slices(files);
        this.onEntry = onEntry;
    }

    static MemberLog read(Path folder, MappedFiles files, Progress progress, List<String> notes) {
        progress.begin("Reading " + folder);
        List<Path> segments = WalSalvage.segments(Disk.real(), folder);
        int[] done = {0};
        MemberLog log = new MemberLog(files, () -> progress.reached(done[0], segments.size()));
        WalSalvage reader = new WalSalvage(log);
        for (Path segment : segments) {
            try {
                MappedFiles.Mapped mapped = files.map(segment);
                reader.read(mapped.file(), mapped.bytes(), done[0] == segments.size() - 1);
            } catch (DiskException e) {
                notes.add("A WAL segment can't be read: " + e.getMessage() + ".");
                log.lost(0);
            }
            done[0]++;
            // A segment's size says nothing, because most of it may be reserved space.
            progress.expect(log.requestBytes);
        }
        if (log.endsInDamage()) {
            log.doubtAfter(log.commitAtLoss);
        }
        return log;
    }

    @Override
    public void entry(long index, long term, MemorySegment request) {
        onEntry.run();
        requestBytes += request.byteSize();
        if (index >= Ranges.END) {
            return;
        }
        int kept = size > 0 && index > index(size - 1) ? size : from(index);
        doubtful.clear(kept, size);
        size = kept;
        // Two entries of one term are from the same leader's log, so nothing replaced the first.
        if (size > 0 && term != terms.get(size - 1) && commitAtLoss >= 0) {
            doubtAfter(commitAtLoss);
        }
        commitAtLoss = -1;
        indexes.set(size, index);
        terms.set(size, term);
        requests.set(size++, request);
    }

    private int from(long index) {
        return Ids.first(0, size, i -> index(i) >= index);
    }

    private void doubtAfter(long index) {
        doubtful.set(from(index + 1), size);
    }

    @Override
    public void committed(long index) {
        commit = index < Ranges.END ? Math.max(commit, index) : commit;
    }

    @Override
    public void snapshot(long index, long term) {
        // Elected leaders have terms from 2 on. Only a restore writes a snapshot in term 1.
        restored |= index > 0 && term == 1;
        int at = from(index);
        if (index > commit && (at == size || terms.get(at) != term)) {
            doubtAfter(commit);
        }
    }

    @Override
    public void lost(long bytes) {
        unreadableBytes += bytes;
        maybeRestored |= size == 0 || terms.get(size - 1) == 1;
        if (commitAtLoss < 0) {
            commitAtLoss = commit;
        }
    }

    @Override
    public void cluster(long id) {
        clusterId = clusterId == 0 ? id : clusterId;
    }

    /** Whether both WALs can be from one history. A restore can keep the cluster's ID. */
    boolean agreesWith(MemberLog other) {
        if (clusterId != other.clusterId && clusterId != 0 && other.clusterId != 0) {
            return false;
        }
        boolean overlap = false;
        for (int i = 0, j = 0; i < size; i++) {
            while (j < other.size && other.index(j) < index(i)) {
                j++;
            }
            if (j < other.size
                    && other.index(j) == index(i)
                    && isCommitted(i)
                    && other.isCommitted(j)) {
                if (terms.get(i) != other.terms.get(j)
                        || request(i).mismatch(other.request(j)) >= 0) {
                    return false;
                }
                overlap = true;
            }
        }
        // A member that was restored alone starts at index 1, which the others may have purged.
        return overlap || restored == other.restored || size == 0 || other.size == 0;
    }

    /** A database has applied only committed entries, and may know of more than the WAL does. */
    void confirm(Database db) {
        int after = from(db.appliedIndex + 1);
        for (int i = after - 1; i >= 0 && terms.get(i) == db.appliedTerm; i--) {
            doubtful.clear(i);
            committed(index(i));
        }
    }

    int size() {
        return size;
    }

    long index(int i) {
        return indexes.get(i);
    }

    MemorySegment request(int i) {
        return requests.get(i);
    }

    boolean isCommitted(int i) {
        return index(i) <= commit && !doubtful.get(i);
    }

    long commit() {
        return commit;
    }

    long unreadableBytes() {
        return unreadableBytes;
    }

    boolean endsInDamage() {
        return commitAtLoss >= 0;
    }

    boolean beginsEmpty() {
        return size > 0 && index(0) == 1 && !restored && !maybeRestored;
    }
}
