package io.jarnetes.etcd.storage.backend;

import io.jarnetes.etcd.storage.bbolt.Db;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The db file, with batched commits: changes are collected in memory, where reads already see them,
 * and are written to the file together.
 *
 * <p>The owner of the apply thread calls {@link #applied} after each entry and, when {@link
 * #commitDue} says so, {@link #freeze} between two entries; the frozen batch may be written by
 * another thread, one at a time, while changes go on.
 */
public final class Backend implements AutoCloseable {
    /** A frozen batch, to be written and synced. */
    public interface Commit {
        /** Writes and syncs it. After a failure the member must stop; it is never retried. */
        void run();
    }

    /** A snapshot of the file as of one commit. */
    public interface Snapshot extends AutoCloseable {
        /** How many bytes {@link #writeTo} writes. */
        long size();

        /** Writes the whole file. */
        void writeTo(WritableByteChannel target);

        /**
         * Reads the file's bytes from {@code position} on, until the buffer is full or the file
         * ends.
         */
        void read(long position, ByteBuffer target);

        @Override
        void close();
    }

    private record State(FileRef file, @Nullable Batch committing, Batch current) {}

    private final BackendOptions options;
    // Guards changes to the state and the current batch. Never held while the file is written.
    private final Object lock = new Object();
    // Held while the file is written or replaced.
    private final Object fileLock = new Object();
    // The snapshots that views may still use, oldest first.
    private final Queue<FileRef> opened = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private volatile OpenFile open;
    private volatile State state;
    private volatile boolean closed;
    private long appliedIndex;
    private long appliedTerm;
    private long savedIndex;
    private long firstChangeNanos;
    private boolean urgent;
    private volatile @Nullable Throwable failure;

    private Backend(BackendFile file, BackendOptions options) {
        this.options = options;
        this.open = new OpenFile(file);
        this.state = new State(fresh(open), null, new Batch());
        this.appliedIndex = readNumber(Meta.CONSISTENT_INDEX);
        this.appliedTerm = readNumber(Meta.TERM);
        this.savedIndex = appliedIndex;
    }

    /** Opens the file at {@code path}, or creates it. */
    public static Backend open(Disk disk, Path path, Options bboltOptions, BackendOptions options) {
        return over(BboltFile.open(disk, path, bboltOptions), options);
    }

    /**
     * Checks a received database before it replaces the present one.
     *
     * @param index the entry up to which it must hold all changes, at least
     * @throws CorruptFileException if it is damaged or older
     */
    public static void requireSound(Disk disk, Path path, Options bboltOptions, long index) {
        Options reading = bboltOptions.withReadOnly(true);
        try (Db db = Db.open(disk, path, reading)) {
            List<String> problems = db.check();
            if (!problems.isEmpty()) {
                throw notReceived(path, problems.getFirst());
            }
        }
        try (Backend received = open(disk, path, reading, BackendOptions.defaults())) {
            if (received.consistentIndex() < index) {
                throw notReceived(
                        path,
                        "it holds entries up to "
                                + received.consistentIndex()
                                + ", the snapshot is at "
                                + index);
            }
        }
    }

    private static CorruptFileException notReceived(Path path, String found) {
        return new CorruptFileException(
                path,
                0,
                found,
                "move it aside with the .snap file of the same index, and let the member get"
                        + " the snapshot from its cluster again");
    }

    /** A backend over any kind of file; it closes the file. */
    public static Backend over(BackendFile file, BackendOptions options) {
        return new Backend(file, options);
    }

    private long readNumber(String name) {
        Long stored = get(Bucket.META, Meta.key(name), Meta::number);
        return stored == null ? 0 : stored;
    }

    /** Stores a pair. */
    public void put(Bucket bucket, byte[] key, byte[] value) {
        synchronized (lock) {
            noteChange();
            state.current().put(bucket, key, value);
        }
    }

    /** Deletes a pair, if there is one. */
    public void delete(Bucket bucket, byte[] key) {
        synchronized (lock) {
            noteChange();
            state.current().delete(bucket, key);
        }
    }

    private void noteChange() {
        if (pendingLocked() == 0) {
            firstChangeNanos = options.nanoTime().getAsLong();
        }
    }

    /** One value as of now, uncommitted changes included. */
    public byte @Nullable [] get(Bucket bucket, byte[] key) {
        try (View view = view()) {
            return view.get(bucket, key);
        }
    }

    /** One value as of now, decoded; null when there is none. See {@link View#get}. */
    public <T> @Nullable T get(Bucket bucket, byte[] key, Function<byte[], T> decoder) {
        try (View view = view()) {
            return view.get(bucket, key, decoder);
        }
    }

    /**
     * Opens a view of the present contents.
     *
     * @throws IllegalStateException once the backend is closed
     */
    public View view() {
        while (!closed) {
            State now = state;
            if (now.file().acquire()) {
                return new View(now.file(), now.committing(), now.current());
            }
        }
        throw new IllegalStateException("the database is closed; its member has stopped");
    }

    /**
     * Returns a condition that becomes true when all views that are open now have closed and
     * another commit has replaced the snapshot of the file that they use. Also call {@link
     * #requestCommit}; otherwise there may never be another commit.
     */
    public BooleanSupplier viewsGone() {
        long last = state.file().number();
        return () -> {
            FileRef oldest = opened.peek();
            while (oldest != null && oldest.closed()) {
                opened.remove(oldest);
                oldest = opened.peek();
            }
            return oldest == null || oldest.number() > last;
        };
    }

    private FileRef fresh(OpenFile file) {
        FileRef ref = file.snapshot(lastNumber.incrementAndGet());
        opened.removeIf(FileRef::closed);
        opened.add(ref);
        return ref;
    }

    /** Notes the last applied entry; its index and term are stored with the next commit. */
    public void applied(long index, long term) {
        synchronized (lock) {
            noteChange();
            appliedIndex = index;
            appliedTerm = term;
        }
    }

    /** The index of the last applied entry, read from the file at open; 0 before any. */
    public long consistentIndex() {
        synchronized (lock) {
            return appliedIndex;
        }
    }

    /** The term of {@link #consistentIndex}; 0 in files of etcd 3.4. */
    public long consistentTerm() {
        synchronized (lock) {
            return appliedTerm;
        }
    }

    /** The index up to which the file holds all changes once the frozen batch is written. */
    public long savedIndex() {
        synchronized (lock) {
            return savedIndex;
        }
    }

    /** How many changes wait for a commit. */
    public int pending() {
        synchronized (lock) {
            return pendingLocked();
        }
    }

    private int pendingLocked() {
        return state.current().changes() + (appliedIndex > savedIndex ? 1 : 0);
    }

    /** Makes the next commit due at once. */
    public void requestCommit() {
        synchronized (lock) {
            urgent = true;
        }
    }

    /** Whether a batch is full or old enough, and no other is being written. */
    public boolean commitDue(long nanoTime) {
        synchronized (lock) {
            int waiting = pendingLocked();
            if (state.committing() != null || (waiting == 0 && !urgent)) {
                return false;
            }
            return urgent
                    || waiting >= options.batchLimit()
                    || nanoTime - firstChangeNanos >= options.batchIntervalNanos();
        }
    }

    /**
     * Freezes the waiting changes; to be called between two entries. Returns null if there are
     * none, if another batch is still being written, if this member's log hasn't synced the applied
     * entry yet, or if the file was opened read-only.
     */
    public @Nullable Commit freeze() {
        synchronized (lock) {
            if (state.committing() != null
                    || !open.file().writable()
                    || (pendingLocked() == 0 && !urgent)
                    || (appliedIndex > savedIndex
                            && appliedIndex > options.syncedIndex().getAsLong())) {
                return null;
            }
            Batch frozen = state.current();
            if (appliedIndex > savedIndex) {
                frozen.put(Bucket.META, Meta.key(Meta.CONSISTENT_INDEX), Meta.bytes(appliedIndex));
                if (appliedTerm > 0) {
                    frozen.put(Bucket.META, Meta.key(Meta.TERM), Meta.bytes(appliedTerm));
                }
            }
            savedIndex = appliedIndex;
            urgent = false;
            state = new State(state.file(), frozen, new Batch());
            return () -> write(frozen);
        }
    }

    private void write(Batch frozen) {
        synchronized (fileLock) {
            if (state.committing() != frozen) {
                return; // close() came first
            }
            try {
                open.file().commit(frozen::writeTo);
            } catch (RuntimeException | Error e) {
                failure = e;
                throw e;
            }
            FileRef fresh = fresh(open);
            FileRef old;
            synchronized (lock) {
                old = state.file();
                state = new State(fresh, null, state.current());
            }
            old.release();
        }
    }

    /**
     * Freezes and writes the waiting changes at once. To be called on the apply thread, or while
     * nothing is applied.
     *
     * @return whether no change is left uncommitted, including those that another thread is
     *     writing; {@link #freeze} gives the possible reasons
     * @throws IllegalStateException if an earlier commit failed, because no later one can succeed
     */
    public boolean commit() {
        Throwable before = failure;
        if (before != null) {
            throw new IllegalStateException("an earlier commit failed; stop the member", before);
        }
        Commit commit = freeze();
        if (commit != null) {
            commit.run();
        }
        synchronized (lock) {
            return pendingLocked() == 0 && state.committing() == null;
        }
    }

    /** The file's size in bytes. */
    public long size() {
        return open.file().size();
    }

    /** The file's size without its free pages, in bytes. */
    public long sizeInUse() {
        return open.file().sizeInUse();
    }

    /**
     * CRC-32C over all buckets at the last commit, for Maintenance.Hash. The applied index, its
     * term and the storage version are left out.
     */
    public int hash() {
        FileRef file = pin();
        try {
            BackendHash hash = new BackendHash();
            file.reader().scanAll(hash);
            return hash.value();
        } finally {
            file.release();
        }
    }

    /** A snapshot as of the last commit. */
    public Snapshot snapshot() {
        return new PinnedSnapshot(pin());
    }

    /**
     * A separate snapshot that {@link #viewsGone} ignores, so that compactions don't wait for it.
     */
    private FileRef pin() {
        synchronized (lock) {
            return open.snapshot(0);
        }
    }

    /** Rewrites the file without its free pages. Reads and changes go on; commits wait. */
    public void defrag() {
        synchronized (fileLock) {
            OpenFile before = open;
            OpenFile after = new OpenFile(before.file().defragmented());
            FileRef fresh = fresh(after);
            FileRef old;
            synchronized (lock) {
                old = state.file();
                open = after;
                state = new State(fresh, state.committing(), state.current());
            }
            old.release();
            before.retire();
        }
    }

    /**
     * Commits what can be committed and closes the file, which stays open for readers until they
     * are done.
     */
    @Override
    public void close() {
        synchronized (fileLock) {
            if (failure == null) {
                // The thread that was given this batch may not have begun.
                Batch frozen = state.committing();
                if (frozen != null) {
                    write(frozen);
                }
                commit();
            }
            closeWithoutCommit();
        }
    }

    /** Leaves the file as a killed process would: the next start replays the rest from the log. */
    public void closeWithoutCommit() {
        synchronized (fileLock) {
            closed = true;
            state.file().release();
            open.retire();
        }
    }
}
