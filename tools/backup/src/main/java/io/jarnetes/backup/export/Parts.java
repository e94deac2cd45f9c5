package io.jarnetes.backup.export;

import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Writes the numbered files that an export's scripts pass to kubectl. */
final class Parts {
    private final Path dir;
    private int count;

    Parts(Path folder) {
        dir = folder.resolve(Script.PARTS);
    }

    /** Returns the new file's name. */
    String add(String extension, String text) throws IOException {
        count++;
        String name = count + "." + extension;
        Platform.current().createPrivate(dir.resolve(name));
        Files.writeString(dir.resolve(name), text);
        return name;
    }

    /** A file that only names these objects. */
    String names(List<ObjectNode> objects) throws IOException {
        return add(
                "names",
                objects.stream()
                        .map(Patches::empty)
                        .map(Patches::json)
                        .collect(Collectors.joining("\n")));
    }
}
