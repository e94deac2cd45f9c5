package io.jarnetes.backup;

/** A backup or an object can't be read; the message is one sentence for the user. */
public final class InspectException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InspectException(String message) {
        super(message);
    }

    public InspectException(String message, Throwable cause) {
        super(message, cause);
    }
}
