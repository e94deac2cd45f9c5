package io.jarnetes.inspect.snapshot;

import io.jarnetes.inspect.backup.Backup;
import io.jarnetes.inspect.backup.BackupFile;
import io.jarnetes.inspect.backup.Steps;
import io.jarnetes.os.Platform;
import io.jarnetes.text.Digests;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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

    /** The file is private, and appears only when it is complete. */
    static void write(
            Path file,
            SaveFolder folder,
            Path database,
            @Nullable Path keys,
            Settings settings,
            Steps steps)
            throws IOException {
        Path part = folder.path().resolve("snapshot");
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
        Platform.current().rename(part, file);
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
