package io.jarnetes.etcd.ctl.command;

/**
 * Ends the program with an exit status, after printing {@code Error: } and the message to standard
 * error.
 */
public final class ExitException extends RuntimeException {
    /** Something failed. */
    public static final int ERROR = 1;

    /** No member could be reached, or the login failed. */
    public static final int BAD_CONNECTION = 2;

    /** The standard input is invalid. */
    public static final int INVALID_INPUT = 3;

    /** A flag has a value that isn't supported. */
    public static final int BAD_FEATURE = 4;

    /** The work was interrupted. */
    public static final int INTERRUPTED = 5;

    /** The arguments are wrong. */
    public static final int BAD_ARGS = 128;

    private static final long serialVersionUID = 1L;
    private final int status;

    /** Ends the program with {@link #ERROR}. */
    public ExitException(String message) {
        this(ERROR, message);
    }

    public ExitException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** Ends the program without a message, because everything was already printed. */
    public ExitException(int status) {
        this.status = status;
    }

    public ExitException(int status, String message, Throwable cause) {
        super(message, cause);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
