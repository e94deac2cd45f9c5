package io.jarnetes.etcd.storage.wal;

import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import io.jarnetes.etcd.storage.disk.OpenMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A log that is open for appending. */
public final class Wal implements AutoCloseable {
    private final Segments segments;
    private final WalOptions options;
    private final byte[] metadata;
    private final RecordWriter writer;
    private HardState state;
    private long lastIndex;
    private boolean failed;

    private Wal(
            Segments segments,
            WalOptions options,
            byte[] metadata,
            RecordWriter writer,
            HardState state,
            long lastIndex) {
        this.segments = segments;
        this.options = options;
        this.metadata = metadata;
        this.writer = writer;
        this.state = state;
        this.lastIndex = lastIndex;
    }

    /**
     * A log that was read and is open for appending.
     *
     * @param wal ready for {@link Wal#save}
     * @param contents what it held after the snapshot
     */
    public record Opened(Wal wal, WalContents contents) {}

    /** Whether there is a log in the directory. */
    public static boolean exists(Disk disk, Path directory) {
        return !SegmentName.list(disk, directory).isEmpty();
    }

    /** What the log was created with; reads only its first records, and takes no lock. */
    public static byte[] metadata(Disk disk, Path directory) {
        List<SegmentName> names = SegmentName.list(disk, directory);
        if (names.isEmpty()) {
            throw new DiskException(directory, "there is no log here");
        }
        try (DiskFile file =
                disk.open(directory.resolve(names.getFirst().fileName()), OpenMode.READ)) {
            RecordReader reader = new RecordReader(file, true, new Crc32cChain());
            while (reader.next() instanceof RecordReader.Found(Record record)) {
                if (record.type() == Frame.METADATA) {
                    return Proto.copy(record.data());
                }
            }
            throw reader.corrupt("the log has no metadata");
        }
    }

    /** Creates a log that starts at entry 1; the directory must not contain one. */
    public static Wal create(Disk disk, Path directory, byte[] metadata, WalOptions options) {
        if (exists(disk, directory)) {
            throw new DiskException(
                    directory, "there is already a log here, which won't be replaced");
        }
        // The log is created in a temporary directory and then renamed, so that it never appears
        // without its first records.
        Path aside = directory.resolveSibling(directory.getFileName() + ".tmp");
        disk.deleteDirectory(aside);
        disk.createDirectories(aside);
        SegmentName name = new SegmentName(0, 0);
        RecordWriter writer;
        try (DiskFile file = Segments.create(disk, aside.resolve(name.fileName()), options)) {
            writer = new RecordWriter(file, 0, 0);
            writer.addCrc();
            writer.add(Frame.METADATA, metadata);
            writer.add(Frame.SNAPSHOT, Codec.encode(WalSnapshot.BEGINNING));
            writer.flush(options.segmentBytes());
            Segments.sync(file, options);
        }
        disk.syncDirectory(aside);
        deleteLeftOvers(disk, directory);
        disk.delete(directory);
        disk.rename(aside, directory);
        disk.syncDirectory(directory.toAbsolutePath().resolveSibling(""));
        Segments segments = new Segments(disk, directory, options);
        try {
            writer.reopened(segments.open(name));
            return new Wal(segments, options, metadata.clone(), writer, HardState.EMPTY, 0);
        } catch (RuntimeException e) {
            segments.close();
            throw e;
        }
    }

    /** Deletes what an earlier log has left beside its segments. Any other file is an error. */
    private static void deleteLeftOvers(Disk disk, Path directory) {
        for (String name : disk.list(directory)) {
            if (name.endsWith(".tmp") || name.endsWith(".broken")) {
                disk.delete(directory.resolve(name));
            }
        }
    }

    /**
     * Opens a log for appending, locks its segments, reads all that follows a snapshot, and cuts
     * off a torn tail.
     *
     * @throws io.jarnetes.etcd.storage.disk.CorruptFileException if anything but the tail is
     *     damaged
     * @throws io.jarnetes.etcd.storage.disk.FileLockedException if another member uses it
     * @throws io.jarnetes.etcd.storage.disk.MissingFileException if no segment contains the
     *     snapshot
     */
    public static Opened open(Disk disk, Path directory, WalSnapshot snapshot, WalOptions options) {
        Segments segments = new Segments(disk, directory, options);
        try {
            segments.openFrom(snapshot.index());
            WalReader reader = new WalReader(segments.files(), snapshot).run();
            WalContents contents = reader.contents();
            // Even without a torn tail, complete sectors of a lost write may follow the end. Clear
            // them, so that new records can't be followed by old ones.
            long end = reader.tailEmpty() ? 0 : reader.end();
            segments.clearTail(end, reader.torn());
            RecordWriter writer = new RecordWriter(segments.tail(), end, reader.crc());
            Wal wal =
                    new Wal(
                            segments,
                            options,
                            contents.metadata(),
                            writer,
                            contents.hardState(),
                            Math.max(reader.lastIndex(), snapshot.index()));
            if (reader.tailEmpty()) {
                wal.beginSegment(segments.tail());
            }
            return new Opened(wal, contents);
        } catch (RuntimeException e) {
            segments.close();
            throw e;
        }
    }

    /** Reads a log without locking or changing it, for tools. */
    public static WalContents read(Disk disk, Path directory, WalSnapshot snapshot) {
        return reading(disk, directory, snapshot.index(), snapshot).contents();
    }

    /** The same for all that follows an entry, at which there need not be a snapshot. */
    public static WalContents readAfter(Disk disk, Path directory, long index) {
        WalSnapshot from = new WalSnapshot(index, WalReader.ANY_TERM, null);
        return reading(disk, directory, index, from).contents();
    }

