package io.jarnetes.etcd.storage.disk;

import java.io.File;
import java.nio.file.Path;

/** A needed file that doesn't exist. */
public final class MissingFileException extends DiskException {
    private static final long serialVersionUID = 1L;

    /** The file that is missing, and what it is needed for. */
    public MissingFileException(Path path, String neededFor) {
        super(path.toString(), "no such file", neededFor);
    }

    /** No file fits a pattern such as {@code *.wal}, which Windows doesn't allow in a path. */
    public MissingFileException(Path directory, String pattern, String neededFor) {
        super(directory + File.separator + pattern, "no such file", neededFor);
    }
}
