package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Alarm;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What a db file says besides its values. A new one stands for a missing file. */
final class Database {
    /** The revisions whose writes may have been on lost pages of the tree. */
    final Ranges lost = new Ranges();

    /** The revisions that a restore with {@code --bump-revision} has skipped. */
    final Ranges skipped = new Ranges();

    /** The TTL of each lease, by lease ID. */
    final Map<Long, Long> leases = new HashMap<>();

    final Set<Alarm> alarms = new HashSet<>();

    /** Whether the leases, the alarms and {@link #authEnabled} could be read. */
    boolean settingsKnown;

    boolean authEnabled;

    /** Whether the tree is the newest one that was written to the file. */
    boolean newest;

    /** Whether the file matches a checksum at its end. */
    boolean verified;

    /** The last WAL entry that the tree has; 0 if that isn't known. */
    long appliedIndex;

    long appliedTerm;
    long compacted;
    long revision = 1;
    long pages;
    long unreadablePages;
    StoreReader.Size size = new StoreReader.Size(0, 0);

    /** The rows of the tree, in the order of their revisions. */
    int firstRow;

    int endRow;

    Database() {
        lost.add(0, Ranges.END);
    }

    boolean whole() {
        return wholeFrom(0);
    }

    boolean wholeFrom(long first) {
        return !lost.overlaps(first, Ranges.END);
    }
}
