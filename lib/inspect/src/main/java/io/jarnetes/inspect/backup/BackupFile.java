package io.jarnetes.inspect.backup;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.etcd.ctl.reader.SnapshotReader;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.FileLockedException;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.TemporaryFolder;
import io.jarnetes.text.Digests;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** A snapshot or a member's db file, unpacked if it was packed, and checked. */
public final class BackupFile {
    /** The entries of a zip that {@code jarnetes snapshot save} has written. */
    public static final String DATABASE = "etcd.db";

    public static final String ENCRYPTION = "encryption.yaml";

    private static final int SHA_BYTES = 32;
    private static final int SECTOR_BYTES = 512;

    private final Path source;
    private final Unpacker unpacker;
    private final Steps steps;
    private FileKind kind = FileKind.BBOLT;
    private Path database;
    private long bytes;

    BackupFile(Path source, TemporaryFolder folder, Steps steps, long limitBytes) {
        this.source = source;
        this.steps = steps;
        this.unpacker = new Unpacker(source, folder, steps, limitBytes);
        this.database = source;
    }

    /** The database: the file itself, or a temporary copy. */
    public Path database() {
        return database;
    }

    /** Whether the database ends with its SHA-256, as a snapshot does. */
    public boolean hashed() {
        // Pages fill whole sectors, so the remaining bytes can only be the checksum.
        return bytes % SECTOR_BYTES == SHA_BYTES;
    }

    /** Unpacks a small entry of a zip into a temporary file; null if there is none. */
    public @Nullable Path entry(String name) {
        try {
            return kind == FileKind.ZIP ? unpacker.entry(name) : null;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Also checks everything that doesn't need the whole file to be read. */
    void unpack() {
        if (Files.exists(source) && !Files.isRegularFile(source)) {
            throw new InspectException(source + " is not a regular file");
        }
        try (InputStream in = Files.newInputStream(source)) {
            steps.expect(Files.size(source));
            kind = FileKind.of(in.readNBytes(FileKind.HEAD_BYTES));
            database =
                    switch (kind) {
                        case BBOLT -> source;
                        case GZIP -> unpacker.gzip();
                        case ZIP -> unpacker.zip();
                        case SQLITE, TAR, EMPTY, FOREIGN ->
                                throw new InspectException(source + " " + kind.refusal);
                    };
            bytes = Files.size(database);
            steps.expect(bytes);
        } catch (IOException e) {
            throw unreadable(e);
        }
        if (!hashed() && bytes % SECTOR_BYTES != 0) {
            throw cut();
        }
        try {
            SnapshotReader.database(database).close();
        } catch (DiskException e) {
            throw explain(e);
        }
    }

    void checkHash() {
        if (!hashed()) {
            return;
        }
        steps.begin("Checking " + source);
        MessageDigest digest = Digests.sha256();
        byte[] buffer = new byte[Unpacker.BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(database)) {
            for (long left = bytes - SHA_BYTES; left > 0; left -= buffer.length) {
                digest.update(
                        buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(buffer.length, left)));
                steps.reached(bytes - left, bytes);
            }
            if (!MessageDigest.isEqual(digest.digest(), in.readNBytes(SHA_BYTES))) {
                throw damaged("its contents don't match the SHA-256 checksum at its end");
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Says what a failure of etcd's storage means for this file. */
    InspectException explain(Throwable failure) {
        return switch (failure) {
            case InspectException e -> e;
            case FileLockedException _ ->
                    new InspectException(
                            source
                                    + " is in use by a running etcd; stop that, or read it with"
                                    + " --endpoints");
            case CorruptFileException e when e.found().endsWith("truncated") -> cut();
            case CorruptFileException e when e.found().contains("without etcd's buckets") ->
                    new InspectException(source + " is another program's bbolt file, not etcd's");
            case CorruptFileException e -> damaged(e.found());
            case OutOfMemoryError _ ->
                    new InspectException(
                            source + " has too many keys for this heap; raise it with -Xmx");
            case DiskException e -> new InspectException(String.valueOf(e.getMessage()), e);
            default -> damaged(Sentence.of(failure));
        };
    }

    private InspectException unreadable(IOException failure) {
        return switch (failure) {
            case EOFException _ -> cut();
            // A zip's table of contents is at its end.
            case ZipException e when Sentence.of(e).contains("END header not found") -> cut();
            case ZipException e -> damaged(Sentence.of(e));
            default -> new InspectException(Sentence.of(failure), failure);
        };
    }

    private InspectException cut() {
        return new InspectException(
                source + " is cut short (truncated): its end is missing; copy or save it again");
    }

    /** The cause may quote the file, so it is kept from controlling the terminal. */
    private InspectException damaged(String cause) {
        return new InspectException(source + " is damaged: " + cause.replaceAll("[^ -~]", "?"));
    }
}
