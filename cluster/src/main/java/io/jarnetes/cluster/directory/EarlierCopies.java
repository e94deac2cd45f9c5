package io.jarnetes.cluster.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A list of the backups and old folders that existed when {@code up} started an empty cluster. With
 * it, {@code status} needn't open any copy to tell them from those of the new cluster.
 */
public final class EarlierCopies {
    public static final String FILE = "jarnetes.earlier";

    private EarlierCopies() {}

    /** Call this while no member has data. */
    public static void record(Path dir) {
        try {
            PrivateFile.write(
                    dir.resolve(FILE),
                    find(dir).map(copy -> line(dir, copy) + "\n").collect(Collectors.joining()));
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
    }

    /** The recorded copies that are still there; none after a restore. */
    public static List<Path> read(Path dir) {
        try {
            List<String> lines = Files.readAllLines(dir.resolve(FILE));
            return LastRestore.read(dir).revision() > 0
                    ? List.of()
                    : find(dir).filter(copy -> lines.contains(line(dir, copy))).toList();
        } catch (IOException e) {
            // Most clusters have no record.
            return List.of();
        }
    }

    /** The members that one restore has replaced count as one copy. */
    private static Stream<Path> find(Path dir) {
        List<Path> members = MemberFolders.in(dir);
        Path replaced = Swap.folder(dir);
        return Copies.find(dir, members, members).stream()
                .map(copy ->
                        copy.startsWith(replaced)
                                ? replaced.resolve(replaced.relativize(copy).getName(0))
                                : copy)
                .distinct();
    }

    /** The size shows that a snapshot was saved again. Unlike a date, it survives copying. */
    private static String line(Path dir, Path copy) {
        long bytes = Files.isRegularFile(copy) ? copy.toFile().length() : 0;
        return bytes + " " + (copy.startsWith(dir) ? dir.relativize(copy) : copy);
    }
}
