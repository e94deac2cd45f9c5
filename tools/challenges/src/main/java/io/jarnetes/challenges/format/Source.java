package io.jarnetes.challenges.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Where the files of a {@link Folder} come from. */
public interface Source {

    /**
     * @param file a relative name with slashes, and without {@code ..}
     * @return null if there is no such file
     */
    @Nullable InputStream open(String file) throws IOException;

    /** The regular files in a directory. Links may not lead out of it. */
    static Source confinedTo(Path realRoot) {
        return file -> {
            Path path = realRoot.resolve(file);
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                return null;
            }
            Path real = path.toRealPath();
            if (!real.startsWith(realRoot)) {
                throw new IOException("a link leads out of the challenge's folder");
            }
            // Opening a FIFO would wait for ever.
            if (!Files.isRegularFile(real)) {
                throw new IOException("it is not a regular file");
            }
            return Files.newInputStream(real);
        };
    }
}
