package io.jarnetes.base.log;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log file that is renamed when it is full, as upstream's are: {@code
 * etcd-2026-01-02T15-04-05.000.log} beside {@code etcd.log}. Thread-safe and not buffered; one
 * write is never split between two files.
 *
 * <p>An operator may delete, move or truncate the file, or delete its folder. Writes go to the open
 * file until the next rotation, which creates whatever is missing. If a rotation fails, so does its
 * write, and the next write tries again.
 */
public final class RotatedFile extends OutputStream {

    /**
     * @param maxBytes of the file, 0 for no limit
     * @param maxBackups how many renamed files are kept, 0 for all
     * @param maxAge how long they are kept, 0 for ever
     * @param compress whether they are compressed
     */
    public record Limits(long maxBytes, int maxBackups, Duration maxAge, boolean compress) {}

    private final Path path;
    private final Limits limits;
    private final Backups backups;

    /** Null after a failed rotation, and when closed. */
    private @Nullable OutputStream out;

    private long size;
    private boolean closed;

    /**
     * Opens the file for appending. A new one is private to its owner; after a rotation it has the
     * permissions of the one before.
     *
     * @param clock gives the time in the names of renamed files, in its own zone
     */
    public RotatedFile(Path path, Limits limits, Clock clock) throws IOException {
        this.path = path.toAbsolutePath();
        this.limits = limits;
        this.backups = new Backups(this.path, limits, clock);
        this.out = open(this.path);
        backups.tidy();
    }

    /** The uncompressed files that a log has been renamed to, the oldest first. */
    public static List<Path> backupsOf(Path log) {
        Limits none = new Limits(0, 0, Duration.ZERO, false);
        try (Backups backups = new Backups(log.toAbsolutePath(), none, Clock.systemUTC())) {
            return backups.plainFiles();
        }
    }

    /**
     * @param model the file whose permissions a new one gets
     */
    private OutputStream open(Path model) throws IOException {
        backups.create(path, model);
        size = Files.size(path);
        // Not a channel: the interruption of a writer's thread would close it.
        return new FileOutputStream(path.toFile(), true);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (closed) {
            throw new IOException(path + " is closed");
        }
        if (out == null) {
            out = open(path);
        }
        if (limits.maxBytes() > 0 && size > 0 && size + length > limits.maxBytes()) {
            OutputStream full = out;
            out = null;
            full.close();
            out = open(moveAside());
            backups.tidy();
        }
        out.write(bytes, offset, length);
        size += length;
    }

    /** Returns where the full file is now, if it still exists. */
    private Path moveAside() throws IOException {
        try {
            // A pipe or a device doesn't grow, and others need it under its name.
            boolean special = Files.readAttributes(path, BasicFileAttributes.class).isOther();
            return special ? path : Files.move(path, backups.nextName());
        } catch (NoSuchFileException e) {
            return path;
        }
    }

    /** Also waits until the renamed files are compressed and the surplus ones deleted. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        backups.close();
        if (out != null) {
            out.close();
            out = null;
        }
    }
}
