package io.jarnetes.cluster.directory;

import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A first start that hasn't finished. It finishes when the cluster is ready, waits for a repair, or
 * is stopped in order. If it is killed before that, the next start begins again.
 *
 * @param id tells it from other first starts in this directory
 * @param from the value of {@code --from}; empty without that flag
 */
public record FirstStart(String id, String from) {

    /**
     * Removes its files. A client that didn't wait for readiness may have written already, so if a
     * member has data, they become a snapshot. This can be repeated after a kill.
     *
     * @return the snapshot's folder
     */
    Optional<Path> clear(Path dir, List<Path> files) throws IOException {
        Path aside = DataDirectory.snapshots(dir).resolve("unfinished-start-" + id);
        boolean keeps =
                Files.exists(aside) || MemberFolders.in(dir).stream().anyMatch(MemberData::exists);
        if (keeps) {
            Platform.current().createPrivateDirectories(aside);
            PrivateFile.write(
                    aside.resolve(Remembered.FILE),
                    Files.readAllBytes(dir.resolve(Remembered.FILE)));
        }
        for (Path file : files) {
            Path target = aside.resolve(file.getFileName());
            if (keeps && Files.notExists(target)) {
                Platform.current().rename(file, target);
            } else {
                Folders.delete(file);
            }
        }
        return keeps ? Optional.of(aside) : Optional.empty();
    }
}
