package io.jarnetes.etcd.storage.disk;

import java.nio.file.Path;

/**
 * An operation on a file failed, because of the system or of the file's contents. The message names
 * the file. A member that gets this exception while writing has to stop.
 */
public class DiskException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final String advice;

    /** An operation that the system refused. */
    public DiskException(Path path, String message, Throwable cause) {
        super(path + ": " + message, cause);
        this.file = path.toString();
        this.advice = "";
    }

    /** An operation that the file's state doesn't allow. */
    public DiskException(Path path, String message) {
        this(path.toString(), message, "");
    }

    DiskException(String file, String message, String advice) {
        super(file + ": " + message + (advice.isEmpty() ? "" : "; " + advice));
        this.file = file;
        this.advice = advice;
    }

    public final String file() {
        return file;
    }

    /** The end of the message, which helps the operator; may be empty. */
    public final String advice() {
        return advice;
    }
}
