package io.jarnetes.launcher.workers;

import io.jarnetes.launcher.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary folder, which is deleted when it is closed. */
public record Scratch(Path dir) implements AutoCloseable {

    public static Scratch create() throws IOException {
        return new Scratch(Files.createTempDirectory("jarnetes-docker"));
    }

    @Override
    public void close() throws IOException {
        DataDirectory.delete(dir);
    }
}
