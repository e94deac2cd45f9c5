package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a data directory. The first byte of the lock file is locked while a control plane
 * holds the directory, the second one while it is ready. The operating system releases both however
 * the process ends. If no lock is visible, {@link LockHolder} decides.
 */
public final class DirectoryLock implements AutoCloseable {

    public static final String FILE = "jarnetes.lock";

    private static final long HELD = 0;
    private static final long READY = 1;

    /** A process that only checks the lock also holds it, until it gets a processor again. */
    private static final Duration CHECK_LIMIT = Duration.ofSeconds(5);

    /** A control plane that has just been killed holds the lock for a moment longer. */
    private static final int TRIES = 20;

    private static final long RETRY_NANOS = 5_000_000;

    private final Path dir;
    private final FileChannel channel;

    private DirectoryLock(Path dir, FileChannel channel) {
        this.dir = dir;
        this.channel = channel;
    }

    /** Takes the lock; returns empty if a running control plane has it. */
    public static Optional<DirectoryLock> take(Path dir) throws IOException {
        if (isHeldUnseen(dir)) {
            return Optional.empty();
        }
        FileChannel channel =
                FileChannel.open(
                        dir.resolve(FILE),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        ProgressTimeout timeout = new ProgressTimeout(CHECK_LIMIT);
        for (int i = 0; i < TRIES || (isOnlyChecked(channel) && !timeout.exhausted()); i++) {
            if (tryLock(channel, HELD, false) != null) {
                LockHolder.write(dir);
                return Optional.of(new DirectoryLock(dir, channel));
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
        channel.close();
        return Optional.empty();
    }

    private static boolean isOnlyChecked(FileChannel channel) throws IOException {
        try (FileLock shared = tryLock(channel, HELD, true)) {
            return shared != null;
        }
    }

    /** Marks the control plane as ready. */
    void ready() throws IOException {
        channel.lock(READY, 1, false);
    }

    /** Whether a running control plane holds the directory. */
    public static boolean isHeld(Path dir) {
        return isLocked(dir, HELD) || LockHolder.runs(dir);
    }

    /**
     * Whether the control plane that holds the directory is ready. This may stay true while it
     * stops.
     */
    public static boolean isReady(Path dir) {
        return isLocked(dir, READY)
                || (isHeldUnseen(dir) && Files.exists(DataDirectory.envFile(dir)));
    }

    /** False if another process is known to have the lock. */
    public static boolean mayBeHeldBy(Path dir, ProcessId id) {
        return LockHolder.process(dir).orElse(id).equals(id);
    }

    private static boolean isHeldUnseen(Path dir) {
        return !isLocked(dir, HELD) && LockHolder.runs(dir);
    }

    private static boolean isLocked(Path dir, long at) {
        Path file = dir.resolve(FILE);
        // This isn't the same as !exists, which is also true if another user's directory hides the
        // file.
        if (Files.notExists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            // A shared lock, so that two processes that check at the same time don't take each
            // other for a control plane.
            return tryLock(channel, at, true) == null;
        } catch (IOException e) {
            throw UserException.because("the data directory can't be read", e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel, long at, boolean shared)
            throws IOException {
        try {
            return channel.tryLock(at, 1, shared);
        } catch (OverlappingFileLockException e) {
            // Another control plane in this process holds the lock.
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            // Delete the file only at the first close; later it may belong to another process.
            if (channel.isOpen()) {
                Files.deleteIfExists(dir.resolve(LockHolder.FILE));
            }
        }
    }
}
