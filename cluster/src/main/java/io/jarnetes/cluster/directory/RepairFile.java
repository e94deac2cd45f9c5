package io.jarnetes.cluster.directory;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code jarnetes.repair}, which {@code up} writes when it begins to wait for a repair. Its lines
 * are the {@link ProcessId}, and whether a failed {@code --detach} has left that process behind.
 * Commands change its modification time, to show that somebody looks after the cluster.
 */
public record RepairFile(Path dir) {

    private static final String NAME = "jarnetes.repair";
    private static final String DETACHED = "detached";

    /** Longer than the two seconds to which some file systems round their times. */
    private static final long BACKDATE_MILLIS = 10_000;

    private File file() {
        return dir.resolve(NAME).toFile();
    }

    /** Returns false if the disk takes no writes. */
    public boolean write(boolean detached) {
        try {
            Files.write(
                    dir.resolve(NAME),
                    List.of(ProcessId.current().text(), detached ? DETACHED : "foreground"));
            var _ = file().setLastModified(touched() - BACKDATE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Does nothing if there is no such file. */
    public void touch() {
        var _ = file().setLastModified(System.currentTimeMillis());
    }

    /** A number that {@link #touch} changes. */
    public long touched() {
        return file().lastModified();
    }

    /** Whether the directory's holder was left behind by a failed {@code up --detach}. */
    public boolean namesDetachedHolder() {
        try {
            List<String> lines = Files.readAllLines(dir.resolve(NAME));
            return lines.contains(DETACHED)
                    && DirectoryLock.mayBeHeldBy(dir, ProcessId.parse(lines.getFirst()));
        } catch (IOException e) {
            return false;
        }
    }

    /** Tells the writer whether its directory was deleted or moved, even if there is a new one. */
    public boolean directoryIsGone() {
        return Files.notExists(dir.resolve(NAME))
                && LockHolder.process(dir).filter(ProcessId.current()::equals).isEmpty();
    }

    void delete() throws IOException {
        Files.deleteIfExists(dir.resolve(NAME));
    }
}
