package io.jarnetes.launcher.backup;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.reader.SnapshotReader;
import io.jarnetes.launcher.text.UserException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a snapshot (also packed as gzip or zip), of a member's db file, of a stopped member's
 * data directory, or of a stopped cluster of {@code up}.
 */
public final class Backup implements AutoCloseable {
    private final TemporaryFolder folder;
    private final SnapshotReader store;
    private final @Nullable Path encryption;

    private Backup(TemporaryFolder folder, SnapshotReader store, @Nullable Path encryption) {
        this.folder = folder;
        this.store = store;
        this.encryption = encryption;
    }

    /**
     * Shows its progress on standard error, and gives up at Ctrl-C.
     *
     * @throws UserException if the source is missing, cut, damaged, in use or of another kind
     */
    public static Backup open(Path source, Invocation invocation) {
        TemporaryFolder folder = new TemporaryFolder(invocation.env());
        try (Steps steps = new Steps(invocation)) {
            steps.begin("Reading " + source);
            return Files.isDirectory(source)
                    ? directory(source, folder, steps)
                    : file(source, folder, steps);
        } catch (RuntimeException | Error e) {
            folder.close();
            throw e;
        }
    }

    private static Backup file(Path source, TemporaryFolder folder, Steps steps) {
        BackupFile file = unpacked(source, folder, steps);
        Path encryption = file.entry(BackupFile.ENCRYPTION);
        file.checkHash();
        return new Backup(folder, index(file, (_, _, _) -> {}, steps), encryption);
    }

    private static Backup directory(Path source, TemporaryFolder folder, Steps steps) {
        StoppedMember member = StoppedMember.newest(source, db -> unpacked(db, folder, steps));
        return new Backup(
                folder,
                index(member.file(), member.log()::applyTo, steps),
                StoppedMember.encryption(source));
    }

    private static BackupFile unpacked(Path source, TemporaryFolder folder, Steps steps) {
        BackupFile file = new BackupFile(source, folder, steps, Unpacker.LIMIT_BYTES);
        file.unpack();
        return file;
    }

    private static SnapshotReader index(
            BackupFile file, SnapshotReader.Replay replay, Steps steps) {
        steps.begin("Reading the keys");
        try {
            return SnapshotReader.open(file.database(), replay);
        } catch (RuntimeException e) {
            throw file.explain(e);
        }
    }

    /** Closed with this backup. */
    public SnapshotReader store() {
        return store;
    }

    /** The API server's encryption configuration, if the backup has it. */
    public @Nullable Path encryption() {
        return encryption;
    }

    @Override
    public void close() {
        try (folder) {
            store.close();
        }
    }
}
