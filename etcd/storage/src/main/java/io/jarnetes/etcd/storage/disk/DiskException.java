package io.jarnetes.etcd.storage.disk;

import java.nio.file.Path;

/**
 * An operation on a file failed, because of the system or of the file's contents. The message names
 * the file. A member that gets this exception while writing has to stop.
 */
public class DiskException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** An operation that the system refused. */
    public DiskException(Path path, String message, Throwable cause) {
        super(path + ": " + message, cause);
    }

    /** An operation that the file's state doesn't allow. */
    public DiskException(Path path, String message) {
        super(path + ": " + message);
    }

    DiskException(String message) {
        super(message);
    }
}
