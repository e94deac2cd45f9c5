package io.jarnetes.etcd.storage.disk;

import java.nio.file.Path;
import java.util.List;

/** A file system. All methods throw {@link DiskException} when the system refuses. */
public interface Disk {
    /** The machine's own file system. */
    static Disk real() {
        return new FileDisk();
    }

    /** Opens a file; files are created with mode 0600. */
    DiskFile open(Path path, OpenMode mode);

    /** Whether there is a file or directory of this name. */
    boolean exists(Path path);

    /**
     * The names in a directory, sorted, without those of file managers' files; empty when there is
     * no such directory.
     */
    List<String> list(Path directory);

    /** Creates a directory and its parents with mode 0700; an existing one is left unchanged. */
    void createDirectories(Path directory);

    /**
     * Renames a file or directory, replacing a file of the new name in one step. Close what is to
     * be written further first: on a Windows drive, a directory with an open file can't be renamed,
     * and a renamed open file has no size.
     */
    void rename(Path from, Path to);

    /**
     * Like {@link #rename}, but returns false at once if the system refuses to replace the file.
     */
    default boolean tryRename(Path from, Path to) {
        rename(from, to);
        return true;
    }

    /** Deletes a file or an empty directory; {@code false} when there was none. */
    boolean delete(Path path);

    /** Makes creations, renames and deletions in a directory durable. */
    void syncDirectory(Path directory);

    /**
     * Deletes a directory and its files; does nothing if there is none. It must not have
     * subdirectories.
     */
    default void deleteDirectory(Path directory) {
        for (String name : list(directory)) {
            delete(directory.resolve(name));
        }
        delete(directory);
    }
}