    private static WalReader reading(
            Disk disk, Path directory, long firstIndex, WalSnapshot snapshot) {
        List<DiskFile> files = new ArrayList<>();
        try {
            for (SegmentName name : SegmentName.from(disk, directory, firstIndex)) {
                files.add(disk.open(directory.resolve(name.fileName()), OpenMode.READ));
            }
            return new WalReader(files, snapshot).run();
        } finally {
            files.forEach(DiskFile::close);
        }
    }

    /**
     * The snapshot records that are covered by the last hard state's commit, oldest first: a member
     * may only start from these.
     */
    public static List<WalSnapshot> validSnapshots(Disk disk, Path directory) {
        return validSnapshotsFrom(disk, directory, 0);
    }

    /**
     * Like {@link #validSnapshots(Disk, Path)}, but skips the segments before the expected
     * snapshot, which can have hundreds of megabytes. If that snapshot has no valid record, all
     * segments are read.
     */
    public static List<WalSnapshot> validSnapshots(
            Disk disk, Path directory, WalSnapshot expected) {
        List<WalSnapshot> recent = validSnapshotsFrom(disk, directory, expected.index());
        boolean valid = recent.stream().anyMatch(s -> s.isAt(expected.index(), expected.term()));
        return valid || expected.index() == 0 ? recent : validSnapshots(disk, directory);
    }

    private static List<WalSnapshot> validSnapshotsFrom(Disk disk, Path directory, long index) {
        List<SegmentName> names = SegmentName.list(disk, directory);
        // Old segments are deleted from the front, so the one with this index may be gone. Entries
        // don't matter here, so none is kept.
        long first = names.isEmpty() ? 0 : Math.max(index, names.getFirst().index());
        List<WalSnapshot> all = new ArrayList<>();
        WalReader reader =
                reading(disk, directory, first, new WalSnapshot(Long.MAX_VALUE, 0, null));
        for (WalSnapshot snapshot : reader.snapshots()) {
            if (snapshot.index() <= reader.hardState().commit()) {
                all.add(snapshot);
            }
        }
        return List.copyOf(all);
    }

    /**
     * Appends the entries, then the hard state unless it is empty. Syncs if there are entries, or
     * if term or vote changed. Starts the next segment if this one has exceeded its size. Callers
     * should write many proposals with one call, because each call may cost a sync.
     */
    public void save(HardState hardState, List<Entry> entries) {
        if (hardState.isEmpty() && entries.isEmpty()) {
            return;
        }
        boolean mustSync =
                !entries.isEmpty()
                        || !hardState.isEmpty()
                                && (hardState.term() != state.term()
                                        || hardState.vote() != state.vote());
        attempt(() -> {
            entries.forEach(writer::add);
            if (!entries.isEmpty()) {
                lastIndex = entries.getLast().index();
            }
            if (!hardState.isEmpty()) {
                state = hardState;
                writer.add(hardState);
            }
            flush(mustSync);
        });
    }

    private void flush(boolean mustSync) {
        writer.flush(options.segmentBytes());
        if (writer.end() >= options.segmentBytes()) {
            cut();
        } else if (mustSync) {
            Segments.sync(segments.tail(), options);
        }
    }

    private void cut() {
        DiskFile full = segments.tail();
        full.truncate(writer.end());
        Segments.sync(full, options);
        DiskFile next = segments.newSpare();
        try (next) {
            beginSegment(next);
        }
        writer.reopened(segments.addSpare(next.path(), lastIndex + 1));
    }

    /** Writes the records that let a reader start at this segment. */
    private void beginSegment(DiskFile file) {
        writer.moveTo(file);
        writer.addCrc();
        writer.add(Frame.METADATA, metadata);
        if (!state.isEmpty()) {
            writer.add(state);
        }
        writer.flush(options.segmentBytes());
        Segments.sync(file, options);
    }

    /** Appends the record of a snapshot, and syncs. */
    public void saveSnapshot(WalSnapshot snapshot) {
        if (snapshot.index() > 0 && snapshot.confState() == null) {
            throw new IllegalArgumentException(
                    "a snapshot record after the first needs a ConfState");
        }
        attempt(() -> {
            writer.add(Frame.SNAPSHOT, Codec.encode(snapshot));
            // A snapshot from the leader may be ahead of all entries in this log.
            lastIndex = Math.max(lastIndex, snapshot.index());
            writer.flush(options.segmentBytes());
            Segments.sync(segments.tail(), options);
        });
    }

    /** Syncs records that were appended without a sync, such as a changed commit index. */
    public void sync() {
        attempt(() -> Segments.sync(segments.tail(), options));
    }

    private void attempt(Runnable step) {
        if (failed) {
            throw new DiskException(
                    segments.directory(), "an earlier append failed; restart the member");
        }
        // After a failed write or sync, the contents of the disk are unknown, so nothing more may
        // be appended.
        failed = true;
        step.run();
        failed = false;
    }

    /** Releases the locks of segments that contain only entries before {@code index}. */
    public void releaseLockTo(long index) {
        segments.releaseTo(index);
    }

    /**
     * Deletes released segments, oldest first, until {@code keep} segments are left or the next one
     * is still locked.
     *
     * @return the names that were deleted
     */
    public List<String> purge(int keep) {
        return segments.purge(keep);
    }

    /** Syncs and closes. */
    @Override
    public void close() {
        try {
            if (!failed) {
                sync();
            }
        } finally {
            segments.close();
        }
    }
}
