package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.keys.EncryptionFiles;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.bbolt.Db;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.FileLockedException;
import io.jarnetes.text.Digests;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;

/** A snapshot or a member's db file, and its checks. */
public final class BackupFile {
    /** The entries of a zip that {@code jarnetes snapshot save} has written. */
    public static final String DATABASE = "etcd.db";

    public static final String ENCRYPTION = EncryptionFiles.IN_SNAPSHOT;
    public static final String SETTINGS = "cluster.properties";

    /** Where the keys are in an archive of a data directory of {@code up}. */
    static final String KEYS_OF_UP = "/pki/encryption-config.yaml";

    private static final int SHA_BYTES = 32;
    private static final int SECTOR_BYTES = 512;

    private final String source;
    private final Path database;
    private final Steps steps;
    private final long bytes;

    /**
     * @param database the source itself, or a temporary copy
     */
    BackupFile(String source, Path database, Steps steps) {
        this.source = source;
        this.database = database;
        this.steps = steps;
        try {
            bytes = Files.size(database);
        } catch (IOException e) {
            throw unreadable(e);
        }
        steps.expect(bytes);
    }

    String name() {
        return source;
    }

    Path database() {
        return database;
    }

    /** Whether the database ends with its SHA-256, as a snapshot does. */
    private boolean hashed() {
        // Pages fill whole sectors, so the remaining bytes can only be the checksum.
        return bytes % SECTOR_BYTES == SHA_BYTES;
    }

    /** Also checks everything that doesn't need the whole file to be read. */
    Backend open() {
        if (bytes == 0) {
            throw new DamageException(source + " is empty");
        }
        if (!hashed() && bytes % SECTOR_BYTES != 0) {
            throw new DamageException(
                    source
                            + " is cut short, or other bytes were added to it; copy or save it again if you can");
        }
        return SnapshotReader.database(database);
    }

    boolean hasWrongHash() {
        if (!hashed()) {
            return false;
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
            return !MessageDigest.isEqual(digest.digest(), in.readNBytes(SHA_BYTES));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Salvage takes no lock, and a running etcd would change the pages while they are read. */
    void requireUnused() {
        Options reading = Options.DEFAULTS.withReadOnly(true).withLockTimeout(Duration.ofMillis(1));
        try {
            Db.open(Disk.real(), database, reading).close();
        } catch (FileLockedException e) {
            throw new InspectException(
                    source
                            + " is in use by a running etcd; copy its data directory now, and name the copy",
                    e);
        } catch (RuntimeException e) {
            // Salvage reports the damage.
        }
    }

    void requireReadable() {
        try {
            new FileInputStream(database.toFile()).close();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Whether other members are worth trying, as they aren't after a lock or Ctrl-C. */
    static boolean concernsOneMember(RuntimeException failure) {
        Throwable cause = failure.getCause();
        return failure instanceof DamageException
                || cause instanceof IOException
                || cause instanceof DiskException && !(cause instanceof FileLockedException);
    }

    /** Says what a failure of etcd's storage means for this file. */
    RuntimeException explain(Throwable failure) {
        return switch (failure) {
            case InspectException e -> e;
            case DamageException e -> e;
            case FileLockedException _ ->
                    new InspectException(
                            source
                                    + " is in use by a running etcd; stop that, or read it with"
                                    + " --endpoints");
            case CorruptFileException e when e.damage() == CorruptFileException.Damage.TRUNCATED ->
                    DamageException.cut(source);
            case CorruptFileException e when e.damage() == CorruptFileException.Damage.FOREIGN ->
                    new InspectException(source + " is another program's bbolt file, not etcd's");
            case CorruptFileException e -> DamageException.damaged(source, e.found());
            case OutOfMemoryError _ ->
                    new InspectException(
                            source + " has too many keys for this heap; raise it with -Xmx");
            case DiskException e -> new InspectException(String.valueOf(e.getMessage()), e);
            default -> DamageException.damaged(source, Sentence.of(failure));
        };
    }

    private InspectException unreadable(IOException failure) {
        String file = failure instanceof FileSystemException ? "" : source + ": ";
        return new InspectException(file + Sentence.of(failure), failure);
    }
}
