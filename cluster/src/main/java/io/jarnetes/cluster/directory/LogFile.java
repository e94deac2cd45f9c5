package io.jarnetes.cluster.directory;

import io.jarnetes.base.log.RotatedFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Prints a log that may still be growing and rotating, in whole lines, its backups first. */
public final class LogFile implements AutoCloseable {

    private static final int PIECE_BYTES = 1 << 16;

    private final Path log;
    private final byte[] prefix;
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();

    /**
     * The files that aren't printed to their end yet, the oldest first. They stay open when
     * renamed.
     */
    private final Deque<Part> parts = new ArrayDeque<>();

    private List<Path> knownBackups = List.of();

    /**
     * @param key tells the file from others, whatever its name is
     */
    private record Part(InputStream in, Object key) {}

    private LogFile(Path log, String prefix) {
        this.log = log;
        this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * @param prefix is printed before each line
     * @param tail how many lines from the end to print; 0 for all
     */
    public static LogFile open(Path log, String prefix, int tail) throws IOException {
        LogFile file = new LogFile(log, prefix);
        file.openNewParts();
        if (tail > 0) {
            try (LogFile copy = open(log, "", 0)) {
                file.skipLines(copy.countLines() - tail);
            }
        }
        return file;
    }

    private long countLines() throws IOException {
        long lines = 0;
        for (byte[] piece = read(); piece.length > 0; piece = read()) {
            for (byte each : piece) {
                lines += each == '\n' ? 1 : 0;
            }
        }
        return lines;
    }

    private void skipLines(long lines) throws IOException {
        for (long left = lines; left > 0 && !parts.isEmpty(); ) {
            int next = parts.getFirst().in.read();
            if (next == '\n') {
                left--;
            } else if (next < 0) {
                parts.removeFirst().in.close();
            }
        }
    }

    private void openNewParts() throws IOException {
        List<Path> backups = RotatedFile.backupsOf(log);
        List<Path> files = new ArrayList<>(backups);
        files.removeAll(knownBackups);
        files.add(log);
        List<Path> before = knownBackups;
        knownBackups = backups;
        for (Path file : files) {
            try {
                Object key = keyOf(file, before);
                if (parts.stream().noneMatch(part -> key.equals(part.key))) {
                    parts.add(new Part(new BufferedInputStream(Files.newInputStream(file)), key));
                }
            } catch (NoSuchFileException e) {
                // A rotation has just renamed or deleted it.
            }
            before = List.of(file);
        }
    }

    /**
     * Windows has no keys for files, so there a file is known by the backup before it.
     *
     * @param before ends with that backup, if there is one
     */
    private static Object keyOf(Path file, List<Path> before) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key != null ? key : before.isEmpty() ? "first" : before.getLast();
    }

    private boolean wasRotated() throws IOException {
        try {
            return parts.isEmpty()
                    || !keyOf(log, RotatedFile.backupsOf(log)).equals(parts.getLast().key);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** The next bytes; none at the present end of the log. */
    private byte[] read() throws IOException {
        // This comes first: a file is complete only once it has a successor.
        if (parts.size() <= 1 && wasRotated()) {
            openNewParts();
        }
        while (!parts.isEmpty()) {
            byte[] piece = parts.getFirst().in.readNBytes(PIECE_BYTES);
            if (piece.length > 0 || parts.size() == 1) {
                return piece;
            }
            parts.removeFirst().in.close();
        }
        return new byte[0];
    }

    /** Prints new lines; returns false if there were none. */
    public boolean print(PrintStream out) throws IOException {
        byte[] piece = read();
        int start = 0;
        for (int i = 0; i < piece.length; i++) {
            if (piece[i] == '\n') {
                out.write(prefix, 0, prefix.length);
                begun.writeTo(out);
                begun.reset();
                out.write(piece, start, i + 1 - start);
                start = i + 1;
            }
        }
        begun.write(piece, start, piece.length - start);
        return piece.length > 0;
    }

    @Override
    public void close() throws IOException {
        for (Part part : parts) {
            part.in.close();
        }
    }
}
