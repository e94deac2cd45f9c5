package io.jarnetes.launcher.directory;

import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a file that only its owner can read, and that nobody sees half-written. */
public final class PrivateFile {
    private PrivateFile() {}

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(Path file, byte[] content) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.deleteIfExists(part);
        Platform.current().createPrivate(part);

        Files.write(part, content);
        Platform.current().rename(part, file);
    }
}
