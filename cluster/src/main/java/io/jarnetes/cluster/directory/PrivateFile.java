package io.jarnetes.cluster.directory;

import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes a file that only its owner can read, and that nobody sees half-written. */
public final class PrivateFile {
    private PrivateFile() {}

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(Path file, byte[] content) throws IOException {
        Platform.current().rename(writePart(file, content), file);
    }

    public static void writeDurably(Path file, String text) throws IOException {
        writeDurably(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** For a file that must survive a power cut, because no start can write it again. */
    public static void writeDurably(Path file, byte[] content) throws IOException {
        Path part = writePart(file, content);
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Platform.current().rename(part, file);
        Platform.current().syncDirectory(file.toAbsolutePath().resolveSibling(""));
    }

    private static Path writePart(Path file, byte[] content) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.deleteIfExists(part);
        Platform.current().createPrivate(part);
        return Files.write(part, content);
    }
}
