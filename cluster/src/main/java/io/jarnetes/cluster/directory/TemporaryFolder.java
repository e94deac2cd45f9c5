package io.jarnetes.cluster.directory;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A folder that only its owner can read. It is created at its first use, and deleted by close.
 *
 * <p>It may hold a database and its keys, so it must not outlast a killed process. A shell waits
 * for the end of the process, and deletes it then. If that shell dies too, or the system has none,
 * the next folder that is created in the same place deletes it.
 */
public final class TemporaryFolder implements AutoCloseable {
    private static final Pattern NAME =
            Pattern.compile("jarnetes-([0-9]{1,18})-[0-9a-f-]{36}\\.part");

    /** Locked while the folder is in use, because another container's process IDs mean nothing. */
    private static final String LOCK = "lock";

    private final Path root;
    private @Nullable Process cleaner;
    private @Nullable FileChannel lock;

    /** The folder lies in TMPDIR, which Java itself ignores, or else in the system's place. */
    public TemporaryFolder(Map<String, String> env) {
        this(usualParent(env));
    }

    private TemporaryFolder(Path parent) {
        String name = "jarnetes-" + ProcessHandle.current().pid() + "-" + UUID.randomUUID();
        root = parent.resolve(name + ".part").toAbsolutePath();
    }

    /** A folder from which a finished file can be renamed to this one. */
    public static TemporaryFolder beside(Path file) {
        return new TemporaryFolder(file.toAbsolutePath().resolveSibling(""));
    }

    private static Path usualParent(Map<String, String> env) {
        String named = env.getOrDefault("TMPDIR", "");
        boolean usable = !named.isEmpty() && new File(named).isDirectory();
        return Path.of(usable ? named : System.getProperty("java.io.tmpdir"));
    }

    public synchronized Path path() throws IOException {
        Path files = root.resolve("files");
        if (cleaner == null) {
            cleaner = startCleaner();
        }
        Platform.current().createPrivateDirectories(files);
        if (lock == null) {
            lock = lock();
            Copies.children(root.resolveSibling("")).forEach(this::deleteIfAbandoned);
        }
        return files;
    }

    /** The system closes the shell's input when this process ends, even after {@code kill -9}. */
    private @Nullable Process startCleaner() {
        if (Platform.current().scriptShell() != UserShell.SH) {
            return null;
        }
        String script = "trap '' HUP INT TERM; read -r _; rm -rf -- \"$1\"";
        try {
            return Platform.current()
                    .process(List.of("/bin/sh", "-c", script, "sh", root.toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            // Some images have no shell.
            return null;
        }
    }

    private FileChannel lock() throws IOException {
        FileChannel channel =
                FileChannel.open(
                        root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            var _ = channel.tryLock();
        } catch (IOException e) {
            // Nobody can check a lock on this file system, so nobody else deletes the folder.
        }
        return channel;
    }

    private void deleteIfAbandoned(Path other) {
        Matcher name = NAME.matcher(String.valueOf(other.getFileName()));
        try {
            // The ID comes first: checking a lock of this process would release it.
            if (name.matches()
                    && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()
                    && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(root))
                    && isUnlocked(other)) {
                Folders.delete(other);
            }
        } catch (IOException | UncheckedIOException | OverlappingFileLockException e) {
            // Somebody else may be deleting it, and this folder doesn't depend on that.
        }
    }

    private static boolean isUnlocked(Path folder) throws IOException {
        try (FileChannel channel =
                FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
            return channel.tryLock() != null;
        } catch (NoSuchFileException e) {
            // A deletion was interrupted.
            return true;
        }
    }

    /** Creates an empty file that only its owner can read. */
    public Path newFile(String name) {
        try {
            Path file = path().resolve(name);
            Platform.current().createPrivate(file);
            return file;
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    public UserException unwritable(IOException e) {
        return new UserException(
                "temporary files can't be written to %s (%s); name another folder in TMPDIR"
                        .formatted(root.getParent(), Sentence.of(e)),
                e);
    }

    @Override
    public synchronized void close() {
        try {
            if (lock != null) {
                lock.close();
                lock = null;
            }
            if (Files.exists(root)) {
                Folders.delete(root);
            }
        } catch (IOException e) {
            throw new UserException("a temporary file can't be removed: " + Sentence.of(e), e);
        }
        if (cleaner != null) {
            cleaner.destroyForcibly().onExit().join();
            cleaner = null;
        }
    }
}
