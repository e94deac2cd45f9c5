package io.jarnetes.etcd.storage.wal;

import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads successive segments and collects their contents. */
final class WalReader {
    /**
     * Distinguishes member ids from terms: ids are 64 bits of a hash, and no cluster ever reaches
     * such a high term.
     */
    private static final long LEAST_MEMBER_ID = 1L << 40;

    /** Stands for the term of a start that needs no record of a snapshot. */
    static final long ANY_TERM = -1;

    private final List<DiskFile> files;
    private final WalSnapshot from;
    private final Crc32cChain crc = new Crc32cChain();
    private final List<WalSnapshot> snapshots = new ArrayList<>();
    private final ArrayList<Entry> entries = new ArrayList<>();
    private byte @Nullable [] metadata;
    private HardState state = HardState.EMPTY;
    private boolean found;

    /** The entry at the snapshot's index has another term, so the snapshot came from a leader. */
    private boolean conflicts;

    /** The entries are the rest of a log that the snapshot has replaced. */
    private boolean replaced;

    private long lastIndex;
    private long end;
    private boolean tailEmpty;
    private @Nullable String torn;

    WalReader(List<DiskFile> files, WalSnapshot from) {
        this.files = files;
        this.from = from;
        this.found = from.term() == ANY_TERM;
    }

    /** Reads to the end, or to an unfinished write. */
    WalReader run() {
        for (int i = 0; i < files.size(); i++) {
            segment(files.get(i), i == files.size() - 1);
        }
        return this;
    }

    private void segment(DiskFile file, boolean last) {
        RecordReader reader = new RecordReader(file, last, crc);
        tailEmpty = true;
        while (true) {
            switch (reader.next()) {
                case RecordReader.Found(Record record) -> {
                    tailEmpty &= record.type() == Frame.CRC;
                    try {
                        take(reader, record);
                    } catch (Proto.MalformedException e) {
                        throw corrupt(file, record, e.getMessage());
                    }
                }
                case RecordReader.End(long offset) -> {
                    end = offset;
                    return;
                }
                case RecordReader.Torn(long offset, String reason) -> {
                    end = offset;
                    torn = file.path() + ": torn at offset " + offset + ": " + reason;
                    return;
                }
            }
        }
    }

    private void take(RecordReader reader, Record record) {
        switch (record.type()) {
            case Frame.METADATA -> {
                byte[] data = Proto.copy(record.data());
                if (metadata != null && !Arrays.equals(metadata, data)) {
                    throw new Proto.MalformedException(
                            "its metadata is that of another member than before");
                }
                metadata = data;
            }
            case Frame.ENTRY -> entry(Codec.entry(record.data(), from.index()));
            case Frame.STATE -> state(Codec.hardState(record.data()));
            case Frame.SNAPSHOT -> snapshot(Codec.snapshot(record.data()));
            case Frame.CRC -> {}
            default -> throw reader.corrupt("unknown record type " + record.type());
        }
    }

    /**
     * Takes a hard state, after checking that it is one. The CRC doesn't cover a record's type, so
     * a flipped bit can turn an entry into a state, or a state into an entry. Raft's rules for
     * terms reveal this.
     */
    private void state(HardState next) {
        if (next.term() < state.term() || next.term() == 0) {
            throw new Proto.MalformedException(
                    "a hard state of term " + next.term() + " after one of term " + state.term());
        }
        state = next;
    }

    private void entry(Entry entry) {
        if (isEmptyChange(entry)) {
            throw new Proto.MalformedException("an empty membership change");
        }
        lastIndex = entry.index();
        if (entry.index() <= from.index()) {
            // This entry also replaced all later ones. Upstream keeps the later ones, and may so
            // end up with entries of an old term after a snapshot of a newer term.
            entries.clear();
            conflicts = entry.index() == from.index() && entry.term() != from.term();
            replaced = false;
            return;
        }
        long place = entry.index() - from.index() - 1;
        if (place > entries.size()) {
            throw new Proto.MalformedException(
                    "entry "
                            + entry.index()
                            + " follows entry "
                            + (from.index() + entries.size())
                            + ": entries are missing");
        }
        if (place < entries.size()
                && entry.index() <= state.commit()
                && entry.term() != entries.get((int) place).term()) {
            throw new Proto.MalformedException(
                    "entry " + entry.index() + " would replace a committed entry");
        }
        // A new leader may have replaced uncommitted entries.
        entries.subList((int) place, entries.size()).clear();
        entries.add(entry);
        replaced &= place > 0;
    }

    /**
     * Whether a conf change has no data although it must have some. Only a change that leaves a
     * joint configuration is empty. A hard state of term 1 or 2 that is misread as an entry also
     * looks like an empty change; its vote is then in the place of the entry's term, and is either
     * 0 or a member's id.
     */
    static boolean isEmptyChange(Entry entry) {
        boolean leavesJoint =
                entry.type() == EntryType.CONF_CHANGE_V2
                        && entry.term() > 0
                        && entry.term() < LEAST_MEMBER_ID;
        return entry.type() != EntryType.NORMAL && entry.data().length == 0 && !leavesJoint;
    }

    private void snapshot(WalSnapshot snapshot) {
        snapshots.add(snapshot);
        if (snapshot.index() == from.index() && from.term() != ANY_TERM) {
            if (snapshot.term() != from.term()) {
                throw new Proto.MalformedException(
                        "the snapshot at "
                                + snapshot.index()
                                + " is of term "
                                + snapshot.term()
                                + ", not "
                                + from.term());
            }
            found = true;
            replaced = conflicts;
        }
    }

    private static CorruptFileException corrupt(
            DiskFile file, Record record, @Nullable String found) {
        return new CorruptFileException(
                file.path(), record.offset(), String.valueOf(found), RecordReader.ADVICE);
    }

    WalContents contents() {
        DiskFile file = files.getFirst();
        byte[] known = metadata;
        if (known == null) {
            throw new CorruptFileException(
                    file.path(), 0, "the log has no metadata", RecordReader.ADVICE);
        }
        if (!found) {
            throw new CorruptFileException(
                    file.path(),
                    0,
                    "the log has no record of the snapshot at " + from.index(),
                    RecordReader.ADVICE);
        }
        return new WalContents(known, state, replaced ? List.of() : entries, torn);
    }

    HardState hardState() {
        return state;
    }

    List<WalSnapshot> snapshots() {
        return snapshots;
    }

    /** The offset of the next record in the last segment. */
    long end() {
        return end;
    }

    /** Whether the last segment lacks even the metadata that every segment begins with. */
    boolean tailEmpty() {
        return tailEmpty;
    }

    boolean torn() {
        return torn != null;
    }

    /** The index of the last entry that was written, even if it lies before the snapshot. */
    long lastIndex() {
        return lastIndex;
    }

    int crc() {
        return crc.value();
    }
}
