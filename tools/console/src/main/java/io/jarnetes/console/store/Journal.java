package io.jarnetes.console.store;

import io.jarnetes.backup.writes.Requests;
import io.jarnetes.backup.writes.Write;
import io.jarnetes.etcd.access.reader.KeyChange;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The latest writes, without a gap. The newest of them keep their values, because API servers
 * compact etcd's history after five minutes, when a class may still be discussing it.
 */
final class Journal {
    static final int MAX_WRITES = 20_000;

    private static final long MAX_NAME_CHARS = 8 << 20;
    private static final long MAX_VALUE_BYTES = 16 << 20;

    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Deque<Entry> withValues = new ArrayDeque<>();
    private final double share;
    private long nameChars;
    private long valueBytes;
    private long base;
    private long head;

    /** A change with its description. */
    static final class Entry {
        KeyChange change;
        Write write;

        Entry(KeyChange change, Write write) {
            this.change = change;
            this.write = write;
        }

        long revision() {
            return write.revision();
        }

        String key() {
            return change.after().key();
        }

        /** Keeps the answer, because the record of requests may be shorter than the journal. */
        Write confirmedBy(Requests requests) {
            write = write.confirmedBy(requests);
            return write;
        }

        private long nameChars() {
            return 3L * write.key().length()
                    + write.changed().stream().mapToInt(String::length).sum();
        }
    }

    /**
     * @param share of the limits, up to 1
     */
    Journal(long base, double share) {
        this.share = share;
        this.base = base;
        this.head = base;
    }

    void add(Entry entry) {
        entries.add(entry);
        withValues.add(entry);
        nameChars += entry.nameChars();
        valueBytes += entry.change.valueBytes();
        head = entry.revision();
        while (entries.size() > MAX_WRITES * share || nameChars > MAX_NAME_CHARS * share) {
            Entry oldest = entries.remove();
            nameChars -= oldest.nameChars();
            base = oldest.revision();
        }
        while (valueBytes > MAX_VALUE_BYTES * share || withValues.size() > entries.size()) {
            Entry oldest = withValues.remove();
            valueBytes -= oldest.change.valueBytes();
            oldest.change = oldest.change.withoutValues();
        }
    }

    void skipTo(long revision) {
        head = revision;
    }

    /** All writes after this revision and up to {@link #head} are here. */
    long base() {
        return base;
    }

    long head() {
        return head;
    }

    Deque<Entry> newestFirst() {
        return entries.reversed();
    }
}
