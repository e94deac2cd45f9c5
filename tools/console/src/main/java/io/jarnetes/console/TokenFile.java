package io.jarnetes.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.os.Platform;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a console's token, so that open tabs survive a restart. */
public final class TokenFile {
    private static final int MAX_BYTES = 1024;

    private TokenFile() {}

    /**
     * A missing or empty file is replaced by one with a new token, which only its owner can read.
     */
    public static String readOrCreate(Path file) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) == 0) {
            Files.delete(file);
        }
        if (!Files.exists(file)) {
            Platform.current().createPrivate(file);

            Files.writeString(file, Console.newToken() + "\n");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), UTF_8).strip();
        }
    }
}
