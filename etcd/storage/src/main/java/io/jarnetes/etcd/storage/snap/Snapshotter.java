package io.jarnetes.etcd.storage.snap;

import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import io.jarnetes.etcd.storage.disk.OpenMode;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code .snap} and {@code .snap.db} files of {@code member/snap}. */
public final class Snapshotter {
    private static final String SNAP = ".snap";
    private static final Pattern DATABASE = Pattern.compile("([0-9a-f]{1,16})\\.snap\\.db");
    private static final long LARGEST_FILE_BYTES = 1L << 30;
    // Files up to this size may be read into memory without a check.
    private static final long SMALL_FILE_BYTES = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private final Consumer<DiskException> onBroken;

    /** Works in {@code directory}, which must exist. */
    public Snapshotter(Disk disk, Path directory) {
        this(disk, directory, _ -> {});
    }

    /**
     * Works in {@code directory}, which must exist.
     *
     * @param onBroken called for each damaged file that was renamed, and each left-over that can't
     *     be deleted, so that the member can log it
     */
    public Snapshotter(Disk disk, Path directory, Consumer<DiskException> onBroken) {
        this.disk = disk;
        this.directory = directory;
        this.onBroken = onBroken;
    }

    /** Writes {@code <term>-<index>.snap}, durably; an empty snapshot is not written. */
    public void save(Snapshot snapshot) {
        if (snapshot.isEmpty()) {
            return;
        }
        String name =
                "%016x-%016x".formatted(snapshot.metadata().term(), snapshot.metadata().index());
        Path aside = directory.resolve("tmp." + name);
        disk.delete(aside);
        try (DiskFile file = disk.open(aside, OpenMode.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(SnapFile.encode(snapshot)), 0);
            file.sync();
        }
        disk.rename(aside, directory.resolve(name + SNAP));
        disk.syncDirectory(directory);
    }

    /** The newest valid snapshot. Damaged and unreadable files are renamed to {@code .broken}. */
    public Optional<Snapshot> load() {
        return newest(_ -> true);
    }

    /** The newest valid snapshot that the log has a record of ({@code Wal.validSnapshots}). */
    public Optional<Snapshot> loadNewestAvailable(List<WalSnapshot> walSnapshots) {
        return newest(snapshot ->
                walSnapshots.stream()
                        .anyMatch(known ->
                                known.isAt(
                                        snapshot.metadata().index(), snapshot.metadata().term())));
    }

    private Optional<Snapshot> newest(Predicate<Snapshot> wanted) {
        for (String name : names()) {
            Path path = directory.resolve(name);
            try {
                Snapshot snapshot = read(disk, path);
                if (wanted.test(snapshot)) {
                    return Optional.of(snapshot);
                }
            } catch (DiskException e) {
                disk.rename(path, directory.resolve(name + ".broken"));
                disk.syncDirectory(directory);
                onBroken.accept(e);
            }
        }
        return Optional.empty();
    }

    /**
     * The names of the snapshots, newest first. Sorting by name works because term and index are
     * padded with zeros.
     */
    private List<String> names() {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(SNAP))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /**
     * Reads one file.
     *
     * @throws CorruptFileException if it isn't a valid snapshot
     */
    public static Snapshot read(Disk disk, Path path) {
        try (DiskFile file = disk.open(path, OpenMode.READ)) {
            long size = file.size();
            if (size > LARGEST_FILE_BYTES) {
                throw new CorruptFileException(
                        path,
                        LARGEST_FILE_BYTES,
                        "a snapshot of " + size + " bytes is too large",
                        SnapFile.ADVICE);
            }
            if (size > SMALL_FILE_BYTES) {
                SnapFile.requireSound(file);
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) size);
            file.read(bytes, 0);
            return SnapFile.decode(path, bytes.flip());
        }
    }

    /**
     * The path of the database that came with the snapshot at {@code index}: {@code
     * <index>.snap.db}.
     */
    public Path databasePath(long index) {
        return directory.resolve("%016x.snap.db".formatted(index));
    }

    /** The path of a database that is still being received: {@code tmp<number>}. */
    public Path temporaryPath(long number) {
        return directory.resolve("tmp" + number);
    }

    /**
     * Gives a received database its final name; it must be written and synced. If a file with that
     * name exists, that one is kept.
     */
    public void publishDatabase(Path temporary, long index) {
        Path path = databasePath(index);
        if (disk.exists(path)) {
            disk.delete(temporary);
        } else {
            disk.rename(temporary, path);
        }
        disk.syncDirectory(directory);
    }

    /**
     * Deletes received databases older than {@code index}.
     *
     * @return the names that were deleted
     */
    public List<String> releaseDatabases(long index) {
        List<String> old = disk.list(directory).stream().filter(n -> isBefore(n, index)).toList();
        old.forEach(name -> disk.delete(directory.resolve(name)));
        return old;
    }

    private static boolean isBefore(String name, long index) {
        Matcher database = DATABASE.matcher(name);
        return database.matches()
                && Long.compareUnsigned(Long.parseUnsignedLong(database.group(1), 16), index) < 0;
    }

    /**
     * Deletes files that crashes left behind: partly received databases, and files that hadn't got
     * their final name. To be called only at start, because a file that is just being received
     * looks the same.
     *
     * @return the names that were deleted
     */
    public List<String> deleteLeftOvers() {
        List<String> deleted = new ArrayList<>();
        for (String name : disk.list(directory)) {
            if (name.startsWith("db.tmp") || name.startsWith("tmp")) {
                try {
                    disk.delete(directory.resolve(name));
                    deleted.add(name);
                } catch (DiskException e) {
                    // It only takes up space.
                    onBroken.accept(e);
                }
            }
        }
        return deleted;
    }

    /**
     * Deletes the oldest {@code .snap} files until {@code keep} are left. The one at {@code index}
     * is always kept. A crash may have left files of newer snapshots that the log has no record of;
     * they sort after it, but a member can't start from them.
     *
     * @param index the index of the snapshot that the member would start from now
     * @return the names that were deleted
     */
    public List<String> purge(int keep, long index) {
        String present = "-%016x%s".formatted(index, SNAP);
        List<String> others = names().stream().filter(name -> !name.endsWith(present)).toList();
        List<String> old = others.subList(Math.min(keep - 1, others.size()), others.size());
        old.forEach(name -> disk.delete(directory.resolve(name)));
        return List.copyOf(old);
    }
}
