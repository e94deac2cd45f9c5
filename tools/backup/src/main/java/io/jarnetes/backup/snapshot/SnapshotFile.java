package io.jarnetes.backup.snapshot;

import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.files.BackupFile;
import io.jarnetes.backup.files.Steps;
import io.jarnetes.os.Platform;
import io.jarnetes.text.Digests;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The zip that {@code snapshot save} writes: etcd's snapshot, the keys of its Secrets, and {@link
 * Settings}. The CAs and the key for ServiceAccounts stay out, because whoever got the file could
 * log in to the cluster with them, and to all of its copies.
 */
public final class SnapshotFile {

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int SECTOR_BYTES = 512;

    private SnapshotFile() {}

    /** Writes a new, private file. */
    static void write(Path part, Path database, @Nullable Path keys, Settings settings, Steps steps)
            throws IOException {
        try (FileChannel channel =
                        Platform.current()
                                .openPrivate(
                                        part,
                                        Set.of(
                                                StandardOpenOption.CREATE_NEW,
                                                StandardOpenOption.WRITE));
                ZipOutputStream zip =
                        new ZipOutputStream(
                                new BufferedOutputStream(
                                        Channels.newOutputStream(channel), BUFFER_BYTES))) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry(BackupFile.DATABASE));
            copyWithHash(database, zip, steps);
            if (keys != null) {
                zip.putNextEntry(new ZipEntry(BackupFile.ENCRYPTION));
                Files.copy(keys, zip);
            }
            zip.putNextEntry(new ZipEntry(Settings.ENTRY));
            zip.write(settings.text().getBytes(StandardCharsets.UTF_8));
            zip.finish();
            zip.flush();
            channel.force(true);
        }
    }

    /**
     * Gives a complete snapshot its name. Returns the new name of the one that had it: a save is
     * easily typed instead of a restore, and would destroy the only good copy.
     */
    static Optional<Path> putInPlace(Path part, Path file) throws IOException {
        Optional<Path> earlier = Optional.empty();
        if (Files.exists(file) && Files.size(file) > 0) {
            earlier = Optional.of(nameForEarlier(file));
            Platform.current().rename(file, earlier.get());
        }
        Platform.current().rename(part, file);
        return earlier;
    }

    /** The number goes before the extension, so that a named snapshot still has a name. */
    private static Path nameForEarlier(Path file) {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
        for (int number = 1; ; number++) {
            Path free =
                    file.resolveSibling(
                            name.substring(0, dot) + "-old-" + number + name.substring(dot));
            if (!Files.exists(free, LinkOption.NOFOLLOW_LINKS)) {
                return free;
            }
        }
    }

    /** A member's db lacks the SHA-256 with which a snapshot ends. */
    private static void copyWithHash(Path database, ZipOutputStream zip, Steps steps)
            throws IOException {
        long size = Files.size(database);
        boolean lacksHash = size % SECTOR_BYTES == 0;
        MessageDigest digest = Digests.sha256();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(database)) {
            long done = 0;
            for (int count; (count = in.read(buffer)) > 0; done += count) {
                steps.reached(done, size);
                zip.write(buffer, 0, count);
                if (lacksHash) {
                    digest.update(buffer, 0, count);
                }
            }
        }
        if (lacksHash) {
            zip.write(digest.digest());
        }
    }

    /** Whether a file is a snapshot of ours or of etcdctl. A member's db is neither. */
    public static boolean isSnapshot(Path file) throws IOException {
        long size = Files.size(file);
        return settings(file).isPresent()
                || (size % SECTOR_BYTES == Digests.sha256().getDigestLength()
                        && Backup.isDatabase(file));
    }

    /** Empty if the file isn't such a zip. */
    public static Optional<Settings> settings(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            ZipEntry entry = zip.getEntry(Settings.ENTRY);
            return entry == null
                    ? Optional.empty()
                    : Optional.of(Settings.read(zip.getInputStream(entry)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
