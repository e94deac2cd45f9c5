package io.jarnetes.inspect.backup;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.reader.SnapshotReader;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.TemporaryFolder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a snapshot (also packed as gzip or zip), of a member's db file, of a stopped member's
 * data directory, or of a stopped cluster of {@code up}.
 */
public final class Backup implements AutoCloseable {
    private final Path source;
    private final TemporaryFolder folder;
    private final BackupFile file;
    private final @Nullable LogReplay log;
    private final SnapshotReader store;
    private final @Nullable Path encryption;

    private Backup(
            Path source,
            TemporaryFolder folder,
            BackupFile file,
            @Nullable LogReplay log,
            SnapshotReader store,
            @Nullable Path encryption) {
        this.source = source;
        this.folder = folder;
        this.file = file;
        this.log = log;
        this.store = store;
        this.encryption = encryption;
    }

    /**
     * Shows its progress on standard error, and gives up at Ctrl-C.
     *
     * @param keys the encryption configuration that belongs to a directory, if it is known
     * @throws InspectException if the source is missing, cut, damaged, in use or of another kind
     */
    public static Backup open(Path source, @Nullable Path keys, Invocation invocation) {
        TemporaryFolder folder = new TemporaryFolder(invocation.env());
        try (Steps steps = new Steps(invocation)) {
            steps.begin("Reading " + source);
            return Files.isDirectory(source)
                    ? directory(source, keys, folder, steps)
                    : file(source, folder, steps);
        } catch (RuntimeException | Error e) {
            folder.close();
            throw e;
        }
    }

    private static Backup file(Path source, TemporaryFolder folder, Steps steps) {
        BackupFile file = unpacked(source, folder, steps);
        Path encryption = file.entry(BackupFile.ENCRYPTION);
        steps.begin("Reading " + source);
        // Both read the whole file, so they run side by side.
        CompletableFuture<SnapshotReader> store =
                CompletableFuture.supplyAsync(
                        () -> index(file, (_, _, _) -> {}),
                        task -> Thread.ofPlatform().daemon().start(task));
        try {
            file.checkHash();
            steps.begin("Reading the keys of " + source);
            return new Backup(source, folder, file, null, store.join(), encryption);
        } catch (CompletionException e) {
            throw file.explain(Objects.requireNonNull(e.getCause()));
        } catch (InspectException e) {
            store.thenAccept(SnapshotReader::close).exceptionally(_ -> null).join();
            throw e;
        }
    }

    private static Backup directory(
            Path source, @Nullable Path keys, TemporaryFolder folder, Steps steps) {
        StoppedMember member = StoppedMember.newest(source, db -> unpacked(db, folder, steps));
        return new Backup(
                source,
                folder,
                member.file(),
                member.log(),
                index(member.file(), member.log()::applyTo),
                keys);
    }

    private static BackupFile unpacked(Path source, TemporaryFolder folder, Steps steps) {
        BackupFile file = new BackupFile(source, folder, steps, Unpacker.LIMIT_BYTES);
        file.unpack();
        return file;
    }

    private static SnapshotReader index(BackupFile file, SnapshotReader.Replay replay) {
        try {
            return SnapshotReader.open(file.database(), replay);
        } catch (RuntimeException e) {
            throw file.explain(e);
        }
    }

    public Path source() {
        return source;
    }

    /** Closed with this backup. */
    public SnapshotReader store() {
        return store;
    }

    /** The API server's encryption configuration, if the backup has it. */
    public @Nullable Path encryption() {
        return encryption;
    }

    /** See {@link BackupFile#entry}. */
    public @Nullable Path entry(String name) {
        return file.entry(name);
    }

    /**
     * A db file with all that {@link #store} has, which lasts until this is closed. Call it once.
     */
    public Path database() {
        if (log == null || log.entries().isEmpty()) {
            return file.database();
        }
        Path copy = folder.newFile("replayed.db");
        try (OutputStream out = Files.newOutputStream(copy)) {
            Files.copy(file.database(), out);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
        try (Backend backend =
                Backend.open(Disk.real(), copy, Options.DEFAULTS, BackendOptions.defaults())) {
            Lessor lessor = Lessor.open(backend, 1, System::nanoTime);
            log.applyTo(backend, Mvcc.open(backend, lessor), lessor);
            backend.commit();
        }
        return copy;
    }

    @Override
    public void close() {
        try (folder) {
            store.close();
        }
    }
}
