package io.jarnetes.challenges;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.backup.registry.Printable;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Source;
import io.jarnetes.cluster.text.UserException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The built-in challenges. The build copies the folder {@code challenges} into the jar. */
public final class Catalog {

    private static final String ROOT = "/io/jarnetes/launcher/challenges/";

    private Catalog() {}

    /** In the order in which a student should try them. */
    public static List<String> names() {
        try (InputStream in = Catalog.class.getResourceAsStream(ROOT + "order.txt")) {
            if (in == null) {
                throw new IllegalStateException("this jar was built without challenges/order.txt");
            }
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Optional<Folder> find(String name) {
        Source jar = file -> Catalog.class.getResourceAsStream(ROOT + name + "/" + file);
        return names().contains(name) ? Optional.of(new Folder(name, jar)) : Optional.empty();
    }

    /** The built-in challenge of this name, or else the folder at this path. */
    public static Folder resolve(String nameOrPath) {
        return find(nameOrPath).orElseGet(() -> Folder.read(existing(nameOrPath)));
    }

    private static Path existing(String path) {
        // Unlike Path, File takes any text as a name.
        if (path.isEmpty() || !new File(path).exists()) {
            throw new UserException(
                    "\"%s\" is neither a challenge nor a folder: `jarnetes challenge list` shows the names"
                            .formatted(Printable.text(path)));
        }
        return Path.of(path);
    }
}
