package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a data directory. The first byte of the lock file is locked while a control plane
 * holds the directory, the third one once the state file is that control plane's. The operating
 * system releases both however the process ends. If no lock is visible, {@link LockHolder} decides.
 */
public final class DirectoryLock implements AutoCloseable {

    public static final String FILE = "jarnetes.lock";

    private static final long HELD = 0;
    private static final long OWNS_STATE = 2;

    /** A process that only checks the lock also holds it, until it gets a processor again. */
    private static final Duration CHECK_LIMIT = Duration.ofSeconds(5);

    /** A control plane that has just been killed holds the lock for a moment longer. */
    private static final int TRIES = 20;

    private static final long RETRY_NANOS = 5_000_000;

    private final Path dir;
    private final FileChannel channel;
    private final String directoryKey;
    private final String holderMark;
    private volatile boolean ownsState;

    private DirectoryLock(Path dir, FileChannel channel) throws IOException {
        this.dir = dir;
        this.channel = channel;
        this.directoryKey = key(dir);
        this.holderMark = LockHolder.mark(dir);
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

    /** Says that the state file no longer describes an earlier process. */
    void ownState() throws IOException {
        channel.lock(OWNS_STATE, 1, false);
        ownsState = true;
    }

    /** Whether a running control plane holds the directory. */
    public static boolean isHeld(Path dir) {
        return isLocked(dir, HELD) || LockHolder.runs(dir);
    }

    /** Whether the state file is that of a control plane that runs. */
    static boolean ownsState(Path dir) {
        if (isLocked(dir, OWNS_STATE)) {
            return true;
        }
        // Whoever takes the directory deletes the variables at once, while a container reuses its
        // ID.
        ClusterState state = StateFile.read(dir);
        return isHeldUnseen(dir)
                && (state.phase().wasReady()
                        ? Files.exists(DataDirectory.envFile(dir))
                        : mayBeHeldBy(dir, state.process()));
    }

    /** Tells an {@code up} that waits for a repair that somebody looks after its cluster. */
    public static void touch(Path dir) {
        // Unlike Files, this doesn't open the file, which would release the process's locks.
        var _ = dir.resolve(FILE).toFile().setLastModified(System.currentTimeMillis());
    }

    /** A number that {@link #touch} changes. */
    public static long touched(Path dir) {
        return dir.resolve(FILE).toFile().lastModified();
    }

    /**
     * Whether the directory was deleted, emptied, moved or replaced. One sign isn't enough, because
     * people delete single files, and some shared folders renumber theirs.
     */
    boolean isGone() {
        if (Files.notExists(dir.resolve(FILE)) && Files.notExists(dir.resolve(LockHolder.FILE))) {
            return true;
        }
        try {
            return !LockHolder.mark(dir).equals(holderMark)
                    && (!key(dir).equals(directoryKey) || hasOtherState());
        } catch (IOException e) {
            // An error of the disk or the network proves nothing.
            return false;
        }
    }

    private boolean hasOtherState() {
        ProcessId process = StateFile.read(dir).process();
        return ownsState && process.pid() != 0 && !process.equals(ProcessId.current());
    }

    private static String key(Path dir) throws IOException {
        return String.valueOf(Files.readAttributes(dir, BasicFileAttributes.class).fileKey());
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
            if (channel.isOpen() && !isGone()) {
                Files.deleteIfExists(dir.resolve(LockHolder.FILE));
            }
        }
    }
}
