package io.jarnetes.testing;

/** A control plane couldn't be started or refused a command; the message says what to do. */
public final class JarnetesException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    JarnetesException(String message) {
        super(message);
    }

    JarnetesException(String message, Throwable cause) {
        super(message, cause);
    }
}
