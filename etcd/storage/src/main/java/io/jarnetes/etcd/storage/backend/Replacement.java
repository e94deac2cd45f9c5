package io.jarnetes.etcd.storage.backend;

import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import java.nio.file.Path;
import java.util.List;

/**
 * Replaces a database file that readers still have open. Windows refuses that, but lets the old
 * file be renamed. So there it is moved aside first, and deleted when its last reader has gone.
 */
public final class Replacement {

    private static final String TEMPORARY = ".tmp";

    /** The old file's name while there is no other one. */
    private static final String ASIDE = TEMPORARY + ".aside";

    /** Its name from then on, with a number. */
    private static final String OLD = TEMPORARY + ".old";

    private Replacement() {}

    /** The name of the new file during a defragmentation. */
    static Path defragTarget(Path path) {
        return sibling(path, TEMPORARY + ".defrag");
    }

    /**
     * @param fresh synced and closed
     */
    public static void replace(Disk disk, Path fresh, Path path) {
        if (!disk.tryRename(fresh, path)) {
            Path aside = sibling(path, ASIDE);
            disk.rename(path, aside);
            try {
                disk.rename(fresh, path);
            } catch (DiskException e) {
                disk.rename(aside, path);
                throw e;
            }
            int number = 0;
            while (disk.exists(sibling(path, OLD + number))) {
                number++;
            }
            disk.rename(aside, sibling(path, OLD + number));
        }
        disk.syncDirectory(directory(path));
    }

    /** Undoes a replacement that a crash has interrupted, and deletes what such ones have left. */
    static void recover(Disk disk, Path path) {
        if (!disk.exists(path) && disk.exists(sibling(path, ASIDE))) {
            disk.rename(sibling(path, ASIDE), path);
            disk.syncDirectory(directory(path));
        }
        deleteOld(disk, path);
        List<Path> old = starting(disk, path, OLD);
        starting(disk, path, TEMPORARY).stream()
                .filter(each -> !old.contains(each))
                .forEach(disk::delete);
    }

    /** Deletes the replaced files that nobody reads any more. */
    static void deleteOld(Disk disk, Path path) {
        try {
            starting(disk, path, OLD).forEach(disk::delete);
        } catch (DiskException e) {
            // It is still open. Closing it leads here again, and so does the next start.
        }
    }

    private static List<Path> starting(Disk disk, Path path, String suffix) {
        return disk.list(directory(path)).stream()
                .filter(name -> name.startsWith(path.getFileName() + suffix))
                .map(path::resolveSibling)
                .toList();
    }

    private static Path sibling(Path path, String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }

    private static Path directory(Path path) {
        return path.toAbsolutePath().resolveSibling("");
    }
}
