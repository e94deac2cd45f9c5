package io.jarnetes.etcd.access.client;

import java.io.IOException;
import java.net.SocketTimeoutException;

/** A member can't be reached; the message is the same as Go's. */
final class DialException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DialException(String message) {
        super(message, null, false, false);
    }

    DialException(String message, IOException cause) {
        super(message, cause, false, false);
    }

    boolean timedOut() {
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof SocketTimeoutException) {
                return true;
            }
        }
        return false;
    }
}
