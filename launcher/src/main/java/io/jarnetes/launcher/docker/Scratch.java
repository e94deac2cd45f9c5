package io.jarnetes.launcher.docker;

import io.jarnetes.launcher.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary folder, which is deleted when it is closed. */
record Scratch(Path dir) implements AutoCloseable {

    static Scratch create() throws IOException {
        return new Scratch(Files.createTempDirectory("jarnetes-docker"));
    }

    @Override
    public void close() throws IOException {
        DataDirectory.delete(dir);
    }
}
