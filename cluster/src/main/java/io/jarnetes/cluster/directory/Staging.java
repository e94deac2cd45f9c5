package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A folder in the data directory in which a restore is built for {@link Swap}, while the cluster
 * may still run. Only one restore runs at a time.
 */
public final class Staging implements AutoCloseable {

    private static final String LOCK = "restore.lock";

    private final Path dir;
    private final FileChannel lock;
    private final String name = Swap.newStagingName();

    private Staging(Path dir, FileChannel lock) {
        this.dir = dir;
        this.lock = lock;
    }

    public static Staging begin(Path dir) {
        Staging staging =
                lock(dir)
                        .orElseThrow(() ->
                                new UserException("another restore into " + dir + " is running"));
        staging.deleteFolders();
        return staging;
    }

    /** Deletes what a killed restore has left. */
    public static void cleanUp(Path dir) {
        if (Disk.real().list(dir).stream().anyMatch(Swap::isStaging)) {
            lock(dir).ifPresent(Staging::close);
        }
    }

    private static Optional<Staging> lock(Path dir) {
        try {
            FileChannel channel =
                    FileChannel.open(
                            dir.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() != null) {
                return Optional.of(new Staging(dir, channel));
            }
            channel.close();
            return Optional.empty();
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
    }

    public String name() {
        return name;
    }

    private void deleteFolders() {
        try {
            for (String folder : Disk.real().list(dir)) {
                // A running `up` may still be about to take it, and must get all or nothing.
                Path doomed = dir.resolve(Swap.newStagingName());
                if (Swap.isStaging(folder) && Disk.real().tryRename(dir.resolve(folder), doomed)) {
                    Folders.delete(doomed);
                }
            }
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
    }

    @Override
    public void close() {
        try (lock) {
            deleteFolders();
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
    }
}
