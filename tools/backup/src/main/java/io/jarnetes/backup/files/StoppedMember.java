package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A database, and the committed entries of its WAL that it lacks. A snapshot has none. */
record StoppedMember(BackupFile file, LogReplay log) {

    static StoppedMember read(Contents.Found found, Contents contents, Steps steps) {
        contents.failure(found)
                .ifPresent(failure -> {
                    throw failure;
                });
        if (found.database() == null) {
            throw new DamageException(
                    found.name() + " has only etcd's WAL, without the database member/snap/db");
        }
        String name = found.name() + (contents.snapshots.contains(found) ? "" : "/snap/db");
        BackupFile file = new BackupFile(name, found.database(), steps);
        try (Backend database = file.open()) {
            Path wal = found.wal();
            return new StoppedMember(
                    file, wal == null ? new LogReplay(List.of(), 0) : log(found, wal, database));
        } catch (RuntimeException e) {
            throw file.explain(e);
        }
    }

    private static LogReplay log(Contents.Found found, Path wal, Backend database) {
        try {
            return LogReplay.read(wal, database);
        } catch (DiskException e) {
            // The members are read from the database, which may be what is damaged.
            if (!e.file().startsWith(wal.toString())) {
                throw e;
            }
            String why =
                    e instanceof CorruptFileException corrupt
                            ? "it is damaged: " + corrupt.found()
                            : e.getMessage();
            String text =
                    "the WAL in %s/wal can't be read (%s); %s %s/snap/db to open the database without its last entries"
                            .formatted(
                                    found.name(),
                                    why,
                                    found.packed() ? "unpack" : "name",
                                    found.name());
            throw e.getCause() instanceof AccessDeniedException
                    ? new InspectException(text, e)
                    : new DamageException(text);
        }
    }

    /** Reads the keys and checks the checksum side by side, because both read the whole file. */
    SnapshotReader index(Steps steps) {
        CompletableFuture<SnapshotReader> store =
                CompletableFuture.supplyAsync(
                        () -> SnapshotReader.open(file.database(), log::applyTo),
                        task -> Thread.ofPlatform().daemon().start(task));
        try {
            if (file.hasWrongHash()) {
                throw DamageException.damaged(
                        file.name(), "its contents don't match the SHA-256 checksum at its end");
            }
            steps.begin("Reading the keys of " + file.name());
            return store.join();
        } catch (CompletionException e) {
            throw file.explain(Objects.requireNonNull(e.getCause()));
        } catch (InspectException | DamageException e) {
            store.thenAccept(SnapshotReader::close).exceptionally(_ -> null).join();
            throw e;
        }
    }
}
